#include "picture/label_maker.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr qsizetype kShortestWordPart = 4;
constexpr qsizetype kLongestPhrase = 16;

qsizetype sharedPrefixLength(const QString &one, const QString &other)
{
    return std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin();
}

qsizetype sharedSuffixLength(const QString &one, const QString &other)
{
    return std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first
           - one.rbegin();
}

bool isWordSeparator(QChar sign)
{
    return sign.isSpace() || (sign.isPunct() && sign != u'%');
}

/// Finds the end of a quotation that a short phrase follows, as in `"Hello" committed`. Looks near
/// the end of `text` for a double quote before a space, and returns that quote's position.
std::optional<qsizetype> endOfQuotation(const QString &text)
{
    const qsizetype quote = text.lastIndexOf(u"\" ");
    return quote > 0 && text.size() - quote <= kLongestPhrase ? std::optional(quote) : std::nullopt;
}

} // namespace

bool couldAbbreviate(QStringView label, QStringView text)
{
    qsizetype gap = label.indexOf(u'…');
    if (gap < 0)
        return label == text;
    if (!text.startsWith(label.first(gap)))
        return false;
    for (; gap >= 0; gap = label.indexOf(u'…')) {
        const qsizetype at = text.indexOf(label.first(gap));
        if (at < 0)
            return false;
        text = text.sliced(at + gap);
        label = label.sliced(gap + 1);
    }
    return text.endsWith(label);
}

LabelMaker::LabelMaker(const QString &text, const QStringList &set, const LabelFitTest &fits,
                       const LabelFitTest &fitsAlone)
    : m_text(text), m_labelFitTest(fits), m_fitsWithoutOtherText(fitsAlone), m_cutTester(text)
{
    std::vector<std::pair<qsizetype, QString>> otherTexts;
    for (const QString &other : set)
        if (other != text)
            otherTexts.emplace_back(sharedPrefixLength(text, other), other);
    std::sort(otherTexts.rbegin(), otherTexts.rend());
    for (const auto &otherText : otherTexts)
        m_otherTexts << otherText.second;

    qsizetype word = 0;
    for (qsizetype at = 1; at < std::min(text.size(), kLongestLabel); ++at) {
        if (!m_cutTester.splitsWord(at))
            word = at;
        // A cut inside a word must leave a minimum number of its letters. The minimum is higher for
        // words further into the text: there a short fragment adds little, and may spell a
        // different word.
        const qsizetype least =
            word <= 2 * kShortestWordPart ? kShortestWordPart : 2 * kShortestWordPart;
        if (word == at ? !isWordSeparator(text[at - 1])
                       : at - word >= least && !m_cutTester.splitsNumber(at)
                             && !m_cutTester.splitsGrapheme(at))
            m_readablePrefixLengths.push_back(at);
    }
}

QString LabelMaker::labelFromWords(bool keepsEnd) const
{
    KeptRanges beginning = withBeginning({});
    const bool isWord = !beginning.empty();
    for (qsizetype to = 1;
         !isWord && to < m_text.size() && keepIfFits(beginning, extendedToSafeCuts({0, to}));)
        ++to;
    const bool isEnough = distinguishesFromAll(beginning);
    if (const auto both = isEnough && !keepsEnd ? std::nullopt : beginningAndEnd())
        return labelOf(*both);
    if (isEnough)
        return labelOf(beginning);

    KeptRanges differences;
    KeptRanges all = beginning;
    // Add the parts that distinguish this text from the others, one other text at a time. Each
    // addition leaves less room for the text's beginning, which can make the label ambiguous again.
    // So check all remaining texts after each addition.
    for (QStringList open = m_otherTexts; !open.isEmpty();) {
        const auto otherText = std::ranges::find_if(
            open, [&](const QString &one) { return !distinguishesFrom(all, one); });
        if (otherText == open.end())
            break;
        keepDifference(differences, *otherText);
        open.erase(otherText);
        if (!differences.empty())
            all = withBeginning(differences);
    }
    if (keepsEnd)
        keepIfFits(
            differences,
            {endOfQuotation(m_text).value_or(previousWordStart(m_text.size()) - 1), m_text.size()});
    return labelOf(differences.empty() ? beginning : extendedToFillRoom(differences));
}

QString LabelMaker::labelFromDifferingChars() const
{
    KeptRanges parts;
    std::vector<qsizetype> differences;
    for (const QString &otherText : m_otherTexts)
        if (const qsizetype at = firstDifference(otherText);
            couldAbbreviate(labelOf(parts), otherText)
            && keepIfFits(parts, extendedToSafeCuts({at, at + 1})))
            differences.push_back(at);
    // One differing character may not be enough, because `otherText` may have that character at
    // another position. Then try to keep adjacent characters too, so that the label cannot stand
    // for `otherText`.
    TriedLabels tried;
    for (const QString &otherText : m_otherTexts)
        for (const qsizetype at : {firstDifference(otherText),
                                   m_text.size() - 1 - sharedSuffixLength(m_text, otherText)})
            if (couldAbbreviate(labelOf(parts), otherText))
                keepCharsAround(parts, at, otherText, tried);
    for (const qsizetype at : differences)
        keepPartOfWord(parts, at);
    return parts.empty() ? labelFromWords(false) : labelOf(extendedToFillRoom(parts));
}

