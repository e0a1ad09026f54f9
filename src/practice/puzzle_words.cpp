#include "practice/puzzle_words.h"

#include "explain/violation_words.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace flotilla::practice {

namespace {

struct GoalText {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Goal)
};

QString violationGoalWords(const QString &property)
{
    if (property.isEmpty())
        return GoalText::tr("a safety property is violated");
    if (property == u"Election Safety")
        return GoalText::tr("one term has two leaders");
    if (property == u"Leader Completeness")
        return GoalText::tr("a leader lacks a committed entry");
    return GoalText::tr("%1 is violated")
        .arg(QString::fromStdString(propertyTitle(property.toStdString())));
}

/// Describes a goal condition on one field of `server`. `field` is, for example, "commitIndex>=1".
QString fieldGoalWords(const QString &server, QString field)
{
    const QString value = field.section(u'=', 1);
    if (field.compare(u"state=Leader", Qt::CaseInsensitive) == 0)
        return GoalText::tr("%1 leads").arg(server);
    if (field.startsWith(u"currentTerm=") || field.startsWith(u"term="))
        return GoalText::tr("%1 is in term %2").arg(server, value);
    if (field.startsWith(u"log="))
        return GoalText::tr("the log of %1 is [%2]")
            .arg(server, QString(value).replace(u',', u'\u00a0'));
    static const QRegularExpression sign(QStringLiteral("([≥≤<>=])"));
    field.replace(QStringLiteral(">="), QStringLiteral("≥"))
        .replace(QStringLiteral("<="), QStringLiteral("≤"))
        .replace(sign, QStringLiteral("\u00a0\\1\u00a0"));
    return GoalText::tr("%1 has %2").arg(server, field);
}

/// Describes one goal condition. `words` are the words of its line, without "goal" and "not".
QString conditionGoalWords(const QStringList &words)
{
    const QString first = words.value(0);
    const QString rest = words.mid(1).join(u' ');
    if (first == u"violation")
        return violationGoalWords(QString(rest).remove(u'"'));
    if ((first == u"leader" && rest.isEmpty()) || (first == u"leaders" && rest == u"1"))
        return first == u"leader" ? GoalText::tr("a server leads")
                                  : GoalText::tr("exactly one server leads");
    if (first == u"leaders")
        return rest == u"0" ? GoalText::tr("no server leads")
                            : GoalText::tr("%1 servers lead at once").arg(rest);
    if (first == u"committed")
        return GoalText::tr("entry %1 is committed").arg(rest);
    if (first == u"applied")
        return GoalText::tr("all servers have applied entry %1").arg(rest);
    if (first == u"sync")
        return GoalText::tr("%1 have the same term, log and commitIndex")
            .arg(rest.isEmpty() ? GoalText::tr("all servers")
                                : words.mid(1).join(GoalText::tr(", ")));
    QStringList fields;
    for (const QString &field : words.mid(1))
        fields << fieldGoalWords(first == u"leader" ? GoalText::tr("the leader") : first, field);
    return fields.join(GoalText::tr(", "));
}

} // namespace

QString goalWords(const Puzzle &puzzle)
{
    static const QRegularExpression word(QStringLiteral("(?:[^\\s\"]|\"[^\"]*\")+"));
    QStringList all;
    for (const QString &goal : puzzle.goalConditions) {
        QStringList words;
        for (auto found = word.globalMatch(goal); found.hasNext();)
            words << found.next().captured();
        if (words.value(0) != u"not")
            all << conditionGoalWords(words);
        else if (words.size() == 3 && words[2] == u"votedFor=none")
            all << GoalText::tr("%1 has voted").arg(words[1]);
        else
            all << GoalText::tr("it is not so that %1").arg(conditionGoalWords(words.mid(1)));
    }
    return all.join(GoalText::tr(", "));
}

bool allowsMoveKind(const Puzzle &puzzle, search::MoveKind kind)
{
    const search::Problem &problem = puzzle.problem;
    return !(problem.setup.voters - problem.forbiddenServersByMoveKind[std::to_underlying(kind)])
                .empty();
}

QString moveLimitsWords(const Puzzle &puzzle)
{
    const search::Bounds &bounds = puzzle.problem.bounds;
    QStringList limits;
    if (allowsMoveKind(puzzle, search::MoveKind::Timeout))
        limits << GoalText::tr("elections up to term %1").arg(bounds.highestTerm);
    if (allowsMoveKind(puzzle, search::MoveKind::Command))
        limits << GoalText::tr("commands up to index %1").arg(bounds.longestLog);
    if (bounds.mostLateMessages > 0)
        limits << GoalText::tr("late messages: %1 at a time").arg(bounds.mostLateMessages);
    return limits.isEmpty() ? QString()
                            : GoalText::tr("Limits: %1").arg(limits.join(GoalText::tr(", ")));
}

std::uint32_t longestPossibleLog(const Puzzle &puzzle)
{
    const search::Problem &problem = puzzle.problem;
    std::uint32_t longest =
        allowsMoveKind(puzzle, search::MoveKind::Command) ? problem.bounds.longestLog : 0;
    for (const ServerSetup &server : problem.setup.servers)
        longest = std::max({longest, server.state.log.lastIndex().value,
                            std::uint32_t{server.options.noop ? 1U : 0U}});
    return longest;
}

} // namespace flotilla::practice
