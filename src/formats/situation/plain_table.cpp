#include "formats/situation/plain_table.h"

#include <QRegularExpression>
#include <QStringList>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;

bool setPlainNumber(std::optional<std::uint32_t> &number, const QString &digits)
{
    const bool isFirst = !number;
    bool isNumber = false;
    number = digits.toUInt(&isNumber);
    return isFirst && isNumber;
}

/// Adds `word` to `row`, as a log entry, a value such as term=2, or a state such as "leader".
/// Returns false if the word is none of these, is invalid, or gives the term or commitIndex again.
bool addPlainWord(Row &row, const QString &word, const Names &names)
{
    // The pattern excludes ambiguous entries. A term has at most two digits, because "112" could be
    // three terms. "1:t2" is excluded because it could be an index and a term.
    static const QRegularExpression entry(uR"(^([1-9]\d?)(?::(?![tT]\d+$)([A-Za-z][\w=]*))?$)"_s);
    const QString key = word.section(u'=', 0, 0);
    const QString value = word.section(u'=', 1);
    if (const QRegularExpressionMatch match = entry.match(word); match.hasMatch()) {
        row.log.push_back({match.captured(1).toUInt(), match.captured(2).toStdString()});
        return true;
    }
    if (key == u"term" || key == u"currentTerm")
        return setPlainNumber(row.term, value);
    if (key == u"commit" || key == u"commitIndex")
        return setPlainNumber(row.commitIndex, value);
    if (key == u"votedFor") {
        row.votedFor = value == u"none" ? kVotedForNobody : names.find(value.toStdString());
        return row.votedFor.has_value();
    }
    row.leads = row.leads || word == u"leader";
    row.isCrashed = row.isCrashed || word == u"crashed";
    return word == u"leader" || word == u"crashed" || word == u"follower";
}

} // namespace

std::optional<Situation> readStrictLogTable(const QString &text)
{
    static const QRegularExpression comment(uR"((?:^| )(?:#(?!\d)|//).*)"_s);
    // "Q1:" is not accepted as a server name, because it usually numbers a question.
    static const QRegularExpression name(
        uR"(^(?i)(?!q\d)(?:[a-z]\d{0,3}|(?:server|node|peer)\d{1,3}):$)"_s);
    Situation logs;
    QList<QStringList> rows;
    for (const QString &line : text.split(u'\n')) {
        const QStringList words = line.simplified().remove(comment).split(u' ', Qt::SkipEmptyParts);
        if (words.isEmpty())
            continue;
        const std::string server = words.front().chopped(1).toStdString();
        if (!words.front().contains(name) || logs.names().find(server)
            || logs.rows.size() == kMaxServers)
            return std::nullopt;
        logs.rows.push_back({server});
        rows << words.sliced(1);
    }
    const Names names = logs.names();
    for (Row &row : logs.rows)
        for (const QString &word : rows.takeFirst())
            if (!addPlainWord(row, word, names))
                return std::nullopt;
    return logs.rows.empty() ? std::nullopt : std::optional(logs);
}

} // namespace flotilla::situation
