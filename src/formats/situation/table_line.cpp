#include "formats/situation/table_line.h"

#include <algorithm>
#include <array>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;
using ItemKind = LogToken::Kind;

constexpr QStringView kLeaderWords = u"leader|领导者|领导人";
constexpr QStringView kCrashedWords = u"crashed|down|dead|died|offline|已崩溃|崩溃|宕机";
constexpr QStringView kFollowerWords = u"follower|candidate|跟随者|候选者|候选人";

const QRegularExpression &statePattern()
{
    static const auto state = caselessPattern(uR"((?<![\w-])(?<!\d:)(?:%1|%2|%3)(?![\w-]))"_s.arg(
        kLeaderWords, kCrashedWords, kFollowerWords));
    return state;
}

const QRegularExpression &valuePattern()
{
    static const auto value = caselessPattern(
        uR"(\b(current[ _]?term|(?:for |in |of )?term|voted[ _]?for|commit(?:[ _]?index)?|state)"
        uR"(|role|last[ _]?applied)(?:\s*[=:]\s*|\s+(?=\d))([\p{L}\p{N}_-]+))"_s);
    return value;
}

/// Splits a line into the parts of a TableLine. Each step of split() extracts one kind of part from
/// m_rest. All but takeItems(), which runs last, blank their part out to hide it from later steps.
class LineSplitter {
public:
    explicit LineSplitter(const Span &line) : m_rest(line), m_line{line} {}

    TableLine split()
    {
        static const auto decoration = caselessPattern(
            uR"(["“”]|[(\[]\s*\d+\s*(?:points?|pts?|marks?|分)\s*[)\]]|^\s*\d+[.)](?=\s+\S))"
            uR"(|\b(?:vec!|[\w.:]*entry\s*(?=\{))|(?:\[\d*\])+[\w.*]+(?=\{))"
            uR"(|\b(?:\w*terms|log_?of|make_?log)(?=\(\d)|^[\s{]*:(?=\p{L})|^\s*\{(?="\w+",))"
            uR"(|的?日志(?=\s*:|\())"_s);
        m_rest.blankOut(decoration);
        takeRecords();
        takeRemarks();
        m_rest = takeValuesOf(m_rest);
        takeHead();
        takeItems();
        std::ranges::sort(m_line.items, {}, &LogToken::at);
        return std::move(m_line);
    }

