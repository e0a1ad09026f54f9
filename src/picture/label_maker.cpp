#include "picture/label_maker.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr qsizetype kShortestWordPart = 4;
constexpr qsizetype kLongestPhrase = 16;

qsizetype sharedBeginning(const QString &one, const QString &other)
{
    return std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin();
}

qsizetype sharedEnd(const QString &one, const QString &other)
{
    return std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first
           - one.rbegin();
}

bool isBetweenWords(QChar sign)
{
    return sign.isSpace() || (sign.isPunct() && sign != u'%');
}

/// Where the few words after a quotation begin, with its closing quote, as in `"Hello" committed`.
std::optional<qsizetype> endOfQuotation(const QString &text)
{
    const qsizetype quote = text.lastIndexOf(u"\" ");
    return quote > 0 && text.size() - quote <= kLongestPhrase ? std::optional(quote) : std::nullopt;
}

} // namespace

bool mayStandFor(QStringView label, QStringView text)
{
    const QList<QStringView> parts = label.split(u'…');
    if (parts.size() == 1)
        return label == text;
    if (!text.startsWith(parts.front()))
        return false;
    for (qsizetype i = 0; i + 1 < parts.size(); ++i) {
        const qsizetype at = text.indexOf(parts[i]);
        if (at < 0)
            return false;
        text = text.sliced(at + parts[i].size());
    }
    return text.endsWith(parts.back());
}

LabelMaker::LabelMaker(const QString &text, const QStringList &set, const LabelRoom &fits,
                       const LabelRoom &fitsAlone)
    : m_text(text), m_fits(fits), m_fitsAlone(fitsAlone), m_cuts(text)
{
    std::vector<std::pair<qsizetype, QString>> rivals;
    for (const QString &other : set)
        if (other != text)
            rivals.emplace_back(sharedBeginning(text, other), other);
    std::sort(rivals.rbegin(), rivals.rend());
    for (const auto &rival : rivals)
        m_rivals << rival.second;

    qsizetype word = 0;
    for (qsizetype at = 1; at < std::min(text.size(), kLongestLabel); ++at) {
        if (!m_cuts.splitsWord(at))
            word = at;
        // A few letters of a later word add little, and may spell another word.
        const qsizetype least =
            word <= 2 * kShortestWordPart ? kShortestWordPart : 2 * kShortestWordPart;
        if (word == at
                ? !isBetweenWords(text[at - 1])
                : at - word >= least && !m_cuts.splitsNumber(at) && !m_cuts.splitsGrapheme(at))
            m_beginnings.push_back(at);
    }
}

QString LabelMaker::inWords(bool keepsEnd) const
{
    Parts beginning = withBeginning({});
    const bool isWord = !beginning.empty();
    for (qsizetype to = 1; !isWord && to < m_text.size() && keep(beginning, cuttable({0, to}));)
        ++to;
    const bool isEnough = tellsApart(beginning);
    if (const auto both = isEnough && !keepsEnd ? std::nullopt : beginningAndEnd())
        return labelOf(*both);
    if (isEnough)
        return labelOf(beginning);

    Parts differences;
    Parts all = beginning;
    // A difference takes room from the beginning, which may have told another rival apart.
    for (QStringList open = m_rivals; !open.isEmpty();) {
        const auto rival =
            std::ranges::find_if(open, [&](const QString &one) { return !tellsFrom(all, one); });
        if (rival == open.end())
            break;
        keepDifference(differences, *rival);
        open.erase(rival);
        if (!differences.empty())
            all = withBeginning(differences);
    }
    if (keepsEnd)
        keep(differences,
             {endOfQuotation(m_text).value_or(wordBefore(m_text.size()) - 1), m_text.size()});
    return labelOf(differences.empty() ? beginning : filled(differences));
}

