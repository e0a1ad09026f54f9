#pragma once

#include "picture/shortening.h"
#include "picture/text_cuts.h"

#include <optional>
#include <vector>

namespace flotilla {

/// True if a label with ellipses could stand for this text.
[[nodiscard]] bool couldAbbreviate(QStringView label, QStringView text);

/// Makes the labels of one text, from the plainest to the most fragmented.
class LabelMaker {
public:
    /// fitsAlone: as fits, but without whatever shares the label's room. It says which numbers are
    /// too long to stay whole. All arguments have to outlive this.
    LabelMaker(const QString &text, const QStringList &set, const LabelFitTest &fits,
               const LabelFitTest &fitsAlone);

    /// Returns the beginning, or else beginning and end, or else the words that tell the text apart.
    [[nodiscard]] QString labelFromWords(bool keepsEnd) const;
    /// Returns a label that spends its room on the differing characters first.
    [[nodiscard]] QString labelFromDifferingChars() const;

private:
    /// The ranges that a label keeps: ascending, with gaps between them.
    using KeptRanges = std::vector<TextRange>;

    [[nodiscard]] KeptRanges withRange(const KeptRanges &parts, TextRange added) const;
    [[nodiscard]] QString labelOf(const KeptRanges &parts) const;
    /// Adds a range if it fits.
    bool keepIfFits(KeptRanges &parts, TextRange added) const;
    [[nodiscard]] bool distinguishesFromAll(const KeptRanges &parts) const;
    [[nodiscard]] bool distinguishesFrom(const KeptRanges &parts, const QString &otherText) const;

    /// Adds as much of the beginning as fits, unless that is only a scrap.
    [[nodiscard]] KeptRanges withBeginning(const KeptRanges &parts) const;
    /// Adds the beginning, and then words next to the parts.
    [[nodiscard]] KeptRanges extendedToFillRoom(KeptRanges parts) const;
    [[nodiscard]] std::optional<KeptRanges> beginningAndEnd() const;
    void keepDifference(KeptRanges &parts, const QString &otherText) const;
    /// Keeps as much as fits of the word that has this character.
    void keepPartOfWord(KeptRanges &parts, qsizetype at) const;

    [[nodiscard]] qsizetype firstDifference(const QString &otherText) const;
    /// Returns the words from the first difference to the last.
    [[nodiscard]] TextRange differingWords(const QString &otherText) const;
    [[nodiscard]] qsizetype previousWordStart(qsizetype at) const;
    [[nodiscard]] qsizetype nextWordEnd(qsizetype at) const;
    /// Extends a range to whole graphemes, and to whole numbers unless they alone are too long.
    [[nodiscard]] TextRange extendedToSafeCuts(TextRange range) const;

    const QString &m_text;
    const LabelFitTest &m_labelFitTest;
    const LabelFitTest &m_fitsWithoutOtherText;
    TextCuts m_cutTester;
    QStringList m_otherTexts;                       ///< the most similar one first
    std::vector<qsizetype> m_readablePrefixLengths; ///< the lengths that read well, ascending
};

} // namespace flotilla
