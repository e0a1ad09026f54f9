#include "picture/shortening.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr qsizetype kLongestWord = 12;
constexpr qsizetype kLongestChineseWord = 2; ///< no space says where it ends

qsizetype sharedBeginning(const QString &one, const QString &other)
{
    return std::mismatch(one.begin(), one.end(), other.begin(), other.end()).first - one.begin();
}

qsizetype sharedEnd(const QString &one, const QString &other)
{
    return std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first
           - one.rbegin();
}

/// Returns the beginning of a text without a word that is cut, unless little would be left.
QString wholeWordsOf(const QString &text, qsizetype length)
{
    constexpr qsizetype kShortest = 5;
    for (qsizetype end = length; end >= kShortest && end < text.size() && length - end < kShortest;
         --end)
        if (!text[end - 1].isLetterOrNumber() || !text[end].isLetterOrNumber())
            return text.left(end);
    return text.left(length);
}

/// The parts of a text that its label keeps.
class KeptParts {
public:
    explicit KeptParts(QStringView text) : m_text(text) {}

    /// Returns these parts and the range [from, to), as far as the text has it.
    [[nodiscard]] KeptParts with(qsizetype from, qsizetype to) const
    {
        if (from >= to || to <= 0 || from >= m_text.size())
            return *this;
        while (isInsideCharacter(from))
            --from;
        while (isInsideCharacter(to))
            ++to;
        // An ellipsis is no narrower than one character.
        Range added{from <= 1 ? 0 : from, to + 1 >= m_text.size() ? m_text.size() : to};
        KeptParts more(m_text);
        for (const Range &range : m_ranges)
            if (range.second + 1 < added.first || added.second + 1 < range.first)
                more.m_ranges.push_back(range);
            else
                added = {std::min(added.first, range.first), std::max(added.second, range.second)};
        more.m_ranges.insert(std::ranges::lower_bound(more.m_ranges, added), added);
        return more;
    }

    [[nodiscard]] QString label() const
    {
        QString shown;
        for (const auto &[from, to] : m_ranges)
            shown.append(QStringView(from > 0 ? u"…" : u"")).append(m_text.sliced(from, to - from));
        if (m_ranges.empty() || m_ranges.back().second < m_text.size())
            shown += u'…';
        return shown;
    }

    /// True if no part is long enough to be read.
    [[nodiscard]] bool areScraps() const
    {
        return std::ranges::all_of(
            m_ranges, [](const Range &range) { return range.second - range.first <= 2; });
    }

    /// True if the label could stand for this text too.
    [[nodiscard]] bool matches(QStringView other) const
    {
        for (const auto &[from, to] : m_ranges) {
            const QStringView part = m_text.sliced(from, to - from);
            if (to == m_text.size())
                return from == 0 ? other == part : other.endsWith(part);
            const qsizetype at = (from == 0 ? other.left(to) : other).indexOf(part);
            if (at < 0)
                return false;
            other = other.sliced(at + part.size());
        }
        return true;
    }

private:
    using Range = std::pair<qsizetype, qsizetype>;

    [[nodiscard]] bool isInsideCharacter(qsizetype at) const
    {
        constexpr QChar kJoiner(0x200d);
        return at > 0 && at < m_text.size()
               && (m_text[at].isLowSurrogate() || m_text[at].isMark() || m_text[at] == kJoiner
                   || m_text[at - 1] == kJoiner);
    }

    QStringView m_text;
    std::vector<Range> m_ranges; ///< ascending, with gaps between them
};

/// Spends the room of a label: first on the differences, then on their words, then on the beginning.
class LabelMaker {
public:
    LabelMaker(const QString &text, const std::function<bool(const QString &)> &fits)
        : m_text(text), m_fits(fits), m_kept(text)
    {
    }

    /// Keeps the character at which another text parts from this one, unless the label differs already.
    void keepDifference(const QString &other)
    {
        const qsizetype at = std::min(sharedBeginning(m_text, other), m_text.size() - 1);
        if (m_kept.matches(other) && std::ranges::count(m_differences, at) == 0 && keep(at, at + 1))
            m_differences.push_back(at);
    }

