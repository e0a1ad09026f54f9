#pragma once

#include "picture/shortening.h"
#include "picture/text_cuts.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace flotilla {

/// True if `label` could be a shortened form of `text`, where each ellipsis stands for zero or more
/// characters.
[[nodiscard]] bool couldAbbreviate(QStringView label, QStringView text);

/// Shortens one text to fit, and tries to keep it distinguishable from the other texts of a set.
/// labelFromWords() gives the more readable label. labelFromDifferingChars() is the fallback if
/// another text would get the same label.
class LabelMaker {
public:
    /// Prepares to shorten `text` so that it differs from the other texts in `set`. `fits` tests
    /// whether a label fits. `fitsAlone` tests whether it would fit with no other text beside it,
    /// such as the key before a value. A number that fails `fitsAlone` may be cut in the middle.
    /// All arguments must outlive this object.
    LabelMaker(const QString &text, const QStringList &set, const LabelFitTest &fits,
               const LabelFitTest &fitsAlone);

    /// Tries the text's beginning, then its beginning and end, then the words in which it differs,
    /// and returns the first of these labels that distinguishes the text. If space is short, the
    /// result may still be ambiguous. `keepsEnd` asks to keep the last word too.
    [[nodiscard]] QString labelFromWords(bool keepsEnd) const;
    /// Returns a label that keeps the differing characters first, even if that splits words. Falls
    /// back to labelFromWords() if none of those characters fit.
    [[nodiscard]] QString labelFromDifferingChars() const;

private:
    /// The ranges of the text that a label keeps, in ascending order and with gaps between them.
    using KeptRanges = std::vector<TextRange>;
    /// Maps the ends of an added range to the resulting label, or to "" if that does not fit.
    using TriedLabels = std::map<std::pair<qsizetype, qsizetype>, QString>;

    [[nodiscard]] KeptRanges withRange(const KeptRanges &parts, TextRange added) const;
    [[nodiscard]] QString labelOf(const KeptRanges &parts) const;
    /// Adds the range `added` to `parts` if the range is no longer than kLongestLabel and the
    /// resulting label fits. Returns true if it was added.
    bool keepIfFits(KeptRanges &parts, TextRange added) const;
    [[nodiscard]] bool distinguishesFromAll(const KeptRanges &parts) const;
    [[nodiscard]] bool distinguishesFrom(const KeptRanges &parts, const QString &otherText) const;

    /// Returns `parts` plus as much of the text's beginning as fits. A fragment that is too short
    /// to read is not added.
    [[nodiscard]] KeptRanges withBeginning(const KeptRanges &parts) const;
    /// Returns `parts` plus as much as fits of the text's beginning, and then of the words around
    /// the last range.
    [[nodiscard]] KeptRanges extendedToFillRoom(KeptRanges parts) const;
    [[nodiscard]] std::optional<KeptRanges> beginningAndEnd() const;
    void keepDifference(KeptRanges &parts, const QString &otherText) const;
    /// Adds to `parts` the shortest range around position `at` that fits and rules out
    /// `otherText`, if it finds one. `tried` caches the labels for the current `parts`.
    void keepCharsAround(KeptRanges &parts, qsizetype at, const QString &otherText,
                         TriedLabels &tried) const;
    /// Adds to `parts` as much as fits of the word that contains position `at`.
    void keepPartOfWord(KeptRanges &parts, qsizetype at) const;

    [[nodiscard]] qsizetype firstDifference(const QString &otherText) const;
    /// Returns the range of whole words from the first to the last difference from `otherText`.
    [[nodiscard]] TextRange differingWords(const QString &otherText) const;
    [[nodiscard]] qsizetype previousWordStart(qsizetype at) const;
    [[nodiscard]] qsizetype nextWordEnd(qsizetype at) const;
    /// Extends `range` to whole graphemes and whole numbers. A number that is too long to fit even
    /// alone may still be cut.
    [[nodiscard]] TextRange extendedToSafeCuts(TextRange range) const;

    const QString &m_text;
    const LabelFitTest &m_labelFitTest;
    const LabelFitTest &m_fitsWithoutOtherText;
    TextCuts m_cutTester;
    /// The other texts of the set. Those that share the longest prefix with `m_text` come first.
    QStringList m_otherTexts;
    /// The prefix lengths below kLongestLabel at which the text can be cut readably, in ascending
    /// order.
    std::vector<qsizetype> m_readablePrefixLengths;
};

} // namespace flotilla
