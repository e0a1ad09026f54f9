#include "picture/text_cuts.h"

#include <algorithm>
#include <array>

namespace flotilla {

bool isOfUnspacedScript(QChar sign)
{
    constexpr std::array kScripts{
        QChar::Script_Han, QChar::Script_Hiragana, QChar::Script_Katakana, QChar::Script_Thai,
        QChar::Script_Lao, QChar::Script_Khmer,    QChar::Script_Myanmar};
    return std::ranges::count(kScripts, sign.script()) > 0;
}

qsizetype keyLengthOf(QStringView text)
{
    // The tag of several entries begins with an ellipsis and a space.
    for (qsizetype at = text.startsWith(u"… ") ? 2 : 0;
         at < text.size() && text[at] != u' ' && text[at] != u'"'; ++at)
        if (text[at] == u'=')
            return at > 0 && text[at - 1] == u'+' ? at - 1 : at;
    return 0;
}

QChar TextCuts::signAt(qsizetype at) const
{
    return at >= 0 && at < m_text.size() ? m_text[at] : QChar(u' ');
}

bool TextCuts::splitsGrapheme(qsizetype at) const
{
    constexpr char16_t kFirstMark = 0x300;
    constexpr unsigned char kVirama = 9; // Qt 6.4 would part the consonants that it joins
    if (at <= 0 || at >= m_text.size()
        || std::max(m_text[at - 1], m_text[at]).unicode() < kFirstMark)
        return false;
    if (!m_graphemes)
        m_graphemes.emplace(QTextBoundaryFinder::Grapheme, m_text.toString());
    m_graphemes->setPosition(at);
    return !m_graphemes->isAtBoundary()
           || (m_text[at - 1].combiningClass() == kVirama && m_text[at].isLetter());
}

bool TextCuts::isOfNumber(qsizetype at) const
{
    const QChar sign = signAt(at);
    const bool follows = signAt(at - 1).isDigit();
    const bool precedes = signAt(at + 1).isDigit();
    if (sign == u' ') // as in 10 000
        return follows && precedes && signAt(at + 2).isDigit() && signAt(at + 3).isDigit();
    if (sign == u'%' || sign.category() == QChar::Symbol_Currency)
        return follows || precedes;
    if (follows && precedes && QStringView(u".,:/-'").contains(sign))
        return true;
    return sign.isDigit()
           || (precedes && !signAt(at - 1).isLetter() && QStringView(u"+-−.").contains(sign));
}

bool TextCuts::isOfWord(qsizetype at) const
{
    const QChar sign = signAt(at);
    if (sign == u'\'' || sign == u'’')
        return signAt(at - 1).isLetter() && signAt(at + 1).isLetter();
    return (sign.isLetterOrNumber() || sign.isMark()) && !isOfUnspacedScript(sign);
}

bool TextCuts::splitsNumber(qsizetype at) const
{
    return isOfNumber(at - 1) && isOfNumber(at);
}

bool TextCuts::splitsWord(qsizetype at) const
{
    return (isOfWord(at - 1) && isOfWord(at)) || splitsNumber(at) || splitsGrapheme(at);
}

template <typename Splits>
TextRange TextCuts::extended(TextRange range, Splits splits) const
{
    constexpr qsizetype kFurthest = 200; // no label has room for so much
    const qsizetype from = std::clamp<qsizetype>(range.from, 0, m_text.size());
    const qsizetype to = std::clamp(range.to, from, m_text.size());
    range = {from, to};
    while (from - range.from < kFurthest && splits(range.from))
        --range.from;
    while (range.to - to < kFurthest && splits(range.to))
        ++range.to;
    return range;
}

TextRange TextCuts::wholeGraphemes(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsGrapheme(at); });
}

TextRange TextCuts::wholeNumbers(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsNumber(at) || splitsGrapheme(at); });
}

TextRange TextCuts::wholeWords(TextRange range) const
{
    return extended(range, [this](qsizetype at) { return splitsWord(at); });
}

} // namespace flotilla
