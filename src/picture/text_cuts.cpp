#include "picture/text_cuts.h"

#include <algorithm>
#include <array>

namespace flotilla {

namespace {

constexpr char16_t kFirstCombiningMark = 0x300;

/// Returns whether two adjacent code units belong to one grapheme, or nothing if that needs the
/// full rules of Unicode.
std::optional<bool> shareGrapheme(QChar before, QChar after)
{
    // The Unicode combining class of a virama. In Indic scripts this sign joins two consonants, but
    // Qt 6.4 reports a grapheme boundary after it.
    constexpr unsigned char kVirama = 9;
    // The vowel "am" of Thai and Lao is a letter, but combines like a mark.
    constexpr char16_t kThaiAm = 0xE33;
    constexpr char16_t kLaoAm = 0xEB3;
    const auto isPlain = [](QChar one) {
        return one.unicode() < kFirstCombiningMark || one == u'…';
    };
    // A jamo is a part of a Korean syllable. Whole syllables decompose into them.
    const auto isJamo = [](QChar one) {
        return one.script() == QChar::Script_Hangul
               && one.decompositionTag() == QChar::NoDecomposition;
    };
    if (isPlain(after))
        return false;
    if (after.isLowSurrogate() || after.isMark() || after == kThaiAm || after == kLaoAm)
        return true;
    if (after.category() == QChar::Other_Format || before.category() == QChar::Other_Format)
        return std::nullopt;
    if (isPlain(before))
        return false;
    if (after.isSurrogate() || after.category() == QChar::Letter_Modifier || isJamo(before)
        || isJamo(after))
        return std::nullopt;
    return before.combiningClass() == kVirama && after.isLetter();
}

} // namespace

bool isInUnspacedScript(QChar character)
{
    constexpr std::array kScripts{
        QChar::Script_Han, QChar::Script_Hiragana, QChar::Script_Katakana, QChar::Script_Thai,
        QChar::Script_Lao, QChar::Script_Khmer,    QChar::Script_Myanmar};
    return std::ranges::contains(kScripts, character.script());
}

qsizetype keyLengthOf(QStringView text)
{
    for (qsizetype at = 0; at < text.size() && text[at] != u' ' && text[at] != u'"'; ++at)
        if (text[at] == u'=')
            return at > 0 && text[at - 1] == u'+' ? at - 1 : at;
    return 0;
}

QChar TextCuts::charAt(qsizetype at) const
{
    return at >= 0 && at < m_text.size() ? m_text[at] : QChar(u' ');
}

bool TextCuts::splitsGrapheme(qsizetype at) const
{
    if (at <= 0 || at >= m_text.size())
        return false;
    if (const auto shares = shareGrapheme(m_text[at - 1], m_text[at]))
        return *shares;
    if (!m_graphemeFinder)
        m_graphemeFinder.emplace(QTextBoundaryFinder::Grapheme, m_text.toString());
    m_graphemeFinder->setPosition(at);
    return !m_graphemeFinder->isAtBoundary();
}

qsizetype TextCuts::endOfCluster(qsizetype from) const
{
    const auto mayJoin = [this](qsizetype at) {
        return m_text[at].joiningType() != QChar::Joining_None;
    };
    qsizetype to = from + 1;
    while (to < m_text.size() && m_text[to].unicode() >= kFirstCombiningMark
           && ((mayJoin(to) && mayJoin(to - 1)) || splitsGrapheme(to)))
        ++to;
    return to;
}

bool TextCuts::isPartOfNumber(qsizetype at) const
{
    const QChar character = charAt(at);
    const bool follows = charAt(at - 1).isDigit();
    const bool precedes = charAt(at + 1).isDigit();
    if (character == u' ') // A space can separate thousands, as in 10 000.
        return follows && precedes && charAt(at + 2).isDigit() && charAt(at + 3).isDigit();
    if (character == u'%' || character.category() == QChar::Symbol_Currency)
        return follows || precedes;
    if (follows && precedes && QStringView(u".,:/-'").contains(character))
        return true;
    return character.isDigit()
           || (precedes && !charAt(at - 1).isLetter() && QStringView(u"+-−.").contains(character));
}

bool TextCuts::isPartOfWord(qsizetype at) const
{
    const QChar character = charAt(at);
    if (character == u'\'' || character == u'’')
        return charAt(at - 1).isLetter() && charAt(at + 1).isLetter();
    return (character.isLetterOrNumber() || character.isMark()) && !isInUnspacedScript(character);
}

bool TextCuts::splitsNumber(qsizetype at) const
{
    return isPartOfNumber(at - 1) && isPartOfNumber(at);
}

bool TextCuts::splitsWord(qsizetype at) const
{
    return (isPartOfWord(at - 1) && isPartOfWord(at)) || splitsNumber(at) || splitsGrapheme(at);
}

template <typename Splits>
TextRange TextCuts::extended(TextRange range, Splits splits) const
{
    constexpr qsizetype kFurthest = 200; // No label has room for this many characters.
    const qsizetype from = std::clamp<qsizetype>(range.from, 0, m_text.size());
    const qsizetype to = std::clamp(range.to, from, m_text.size());
    range = {from, to};
    while (from - range.from < kFurthest && splits(range.from))
        --range.from;
    while (range.to - to < kFurthest && splits(range.to))
        ++range.to;
    return range;
}

TextRange TextCuts::extendedToGraphemes(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsGrapheme(at); });
}

TextRange TextCuts::extendedToNumbers(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsNumber(at) || splitsGrapheme(at); });
}

TextRange TextCuts::extendedToWords(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsWord(at); });
}

} // namespace flotilla