QString LabelMaker::inCharacters() const
{
    Parts parts;
    std::vector<qsizetype> differences;
    for (const QString &rival : m_rivals)
        if (const qsizetype at = firstDifference(rival);
            mayStandFor(labelOf(parts), rival) && keep(parts, cuttable({at, at + 1})))
            differences.push_back(at);
    // That character may occur elsewhere in the rival. Then its neighbours have to decide.
    for (const QString &rival : m_rivals)
        for (const qsizetype at :
             {firstDifference(rival), m_text.size() - 1 - sharedEnd(m_text, rival)})
            for (qsizetype length = 1;
                 length < kLongestPhrase && mayStandFor(labelOf(parts), rival); ++length)
                for (qsizetype from = at; from > at - length; --from)
                    if (const TextRange range = cuttable({from, from + length});
                        !mayStandFor(labelOf(with(parts, range)), rival) && keep(parts, range))
                        break;
    for (const qsizetype at : differences)
        keepPartOfWord(parts, at);
    return parts.empty() ? inWords(false) : labelOf(filled(parts));
}

std::optional<LabelMaker::Parts> LabelMaker::beginningAndEnd() const
{
    Parts end;
    for (qsizetype from = endOfQuotation(m_text).value_or(wordBefore(m_text.size())); from > 0;
         from = wordBefore(from)) {
        if (isOfUnspacedScript(m_text[from]) && end.empty())
            from = wordBefore(from); // one character is rarely a word
        const bool isJoined = from > 0 && QStringView(u"-_/#").contains(m_text[from - 1]);
        if (!keep(end, {isJoined ? from - 1 : from, m_text.size()}))
            break;
        const Parts both = withBeginning(end);
        if (both.front().from > 0)
            break;
        if (tellsApart(both))
            return filled(end);
        if (m_text.size() - from > kLongestPhrase / 2)
            break;
    }
    return std::nullopt;
}

void LabelMaker::keepDifference(Parts &parts, const QString &rival) const
{
    const qsizetype at = firstDifference(rival);
    const TextRange all = differingWords(rival);
    const TextRange word{all.from,
                         std::max(wordAfter(all.from), m_cuts.wholeWords({at, at + 1}).to)};
    std::vector<TextRange> choices;
    if (isOfUnspacedScript(m_text[at]))
        choices.push_back({wordBefore(word.from), wordAfter(word.to)});
    if (all.to - all.from <= kLongestPhrase)
        choices.push_back(all);
    choices.insert(choices.end(), {word,
                                   {wordBefore(word.from), word.to},
                                   {word.from, wordAfter(word.to)},
                                   {wordBefore(all.to), all.to}});
    for (const TextRange choice : choices)
        if (!mayStandFor(labelOf(withBeginning(with(parts, choice))), rival) && keep(parts, choice))
            return;
    if (!keep(parts, word) && parts.empty())
        keepPartOfWord(parts, at);
}

void LabelMaker::keepPartOfWord(Parts &parts, qsizetype at) const
{
    const TextRange word = m_cuts.wholeWords({at, at + 1});
    qsizetype to = at + 1;
    qsizetype from = at;
    if (!keep(parts, cuttable({from, to})))
        return;
    const auto growToBeginning = [&] {
        while (from > word.from && keep(parts, cuttable({from - 1, to})))
            --from;
    };
    if (at - word.from < kShortestWordPart)
        growToBeginning();
    while (to < word.to && keep(parts, cuttable({from, to + 1})))
        ++to;
    if (!m_cuts.splitsNumber(from) && (m_text[at].isDigit() || m_text[at].isUpper()))
        parts = withBeginning(parts); // as in node12 or userName
    growToBeginning();
}

LabelMaker::Parts LabelMaker::withBeginning(const Parts &parts) const
{
    const auto tooLong = std::ranges::partition_point(m_beginnings, [&](qsizetype to) {
        return m_fits(labelOf(with(parts, {0, to})));
    });
    return tooLong == m_beginnings.begin() ? parts : with(parts, {0, *(tooLong - 1)});
}

