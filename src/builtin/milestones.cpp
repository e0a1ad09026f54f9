#include "builtin/milestones.h"

#include "schedule/engine.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

struct GoalWords {
    Q_DECLARE_TR_FUNCTIONS(GoalWords)
};

/// A run to something gives up after so much virtual time without it.
constexpr Duration kGoalPatience = Duration::seconds(60);

} // namespace

void Milestones::begin(const TraceHeader &header)
{
    for (const TraceHeader::Server &server : header.servers)
        m_committed = std::max(m_committed, server.status.commitIndex);
}

void Milestones::take(const Event &event, const Names &)
{
    if (event.node.isServer() || event.node.isClient())
        ++m_events[event.node.value];
    if (std::holds_alternative<what::Receive>(event.body))
        ++m_messages;
    if (std::holds_alternative<what::Timeout>(event.body)
        || std::holds_alternative<what::BecomeLeader>(event.body))
        ++m_elections;
    if (std::holds_alternative<what::Commit>(event.body)
        && event.status->commitIndex > m_committed) {
        m_committed = event.status->commitIndex;
        ++m_commits;
    }
}

std::uint64_t Milestones::countOf(const RunGoal &goal) const
{
    switch (goal.kind) {
    case RunGoal::Kind::Message:
        return m_messages;
    case RunGoal::Kind::Election:
        return m_elections;
    case RunGoal::Kind::Commit:
        return m_commits;
    case RunGoal::Kind::Endpoint:
        return m_events[goal.endpoint.value];
    case RunGoal::Kind::Condition:
        break;
    }
    return 0;
}

GoalRun::GoalRun(const RunGoal &to, const Engine &engine, const Milestones &milestones)
    : goal(to), since(engine.now()), deadline(since + (to.aim ? to.aim->within : kGoalPatience)),
      reachedBefore(milestones.countOf(to))
{
}

bool GoalRun::isReached(const Engine &engine, const Milestones &milestones) const
{
    return goal.aim ? goal.aim->holds(engine) : milestones.countOf(goal) > reachedBefore;
}

QString missedWords(const RunGoal &goal, const Engine &engine, Duration within)
{
    const QString seconds = QString::number(static_cast<double>(within.micros) / 1e6);
    const ServerView *leader = leaderAmong(engine.servers());
    switch (goal.kind) {
    case RunGoal::Kind::Message:
        return GoalWords::tr("No message arrived within %1 s of virtual time.").arg(seconds);
    case RunGoal::Kind::Election:
        return leader
                   ? GoalWords::tr(
                         "No election started within %1 s of virtual time, because the other "
                         "servers receive heartbeats from %2. Crash %2 to see an election.")
                         .arg(seconds, QString::fromStdString(leader->name))
                   : GoalWords::tr("No election started within %1 s of virtual time.").arg(seconds);
    case RunGoal::Kind::Commit:
        return leader && leader->status.commitIndex == leader->status.lastLogIndex
                   ? GoalWords::tr("No entry was committed within %1 s of virtual time, because "
                                   "all entries are committed. Submit a command.")
                         .arg(seconds)
                   : GoalWords::tr("No entry was committed within %1 s of virtual time.")
                         .arg(seconds);
    case RunGoal::Kind::Endpoint:
        return GoalWords::tr("%1 had no event within %2 s of virtual time.")
            .arg(QString::fromStdString(engine.names().of(goal.endpoint)), seconds);
    case RunGoal::Kind::Condition:
        break;
    }
    return GoalWords::tr("The condition “%1” was not met within %2 s of virtual time.")
        .arg(QString::fromStdString(goal.aim ? goal.aim->words : std::string()), seconds);
}

} // namespace flotilla
