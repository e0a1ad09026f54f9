#include "session/player/stop_condition.h"

#include "formats/scenario/parser.h"
#include "model/time_text.h"
#include "session/player/check.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <memory>
#include <optional>

namespace flotilla {

namespace {

struct StopWords {
    Q_DECLARE_TR_FUNCTIONS(StopWords)
};

Result<StopCondition> stopAtTime(const QString &text)
{
    const auto at = Parser::timeIn(text);
    if (!at)
        return at.error();
    return StopCondition{
        .kind = StopCondition::Kind::Condition,
        .text = text.simplified(),
        .isMet = [time = *at](const ClusterState &state) { return state.now >= time; },
        .at = *at};
}

} // namespace

Result<StopCondition> StopCondition::parse(const QString &text, const Names &names)
{
    const auto until = Parser::until(text, names);
    if (!until) {
        static const QRegularExpression number(
            QStringLiteral(R"(^\s*(?:(?:run\s+)?until\s+|at\s+)?((\.?\p{Nd}\S*).*))"));
        const auto time = number.match(text);
        if (time.hasMatch() && !names.find(time.captured(2).toStdString()))
            return stopAtTime(time.captured(1));
        return until.error();
    }
    StopCondition stop{Kind::Condition};
    stop.within = until->within.value_or(stop.within);
    stop.text = text.simplified();
    // Some conditions are relative to the state in which the wait began. beginWait() records that
    // state at the first evaluation, which may be on a state from the history. All copies of the
    // StopCondition share the result.
    const auto begun = std::make_shared<std::optional<Condition>>();
    stop.isMet = [begun, condition = until->condition](const ClusterState &state) {
        if (!*begun)
            *begun = beginWait(condition, state);
        return look(**begun, state).holds;
    };
    stop.appliesToHistory = isRecorded(until->condition);
    return stop;
}

QString StopCondition::whyNotMet(const ClusterState &state) const
{
    const QString seconds = QString::fromStdString(withoutZeros(inSeconds(within, 6)));
    const ServerView *leader = leaderAmong(state.servers);
    switch (kind) {
    case Kind::Message:
        return StopWords::tr("No message arrived within %1 s of virtual time.").arg(seconds);
    case Kind::Election:
        return leader
                   ? StopWords::tr(
                         "No election started within %1 s of virtual time, because the other "
                         "servers receive heartbeats from %2. Crash %2 to see an election.")
                         .arg(seconds, QString::fromStdString(leader->name))
                   : StopWords::tr("No election started within %1 s of virtual time.").arg(seconds);
    case Kind::Commit:
        return leader && leader->status.commitIndex == leader->status.lastLogIndex
                   ? StopWords::tr("No entry was committed within %1 s of virtual time, because "
                                   "all entries are committed. Send a command.")
                         .arg(seconds)
                   : StopWords::tr("No entry was committed within %1 s of virtual time.")
                         .arg(seconds);
    case Kind::Endpoint:
        return StopWords::tr("%1 had no event within %2 s of virtual time.")
            .arg(QString::fromStdString(state.names.of(endpoint)), seconds);
    case Kind::Condition:
        break;
    }
    return StopWords::tr("The condition “%1” was not met within %2 s of virtual time.")
        .arg(text, seconds);
}

void EventCounter::begin(const TraceHeader &header)
{
    m_highestCommitIndex = {};
    for (const TraceHeader::Server &server : header.servers)
        m_highestCommitIndex = std::max(m_highestCommitIndex, server.status.commitIndex);
}

void EventCounter::take(const Event &event, const Names &)
{
    if (event.node.isServer() || event.node.isClient())
        ++m_eventCountsByEndpoint[event.node.value];
    if (std::holds_alternative<what::Receive>(event.body))
        ++m_receivedMessageCount;
    if (std::holds_alternative<what::Timeout>(event.body)
        || std::holds_alternative<what::BecomeLeader>(event.body))
        ++m_electionEventCount;
    if (std::holds_alternative<what::Commit>(event.body)
        && event.status->commitIndex > m_highestCommitIndex) {
        m_highestCommitIndex = event.status->commitIndex;
        ++m_commitCount;
    }
}

std::uint64_t EventCounter::countOf(const StopCondition &stop) const
{
    switch (stop.kind) {
    case StopCondition::Kind::Message:
        return m_receivedMessageCount;
    case StopCondition::Kind::Election:
        return m_electionEventCount;
    case StopCondition::Kind::Commit:
        return m_commitCount;
    case StopCondition::Kind::Endpoint:
        return m_eventCountsByEndpoint[stop.endpoint.value];
    case StopCondition::Kind::Condition:
        break;
    }
    return 0;
}

} // namespace flotilla