LabelMaker::Parts LabelMaker::filled(Parts parts) const
{
    parts = withBeginning(parts);
    for (bool hasGrown = true; hasGrown;) {
        const auto [from, to] = parts.back();
        hasGrown = (to < m_text.size() && keep(parts, {from, wordAfter(to)}))
                   || (from > 0 && keep(parts, {wordBefore(from), to}));
    }
    return parts;
}

bool LabelMaker::tellsApart(const Parts &parts) const
{
    return std::ranges::all_of(m_rivals,
                               [&](const QString &rival) { return tellsFrom(parts, rival); });
}

bool LabelMaker::tellsFrom(const Parts &parts, const QString &rival) const
{
    if (mayStandFor(labelOf(parts), rival))
        return false;
    // Half of a few inserted words misleads, as "Please do…" for "Please do not".
    const TextRange words = differingWords(rival);
    const qsizetype cut = parts.empty() ? 0 : parts.front().to;
    return m_text.size() <= rival.size()
           || sharedBeginning(m_text, rival) + sharedEnd(m_text, rival) < rival.size()
           || words.to - words.from > kLongestPhrase || cut <= words.from || cut >= words.to;
}

qsizetype LabelMaker::firstDifference(const QString &rival) const
{
    return std::min(sharedBeginning(m_text, rival), m_text.size() - 1);
}

TextRange LabelMaker::differingWords(const QString &rival) const
{
    const qsizetype at = firstDifference(rival);
    TextRange words =
        m_cuts.wholeWords({at, std::max(at + 1, m_text.size() - sharedEnd(m_text, rival))});
    // The rival's word goes on, or the rival has further words.
    if (isBetweenWords(m_text[at]) && words.to == at + 1)
        words.from = wordBefore(at);
    return words;
}

qsizetype LabelMaker::wordBefore(qsizetype at) const
{
    while (at > 0 && isBetweenWords(m_text[at - 1]))
        --at;
    return m_cuts.wholeWords({at - 1, at}).from;
}

qsizetype LabelMaker::wordAfter(qsizetype at) const
{
    while (at < m_text.size() && isBetweenWords(m_text[at]))
        ++at;
    return m_cuts.wholeWords({at, at + 1}).to;
}

TextRange LabelMaker::cuttable(TextRange range) const
{
    const auto around = [this](qsizetype at) {
        const TextRange number = m_cuts.wholeNumbers({at, at});
        const bool staysWhole = number.from == number.to || m_fitsAlone(labelOf(with({}, number)));
        return staysWhole ? number : m_cuts.wholeGraphemes({at, at});
    };
    return {around(range.from).from, around(range.to).to};
}

bool LabelMaker::keep(Parts &parts, TextRange added) const
{
    Parts more = with(parts, added);
    if (added.to - added.from > kLongestLabel || !m_fits(labelOf(more)))
        return false;
    parts = std::move(more);
    return true;
}

/// An ellipsis is no narrower than one character, or than a full stop and a quote.
LabelMaker::Parts LabelMaker::with(const Parts &parts, TextRange added) const
{
    if (added.from >= added.to)
        return parts;
    const qsizetype rest = m_text.size() - added.to;
    const bool ends =
        rest <= 1
        || (rest == 2 && QStringView(u".!?").contains(m_text[added.to]) && m_text.back().isPunct());
    added = {added.from <= 1 ? 0 : added.from, ends ? m_text.size() : added.to};
    Parts more;
    for (const TextRange &range : parts)
        if (range.to + 1 < added.from || added.to + 1 < range.from)
            more.push_back(range);
        else
            added = {std::min(added.from, range.from), std::max(added.to, range.to)};
    more.insert(std::ranges::lower_bound(more, added.from, {}, &TextRange::from), added);
    return more;
}

QString LabelMaker::labelOf(const Parts &parts) const
{
    QString label;
    for (const auto &[from, to] : parts)
        label.append(QStringView(from > 0 ? u"…" : u""))
            .append(QStringView(m_text).sliced(from, to - from));
    if (parts.empty() || parts.back().to < m_text.size())
        label += u'…';
    return label;
}

} // namespace flotilla