private:
    void takeRecords()
    {
        static const auto record = caselessPattern(
            uR"(\{(?:[^{}]++|\{[^{}]*+\})*+\}|\b(?:\w*entry|e\d+)\([^()]*+\))"
            uR"(|[(\[](?=[^()\[\]{}]*\b(?:index|idx|cmd|command|data)\b)[^()\[\]{}]*+[)\]])"_s);
        static const auto inner = caselessPattern(uR"((?<=.)\{[^{}]*\})"_s);
        static const auto term = caselessPattern(uR"(\bterm'?\s*[:=]?\s*(\d+))"_s);
        static const auto index =
            caselessPattern(uR"((?<!commit )\b(?:log_?)?(?:index|idx)'?\s*[:=]?\s*(\d+))"_s);
        static const auto ofServer = caselessPattern(
            uR"(\b(?:log|entries)'?\s*[:=]|\bcommit\b|^\(.*\blast (?:log |entry )?(?:term|index)\b)"_s);
        for (auto match = record.match(m_rest.text); match.hasMatch();
             match = record.match(m_rest.text, match.capturedStart() + 1)) {
            Span own = m_rest.capturedSpan(match);
            own.blankOut(inner);
            if (!own.text.contains(term) || own.text.contains(ofServer))
                continue;
            auto indexes = index.globalMatch(own.text);
            for (const QRegularExpressionMatch &one : term.globalMatch(own.text)) {
                const QString before =
                    m_line.source.text.left(own.capturedSpan(one, 1).at - m_rest.at);
                if (before.mid(match.capturedStart()).count(u'"') % 2 != 0
                    && !before.endsWith(u'"'))
                    continue; // This "term" is inside a quoted command.
                m_line.items << LogToken{ItemKind::Record, {own.capturedSpan(one, 1)}};
                if (indexes.hasNext())
                    m_line.items.back().fields << own.capturedSpan(indexes.next(), 1);
                m_rest.blankOut(own);
            }
        }
    }

    /// Blanks out `remark` in m_rest. If the remark consists of values, as in "<- leader", they are
    /// added to the line's values. Otherwise it is added to the line's remarks.
    void takeRemark(const Span &remark)
    {
        static const auto filler =
            caselessPattern(uR"(\b(?:the|is|now|new|current|and)\b(?![ _]?term))"_s);
        static const auto word = caselessPattern(uR"([\p{L}\d])"_s);
        Span rest = remark;
        rest.blankOut(filler);
        const Span values = rest;
        rest.blankOut(valuePattern());
        rest.blankOut(statePattern());
        if (rest.text.contains(word))
            m_line.remarks << remark;
        else
            takeValuesOf(values);
        m_rest.blankOut(remark);
    }

    void takeRemarks()
    {
        static const auto inBrackets = caselessPattern(
            uR"((?<=[^\s|])\s*\K\((?!empty\)|t\d|\w+\s*,\s*\d)(\p{L}\w[^()]*)\)(\s*[:=])?)"_s);
        static const auto mark = caselessPattern(uR"((?<=\d)\*(?!\w)|(?<![\w\\])\*(?=\d))"_s);
        if (const Span remark = trailingRemarkOf(m_rest); !remark.text.isEmpty())
            takeRemark(remark);
        for (const QRegularExpressionMatch &match : inBrackets.globalMatch(m_rest.text)) {
            const QString name = serverNameOf(match.captured(1));
            if (!isTypicalServerName(name) && (!match.hasCaptured(2) || name.contains(u' ')))
                takeRemark({m_rest.capturedSpan(match).at, u'(' + match.captured(1) + u')'});
        }
        for (const QRegularExpressionMatch &match : mark.globalMatch(m_rest.text))
            m_line.remarks << m_rest.capturedSpan(match);
        m_rest.blankOut(mark);
    }

    /// Adds the values in `words`, such as "term=3" or "leader", to the line. Returns `words` with
    /// these values blanked out.
    Span takeValuesOf(Span words)
    {
        for (const QRegularExpressionMatch &match : valuePattern().globalMatch(words.text)) {
            m_line.values.append({valueKindNamed(match.captured(1)), words.capturedSpan(match, 2)});
            if (m_line.values.back().first != RowValueKind::None)
                m_line.labelledValueSpans << words.capturedSpan(match);
        }
        words.blankOut(valuePattern());
        for (const QRegularExpressionMatch &match : statePattern().globalMatch(words.text))
            m_line.values.append({RowValueKind::State, words.capturedSpan(match)});
        words.blankOut(statePattern());
        return words;
    }

    void takeHead()
    {
        static const auto beforeColon =
            caselessPattern(uR"(^[\s|{]*+((?:[^:=\[{|→]|\[(?:\w+(?: \w+)?|\f+)\])*?)[\s|]*+)"
                            uR"((?::=(?=\s*[\[{(])|:|=>?|-+>|→)(?!=))"_s);
        static const auto entryInHead = caselessPattern(
            uR"(\b\d+\W+\d+\b|(?:\d|\b\p{L})\W+\d+\s*:|\b\d+:[^\s\d\[(]|[(<]\d+\s*:)"_s);
        static const auto number = caselessPattern(uR"(^[\s|]*\d+\s*:)"_s);
        static const auto numberAsName =
            caselessPattern(uR"(^[\s|]*\d+\s*:(?![^\s\[(]|[^:]*\d:))"_s);
        static const auto bare = caselessPattern(
            uR"(^[\s|]*+((?:server|node|peer|replica)\s+\d+\b|(?<=\f) \d+(?= {2}|\s*[\[|])|)"
            uR"((?:(?!(?:empty|none|nil|null)\b|\[?t\d+[\s,\[\]]+t\d|(?<=\S )t\d+\b))"
            uR"((?:(?<word>[\p{L}\\][\w\p{M}'\\-]*)|[(\[]\s*(?&word)\s*[)\]]|[(\[]\f+[)\]])[\s,]*+)+))"
            uR"([).]?(?:(?<=\s)[-–—]\s(?=[\d\[]))?)"_s);
        QRegularExpressionMatch match = beforeColon.match(m_rest.text);
        const QString withNext = m_rest.text.left(match.capturedEnd() + 1);
        m_line.hasColon = withNext.contains(number) && !m_line.hasNameOrRole()
                              ? m_rest.text.contains(numberAsName)
                              : match.hasMatch() && !withNext.contains(entryInHead);
        if (!m_line.hasColon)
            match = bare.match(m_rest.text);
        if (!match.hasMatch())
            return;
        m_line.head = m_rest.capturedSpan(match, 1);
        while (!m_line.head.text.isEmpty() && m_line.head.text.back().isSpace())
            m_line.head.text.chop(1);
        m_rest.blankOut(m_rest.capturedSpan(match));
        m_line.name = serverNameOf(m_line.head.text);
        m_line.hasMultiWordHead = m_line.name.contains(u' ');
        QStringList usual = m_line.name.split(u' ');
        usual.removeIf([](const QString &word) { return !isTypicalServerName(word); });
        if (m_line.hasMultiWordHead && usual.size() == 1)
            m_line.name = usual.front();
    }

    void takeItems()
    {
        static const auto label =
            caselessPattern(uR"(^[\s,{]*\K(?:logs?|entries|terms)\b\s*[:=]?)"_s);
        static const auto comment =
            caselessPattern(uR"((?:[\d\]]\s{2,}|\]\s)\K(?:[-–—]\s*\p{L}{2,}|\p{L}{2,}(?=\s+\p{L})))"
                            uR"((?:\s+\p{L}+[,.]?)*\s*$)"_s);
        static const auto token = caselessPattern(
            uR"([-=]+>|(?<gap>\[ *\]|\( *\)|\{ *\}|<nil>|,(?= *,)|\|(?= {2,}\|))"
            uR"(|(?:[-–—_∅.]|empty|none|nil|null|空)(?&end))|(?<open>[\[({<])|(?<close>[\])}>]))"
            uR"(|t?(?<term>\d+|\?)(?:[/.@-](?<second>t?\d+))"
            uR"(|\s*:\s*(?<command>[^\s,;\[\](){}|]+(?:(?<=\p{L})\([^()]*\))?))"
            uR"(|\s?\((?<operand>\p{L}(?:\s*[=←<][^()]*)?)\))?\.?(?<end>(?![^\s,;\[\](){}<>|])))"
            uR"(|[^\s,;\[\](){}<>|](?:[^\s,;\[\](){}<>|]|<-)*)"_s);
        m_rest.blankOut(label);
        if (const auto match = comment.match(m_rest.text); match.hasMatch())
            takeRemark(m_rest.capturedSpan(match));
        QList<Span> open;
        for (const QRegularExpressionMatch &match : token.globalMatch(m_rest.text)) {
            if (match.hasCaptured(u"open")) {
                // Brackets within an entry, as in {1 [102 111]}, belong to that entry.
                const bool isInner = !open.isEmpty() && !m_line.items.isEmpty()
                                     && m_line.items.back().openingBracketOffset == open.back().at;
                open << (isInner ? open.back() : m_rest.capturedSpan(match));
            } else if (match.hasCaptured(u"close")) {
                open.resize(std::max<qsizetype>(open.size() - 1, 0));
            } else {
                LogToken &item = m_line.items.emplace_back(itemOf(match));
                item.openingBracketOffset = open.isEmpty() ? -1 : open.back().at;
                item.bracket = open.isEmpty() ? QChar() : open.back().text.front();
            }
        }
    }

    [[nodiscard]] LogToken itemOf(const QRegularExpressionMatch &match) const
    {
        const auto part = [&](QStringView name) {
            return Span{m_rest.at + match.capturedStart(name), match.captured(name)};
        };
        if (!match.hasCaptured(u"term"))
            return {match.hasCaptured(u"gap") ? ItemKind::Gap : ItemKind::Word,
                    {m_rest.capturedSpan(match)}};
        if (match.hasCaptured(u"second"))
            return {ItemKind::Pair, {part(u"term"), part(u"second")}};
        for (const QStringView command : {u"command", u"operand"})
            if (match.hasCaptured(command))
                return {ItemKind::Command, {part(u"term"), part(command)}};
        return {ItemKind::Term, {part(u"term")}};
    }

    Span m_rest;
    TableLine m_line;
};

} // namespace

