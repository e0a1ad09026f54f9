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

/// Tests whether cutting a text at a position would split a grapheme, a number or a word. Positions
/// count UTF-16 code units.
class TextCuts {
public:
    /// The string behind `text` must outlive this object.
    explicit TextCuts(QStringView text) : m_text(text) {}

    [[nodiscard]] bool splitsGrapheme(qsizetype at) const;
    /// True if `at` is inside a number such as 19.99, -5, 12:30, 2.4.1 or 2027-01-02.
    [[nodiscard]] bool splitsNumber(qsizetype at) const;
    /// True if `at` is inside a word, a number or a grapheme. In a script without spaces, each
    /// grapheme counts as a word.
    [[nodiscard]] bool splitsWord(qsizetype at) const;

    /// Returns the end of the cluster that begins at `from`. A cluster is a grapheme, or a run of
    /// letters that may join, as in Arabic. It has to be shaped as a whole.
    [[nodiscard]] qsizetype endOfCluster(qsizetype from) const;

    /// Returns the range, extended until neither end splits a grapheme. Here and in the next two
    /// functions, each end moves by at most 200 code units.
    [[nodiscard]] TextRange extendedToGraphemes(TextRange range) const;
    /// Returns the range, extended until neither end splits a number or a grapheme.
    [[nodiscard]] TextRange extendedToNumbers(TextRange range) const;
    [[nodiscard]] TextRange extendedToWords(TextRange range) const;

private:
    /// Returns the character at `at`, or a space if `at` is outside the text.
    [[nodiscard]] QChar charAt(qsizetype at) const;
    [[nodiscard]] bool isPartOfNumber(qsizetype at) const;
    [[nodiscard]] bool isPartOfWord(qsizetype at) const;
    template <typename Splits>
    [[nodiscard]] TextRange extended(TextRange range, Splits splits) const;

    QStringView m_text;
    /// Created on first use, because it is slow and most texts do not need it.
    mutable std::optional<QTextBoundaryFinder> m_graphemeFinder;
};

/// True for Chinese, Japanese, Thai and a few other scripts without spaces between their words.
[[nodiscard]] bool isInUnspacedScript(QChar character);
/// Returns the length of the key in `key=value` or `key+=value`. Returns 0 for any other text, and
/// if the key contains a space or a double quote.
[[nodiscard]] qsizetype keyLengthOf(QStringView text);

} // namespace flotilla