    /// That character may occur elsewhere in the other text. Then its neighbours have to decide.
    void ruleOut(const QString &other)
    {
        if (!m_kept.matches(other))
            return;
        const qsizetype first = sharedBeginning(m_text, other);
        const qsizetype last = m_text.size() - 1 - sharedEnd(m_text, other);
        for (const qsizetype at : {first, last})
            for (qsizetype length = 1; length <= kLongestWord; ++length)
                for (qsizetype from = at; from > at - length; --from)
                    if (!m_kept.with(from, from + length).matches(other)
                        && keep(from, from + length))
                        return;
    }

    [[nodiscard]] KeptParts filled(bool keepsLastWord)
    {
        for (const qsizetype at : m_differences)
            keepWordAt(at);
        if (const qsizetype space = m_text.lastIndexOf(u' ');
            keepsLastWord && m_text.size() - space <= kLongestWord)
            keep(space > 0 && m_text[space - 1] == u'"' ? space - 1 : space, m_text.size());
        // A part of a number would look like another number.
        for (qsizetype to = 1; to < m_text.size(); ++to)
            if (!(m_text[to - 1].isDigit() && m_text[to].isDigit()) && !keep(0, to))
                break;
        return m_kept;
    }

private:
    bool keep(qsizetype from, qsizetype to)
    {
        KeptParts more = m_kept.with(from, to);
        if (!m_fits(more.label()))
            return false;
        m_kept = std::move(more);
        return true;
    }

    void keepWordAt(qsizetype at)
    {
        const auto isInWord = [&](qsizetype place) {
            return place >= 0 && place < m_text.size() && m_text[place].isLetterOrNumber()
                   && qAbs(place - at) < (m_text[place].script() == QChar::Script_Han
                                              ? kLongestChineseWord
                                              : kLongestWord);
        };
        qsizetype from = at;
        qsizetype to = at + 1;
        while (isInWord(from - 1))
            --from;
        while (isInWord(to))
            ++to;
        // An ellipsis in place of a full stop and a quote would promise more words.
        if (m_text.size() - to == 2 && m_text[to].isPunct() && m_text.back().isPunct())
            keep(from, m_text.size());
        if (from > 0 && QStringView(u"=-_/").contains(m_text[from - 1]) && keep(from - 1, to))
            return;
        while (from < to && !keep(from, to))
            if (to > at + 1)
                --to;
            else
                ++from;
    }

    const QString &m_text;
    const std::function<bool(const QString &)> &m_fits;
    KeptParts m_kept;
    std::vector<qsizetype> m_differences;
};

} // namespace

QString shortenedAmong(const QString &text, const QStringList &set, const QString &plain,
                       const std::function<bool(const QString &)> &fits)
{
    const QString head = wholeWordsOf(text, sharedBeginning(text, plain));
    const QString tail = plain.right(sharedEnd(text, plain));
    const auto isAlike = [&](const QString &other) {
        return other.startsWith(head) && other.endsWith(tail) && other != text;
    };
    if (plain == text || std::ranges::none_of(set, isAlike))
        return plain;
    std::vector<std::pair<qsizetype, QString>> rivals; // the most similar one first
    for (const QString &other : set)
        if (other != text)
            rivals.emplace_back(sharedBeginning(text, other), other);
    std::sort(rivals.rbegin(), rivals.rend());
    rivals.erase(std::unique(rivals.begin(), rivals.end()), rivals.end());
    LabelMaker maker(text, fits);
    for (const auto &rival : rivals)
        maker.keepDifference(rival.second);
    for (const auto &rival : rivals)
        maker.ruleOut(rival.second);
    KeptParts kept = maker.filled(!tail.isEmpty());
    if (kept.areScraps()) { // one word may tell it from all others as well
        LabelMaker oneWord(text, fits);
        oneWord.keepDifference(rivals.front().second);
        KeptParts word = oneWord.filled(false);
        if (std::ranges::none_of(rivals,
                                 [&](const auto &rival) { return word.matches(rival.second); }))
            kept = std::move(word);
    }
    const QString label = kept.label();
    return label.size() > 1 ? label : plain;
}

QStringList withEachOf(const QString &sentence, const QString &quoted, QStringList texts)
{
    const qsizetype at = sentence.indexOf(quoted);
    if (at < 0 || quoted.isEmpty())
        return {};
    for (QString &text : texts)
        text = QString(sentence).replace(at, quoted.size(), text);
    return texts;
}

} // namespace flotilla