void LabelMaker::keepCharsAround(KeptRanges &parts, qsizetype at, const QString &otherText,
                                 TriedLabels &tried) const
{
    at = std::max<qsizetype>(at, 0);
    for (qsizetype length = 1; length < kLongestPhrase; ++length)
        for (qsizetype from = std::min(at, m_text.size() - length); from >= 0 && from > at - length;
             --from) {
            const auto [known, isNew] = tried.try_emplace({from, from + length});
            QString &label = known->second;
            if (isNew)
                if (KeptRanges more = parts;
                    keepIfFits(more, extendedToSafeCuts({from, from + length})))
                    label = labelOf(more);
            if (!label.isEmpty() && !couldAbbreviate(label, otherText)) {
                parts = withRange(parts, extendedToSafeCuts({from, from + length}));
                tried.clear();
                return;
            }
        }
}

std::optional<LabelMaker::KeptRanges> LabelMaker::beginningAndEnd() const
{
    KeptRanges end;
    for (qsizetype from = endOfQuotation(m_text).value_or(previousWordStart(m_text.size()));
         from > 0; from = previousWordStart(from)) {
        if (isInUnspacedScript(m_text[from]) && end.empty())
            // In a script such as Chinese, one character is rarely a whole word, so take two.
            from = previousWordStart(from);
        const bool isJoined = from > 0 && QStringView(u"-_/#").contains(m_text[from - 1]);
        if (!keepIfFits(end, {isJoined ? from - 1 : from, m_text.size()}))
            break;
        const KeptRanges both = withBeginning(end);
        if (both.front().from > 0)
            break;
        if (distinguishesFromAll(both))
            return extendedToFillRoom(end);
        if (m_text.size() - from > kLongestPhrase / 2)
            break;
    }
    return std::nullopt;
}

void LabelMaker::keepDifference(KeptRanges &parts, const QString &otherText) const
{
    const qsizetype at = firstDifference(otherText);
    const TextRange all = differingWords(otherText);
    const TextRange word{
        all.from, std::max(nextWordEnd(all.from), m_cutTester.extendedToWords({at, at + 1}).to)};
    std::vector<TextRange> choices;
    if (isInUnspacedScript(m_text[at]))
        choices.push_back({previousWordStart(word.from), nextWordEnd(word.to)});
    if (all.to - all.from <= kLongestPhrase)
        choices.push_back(all);
    choices.insert(choices.end(), {word,
                                   {previousWordStart(word.from), word.to},
                                   {word.from, nextWordEnd(word.to)},
                                   {previousWordStart(all.to), all.to}});
    for (const TextRange choice : choices)
        if (!couldAbbreviate(labelOf(withBeginning(withRange(parts, choice))), otherText)
            && keepIfFits(parts, choice))
            return;
    if (!keepIfFits(parts, word) && parts.empty())
        keepPartOfWord(parts, at);
}

void LabelMaker::keepPartOfWord(KeptRanges &parts, qsizetype at) const
{
    const TextRange word = m_cutTester.extendedToWords({at, at + 1});
    qsizetype to = at + 1;
    qsizetype from = at;
    if (!keepIfFits(parts, extendedToSafeCuts({from, to})))
        return;
    const auto growToBeginning = [&] {
        while (from > word.from && keepIfFits(parts, extendedToSafeCuts({from - 1, to})))
            --from;
    };
    if (at - word.from < kShortestWordPart)
        growToBeginning();
    while (to < word.to && keepIfFits(parts, extendedToSafeCuts({from, to + 1})))
        ++to;
    if (!m_cutTester.splitsNumber(from) && (m_text[at].isDigit() || m_text[at].isUpper()))
        // In a word such as node12 or userName, the part "12" or "Name" is readable alone. So spend
        // the remaining room on the text's beginning first, and only then on the start of this
        // word.
        parts = withBeginning(parts);
    growToBeginning();
}

LabelMaker::KeptRanges LabelMaker::withBeginning(const KeptRanges &parts) const
{
    const auto tooLong = std::ranges::partition_point(m_readablePrefixLengths, [&](qsizetype to) {
        return m_labelFitTest(labelOf(withRange(parts, {0, to})));
    });
    return tooLong == m_readablePrefixLengths.begin() ? parts
                                                      : withRange(parts, {0, *(tooLong - 1)});
}

