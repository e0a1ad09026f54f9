#pragma once

#include <QStringList>

#include <functional>

namespace flotilla {

/// Returns a label for one text of a set: parts of the text, with an ellipsis for each gap. As far as
/// there is room, the label can stand for no other text of the set. The order of the set does not matter.
///
/// plain: the text, cut at its end or in its middle so that it fits. It is the result if it tells
/// the text apart.
[[nodiscard]] QString shortenedAmong(const QString &text, const QStringList &set,
                                     const QString &plain,
                                     const std::function<bool(const QString &)> &fits);

/// Returns the set for a sentence that quotes a text: the sentence with each other text in its place.
[[nodiscard]] QStringList withEachOf(const QString &sentence, const QString &quoted,
                                     QStringList texts);

} // namespace flotilla
