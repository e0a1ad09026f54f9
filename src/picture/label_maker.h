#pragma once

#include "picture/shortening.h"
#include "picture/text_cuts.h"

#include <optional>
#include <vector>

namespace flotilla {

/// True if a label with ellipses could stand for this text.
[[nodiscard]] bool mayStandFor(QStringView label, QStringView text);

/// Makes the labels of one text, from the plainest to the most fragmented.
class LabelMaker {
public:
    /// fitsAlone: as fits, but without whatever shares the label's room. It says which numbers are
    /// too long to stay whole. All arguments have to outlive this.
    LabelMaker(const QString &text, const QStringList &set, const LabelRoom &fits,
               const LabelRoom &fitsAlone);

    /// Returns the beginning, or else beginning and end, or else the words that tell the text apart.
    [[nodiscard]] QString inWords(bool keepsEnd) const;
    /// Returns a label that spends its room on the differing characters first.
    [[nodiscard]] QString inCharacters() const;

private:
    /// The ranges that a label keeps: ascending, with gaps between them.
    using Parts = std::vector<TextRange>;

    [[nodiscard]] Parts with(const Parts &parts, TextRange added) const;
    [[nodiscard]] QString labelOf(const Parts &parts) const;
    /// Adds a range if it fits.
    bool keep(Parts &parts, TextRange added) const;
    [[nodiscard]] bool tellsApart(const Parts &parts) const;
    [[nodiscard]] bool tellsFrom(const Parts &parts, const QString &rival) const;

    /// Adds as much of the beginning as fits, unless that is only a scrap.
    [[nodiscard]] Parts withBeginning(const Parts &parts) const;
    /// Adds the beginning, and then words next to the parts.
    [[nodiscard]] Parts filled(Parts parts) const;
    [[nodiscard]] std::optional<Parts> beginningAndEnd() const;
    void keepDifference(Parts &parts, const QString &rival) const;
    /// Keeps as much as fits of the word that has this character.
    void keepPartOfWord(Parts &parts, qsizetype at) const;

    [[nodiscard]] qsizetype firstDifference(const QString &rival) const;
    /// Returns the words from the first difference to the last.
    [[nodiscard]] TextRange differingWords(const QString &rival) const;
    [[nodiscard]] qsizetype wordBefore(qsizetype at) const;
    [[nodiscard]] qsizetype wordAfter(qsizetype at) const;
    /// Extends a range to whole graphemes, and to whole numbers unless they alone are too long.
    [[nodiscard]] TextRange cuttable(TextRange range) const;

    const QString &m_text;
    const LabelRoom &m_fits;
    const LabelRoom &m_fitsAlone;
    TextCuts m_cuts;
    QStringList m_rivals;                ///< the most similar one first
    std::vector<qsizetype> m_beginnings; ///< the lengths that read well, ascending
};

} // namespace flotilla
