#pragma once

#include <QString>
#include <QTextBoundaryFinder>

#include <optional>

namespace flotilla {

/// The characters [from, to) of a text.
struct TextRange {
    qsizetype from = 0;
    qsizetype to = 0;
};

/// Knows what a cut would divide in a text. A place is the number of code units before it.
class TextCuts {
public:
    /// The text has to outlive this.
    explicit TextCuts(QStringView text) : m_text(text) {}

    [[nodiscard]] bool splitsGrapheme(qsizetype at) const;
    /// True within 19.99, -5, 12:30, 2.4.1 or 2027-01-02.
    [[nodiscard]] bool splitsNumber(qsizetype at) const;
    /// True for both of these too. In a script without spaces, each grapheme counts as a word.
    [[nodiscard]] bool splitsWord(qsizetype at) const;

    /// Returns the range, extended until neither end splits a grapheme.
    [[nodiscard]] TextRange extendedToGraphemes(TextRange range) const;
    /// Likewise for graphemes and numbers.
    [[nodiscard]] TextRange extendedToNumbers(TextRange range) const;
    [[nodiscard]] TextRange extendedToWords(TextRange range) const;

private:
    /// Returns a space outside of the text.
    [[nodiscard]] QChar charAt(qsizetype at) const;
    [[nodiscard]] bool isPartOfNumber(qsizetype at) const;
    [[nodiscard]] bool isPartOfWord(qsizetype at) const;
    template <typename Splits>
    [[nodiscard]] TextRange extended(TextRange range, Splits splits) const;

    QStringView m_text;
    mutable std::optional<QTextBoundaryFinder> m_graphemeFinder; ///< ASCII needs none
};

/// True for Chinese, Japanese, Thai and other scripts without spaces between their words.
[[nodiscard]] bool isInUnspacedScript(QChar character);
/// Returns the length of the key in `key=value` or `key+=value`; 0 for any other text.
[[nodiscard]] qsizetype keyLengthOf(QStringView text);

} // namespace flotilla