/// Overwrites `piece` with form feeds. They count as white space, but differ from real spaces, so
/// that a cell whose words were blanked out is not mistaken for an empty cell.
void Span::blankOut(const Span &piece)
{
    std::fill_n(text.begin() + (piece.at - at), piece.text.size(), u'\f');
}

void Span::blankOut(const QRegularExpression &pattern)
{
    for (const QRegularExpressionMatch &match : pattern.globalMatch(QString(text)))
        blankOut(capturedSpan(match));
}

bool LogToken::mayBeTermJoinedToCommand() const
{
    static const auto joined = caselessPattern(uR"(^\d+\p{L}(?!\p{L}))"_s);
    return kind == Kind::Word && fields.front().text.contains(joined);
}

qsizetype TableLine::entryCount() const
{
    return std::ranges::count_if(items, &LogToken::isEntry);
}

bool TableLine::isStrayWord(const LogToken &item) const
{
    return item.kind == ItemKind::Word
           && (item.openingBracketOffset < 0
               || std::ranges::none_of(items, [&](const LogToken &other) {
                      return other.openingBracketOffset == item.openingBracketOffset
                             && other.isEntry();
                  }));
}

const LogToken *TableLine::firstStrayWord() const
{
    const auto found =
        std::ranges::find_if(items, [this](const LogToken &item) { return isStrayWord(item); });
    return found == items.end() ? nullptr : &*found;
}