LabelMaker::KeptRanges LabelMaker::extendedToFillRoom(KeptRanges parts) const
{
    parts = withBeginning(parts);
    for (bool hasGrown = true; hasGrown;) {
        const auto [from, to] = parts.back();
        hasGrown = (to < m_text.size() && keepIfFits(parts, {from, nextWordEnd(to)}))
                   || (from > 0 && keepIfFits(parts, {previousWordStart(from), to}));
    }
    return parts;
}

bool LabelMaker::distinguishesFromAll(const KeptRanges &parts) const
{
    return std::ranges::all_of(m_otherTexts, [&](const QString &otherText) {
        return distinguishesFrom(parts, otherText);
    });
}

bool LabelMaker::distinguishesFrom(const KeptRanges &parts, const QString &otherText) const
{
    if (couldAbbreviate(labelOf(parts), otherText))
        return false;
    // This text may be `otherText` plus a few inserted words. A label that is cut within those
    // words misleads, so reject it. An example is "Please do…" for "Please do not".
    const TextRange words = differingWords(otherText);
    const qsizetype cut = parts.empty() ? 0 : parts.front().to;
    return m_text.size() <= otherText.size()
           || sharedPrefixLength(m_text, otherText) + sharedSuffixLength(m_text, otherText)
                  < otherText.size()
           || words.to - words.from > kLongestPhrase || cut <= words.from || cut >= words.to;
}

qsizetype LabelMaker::firstDifference(const QString &otherText) const
{
    return std::min(sharedPrefixLength(m_text, otherText), m_text.size() - 1);
}

TextRange LabelMaker::differingWords(const QString &otherText) const
{
    const qsizetype at = firstDifference(otherText);
    TextRange words = m_cutTester.extendedToWords(
        {at, std::max(at + 1, m_text.size() - sharedSuffixLength(m_text, otherText))});
    // If the difference is just a space or a punctuation mark, it would mean nothing alone. So
    // include the word before it.
    if (isWordSeparator(m_text[at]) && words.to == at + 1)
        words.from = previousWordStart(at);
    return words;
}

qsizetype LabelMaker::previousWordStart(qsizetype at) const
{
    while (at > 0 && isWordSeparator(m_text[at - 1]))
        --at;
    return m_cutTester.extendedToWords({at - 1, at}).from;
}

qsizetype LabelMaker::nextWordEnd(qsizetype at) const
{
    while (at < m_text.size() && isWordSeparator(m_text[at]))
        ++at;
    return m_cutTester.extendedToWords({at, at + 1}).to;
}

TextRange LabelMaker::extendedToSafeCuts(TextRange range) const
{
    const auto around = [this](qsizetype at) {
        const TextRange number = m_cutTester.extendedToNumbers({at, at});
        const bool staysWhole =
            number.from == number.to || m_fitsWithoutOtherText(labelOf(withRange({}, number)));
        return staysWhole ? number : m_cutTester.extendedToGraphemes({at, at});
    };
    return {around(range.from).from, around(range.to).to};
}

bool LabelMaker::keepIfFits(KeptRanges &parts, TextRange added) const
{
    KeptRanges more = withRange(parts, added);
    if (added.to - added.from > kLongestLabel || !m_labelFitTest(labelOf(more)))
        return false;
    parts = std::move(more);
    return true;
}

/// Returns `parts` merged with the range `added`. An ellipsis would save no space in a very short
/// gap. So a gap of one character is closed, and so is a two-character ending such as `."`.
LabelMaker::KeptRanges LabelMaker::withRange(const KeptRanges &parts, TextRange added) const
{
    if (added.from >= added.to)
        return parts;
    const qsizetype rest = m_text.size() - added.to;
    const bool ends =
        rest <= 1
        || (rest == 2 && QStringView(u".!?").contains(m_text[added.to]) && m_text.back().isPunct());
    added = {added.from <= 1 ? 0 : added.from, ends ? m_text.size() : added.to};
    KeptRanges more;
    for (const TextRange &range : parts)
        if (range.to + 1 < added.from || added.to + 1 < range.from)
            more.push_back(range);
        else
            added = {std::min(added.from, range.from), std::max(added.to, range.to)};
    more.insert(std::ranges::lower_bound(more, added.from, {}, &TextRange::from), added);
    return more;
}

QString LabelMaker::labelOf(const KeptRanges &parts) const
{
    QString label;
    label.reserve(std::min(m_text.size(), kLongestLabel));
    for (const auto &[from, to] : parts)
        label.append(QStringView(from > 0 ? u"…" : u""))
            .append(QStringView(m_text).sliced(from, to - from));
    if (parts.empty() || parts.back().to < m_text.size())
        label += u'…';
    return label;
}

} // namespace flotilla
