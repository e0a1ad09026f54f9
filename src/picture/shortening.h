#pragma once

#include <QStringList>

#include <functional>

namespace flotilla {

/// The maximum length of a label, in characters. The rest of a longer text need not be measured.
inline constexpr qsizetype kLongestLabel = 120;

/// A function that returns true if the given label fits the available space.
using LabelFitTest = std::function<bool(const QString &)>;

/// Shortens `text` until it fits, and tries to keep it distinguishable from the other texts in
/// `set`. The label consists of parts of the text, with an ellipsis for each gap. The last resort
/// is a lone ellipsis, even if that does not fit. The order of the set does not matter.
///
/// If space is short, the priorities are: avoid cutting through a number, make the labels differ,
/// keep the value of a `key=value` command, and keep the beginning. If `keepsEnd` is set, the
/// function also tries to keep the last word, even if the beginning alone would distinguish the
/// text.
[[nodiscard]] QString shortenedAmong(const QString &text, const QStringList &set,
                                     const LabelFitTest &fits, bool keepsEnd = false);

/// Returns one copy of `sentence` for each element of `texts`, with that element in place of the
/// first occurrence of `quoted`. The result is meant as the `set` for shortenedAmong(). It is empty
/// if `quoted` is empty or does not occur in the sentence.
[[nodiscard]] QStringList withEachOf(const QString &sentence, const QString &quoted,
                                     QStringList texts);

} // namespace flotilla
