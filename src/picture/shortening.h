#pragma once

#include <QStringList>

#include <functional>

namespace flotilla {

/// No label has room for so many characters, so the rest of a text need not be measured.
inline constexpr qsizetype kLongestLabel = 120;

/// True if there is room for a label.
using LabelFitTest = std::function<bool(const QString &)>;

/// Returns a label for one text of a set: parts of the text, with an ellipsis for each gap. The order
/// of the set does not matter. Where room is short, these come first: numbers that are whole or absent,
/// then labels that differ, then the value of a write, then the beginning.
///
/// keepsEnd: the last word stays even if the beginning tells the text apart.
[[nodiscard]] QString shortenedAmong(const QString &text, const QStringList &set,
                                     const LabelFitTest &fits, bool keepsEnd = false);

/// Returns the set for a sentence that quotes a text: the sentence with each other text in its place.
[[nodiscard]] QStringList withEachOf(const QString &sentence, const QString &quoted,
                                     QStringList texts);

} // namespace flotilla