bool TableLine::hasNameOrRole() const
{
    static const auto role = caselessPattern(uR"(^\W*)"_s + statePattern().pattern());
    return !name.isEmpty() || source.text.contains(role);
}

QRegularExpression caselessPattern(const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption
                                           | QRegularExpression::UseUnicodePropertiesOption);
}

RowValueKind valueKindNamed(const QString &word)
{
    static const std::array<std::pair<QRegularExpression, RowValueKind>, 4> names{{
        {caselessPattern(u"^(?:current[ _]?|for |in |of )?term$"_s), RowValueKind::Term},
        {caselessPattern(u"^voted[ _]?for$"_s), RowValueKind::VotedFor},
        {caselessPattern(u"^commit(?:[ _]?index)?$"_s), RowValueKind::CommitIndex},
        {caselessPattern(u"^(?:state|role|status)$"_s), RowValueKind::State},
    }};
    for (const auto &[name, value] : names)
        if (word.contains(name))
            return value;
    return RowValueKind::None;
}

bool meansLeader(const QString &word)
{
    return kLeaderWords.split(u'|').contains(word.toLower());
}

bool meansCrashed(const QString &word)
{
    return kCrashedWords.split(u'|').contains(word.toLower());
}

bool isServerStateWord(const QString &word)
{
    return !word.isEmpty() && statePattern().match(word).captured() == word;
}

QString serverNameOf(const QString &words)
{
    static const auto filler =
        caselessPattern(uR"(['’]s\b|\b(?:logs?|entries|terms?|of|has|holds|e\.g)\b)"
                        uR"(|[^\w\s\p{M}-]\p{M}*|(?<![\p{L}\p{M}])\p{M}+|(?<![\w\p{M}])-)"_s);
    static const auto kind = caselessPattern(uR"(\b(?:server|node|peer|replica) (?=\w))"_s);
    static const auto number = caselessPattern(uR"(^\d+$)"_s);
    const QString name = unescaped(words).replace(filler, u" "_s).simplified().remove(kind);
    return name.contains(number) ? u'S' + name : name;
}

QString hyphenatedNameOf(const QString &words)
{
    static const auto forbidden = caselessPattern(uR"([^\w\p{M}]+)"_s);
    static const auto letter = caselessPattern(uR"(\p{L})"_s);
    const QString name = words.split(forbidden, Qt::SkipEmptyParts).join(u'-');
    return name.contains(letter) ? name : u'S' + name;
}

bool isTypicalServerName(const QString &name)
{
    static const auto usual = caselessPattern(uR"(^(?:\p{L}{1,9}[_-]?\d+|\p{L})$)"_s);
    return name.contains(usual);
}

QString unescaped(QString text)
{
    static const auto escape = caselessPattern(uR"(\\([\W_]))"_s);
    return text.replace(escape, uR"(\1)"_s);
}

Span trailingRemarkOf(const Span &line)
{
    static const auto remark = caselessPattern(
        uR"([^\s|]\s*\K(?:(?<=\s)(?://|/\*|\*/|#(?!\d)|<[-=]|[←✓✔✗✘]|(?:--|[-=]+>|→)\s*(?=\p{L}{2})|)"
        // An emoji after ": " begins no remark, because it may be a command, as in `1: 🍕`.
        uR"((?<!:\s)(?:[✅❌⚠]|[\x{2600}-\x{27BF}⭐\x{1F300}-\x{1FAFF}])"
        uR"([\x{FE0F}\x{200D}\x{2600}-\x{27BF}\x{1F300}-\x{1FAFF}]*\s*(?=\p{L}{2}))))"
        uR"((?![^(\[{]*[)\]}])|(?<=[\d\])])\.\s+(?=(?:\(\w\) )?\p{L}{2})).*$)"_s);
    const QRegularExpressionMatch match = remark.match(line.text);
    return match.hasMatch() ? line.capturedSpan(match) : Span{line.end()};
}

Span indexRemarkOf(const Span &line)
{
    static const auto remark = caselessPattern(
        uR"((?:<[-=]++|←|//|#|--|\()\s*+(?:log ?)?(?:ind(?:ex|exes|ices)|idx|索引|下标)\)?\s*$)"_s);
    const QRegularExpressionMatch match = remark.match(line.text);
    return match.hasMatch() ? line.capturedSpan(match) : Span{line.end()};
}

TableLine splitTableLine(const Span &line)
{
    return LineSplitter(line).split();
}

} // namespace flotilla::situation
