#include "practice/kinds/demo.h"

#include "formats/scenario/parser.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <utility>

namespace flotilla::practice {

Demo::Demo(MiniCluster start, const QString &title, const QString &options)
    : m_cluster(std::move(start))
{
    addLine(QStringLiteral("cluster %1 noop=off electionTimeout=20s heartbeat=10s "
                           "snapshotCatchUp=off quietWhenRemoved=off %2")
                .arg(serverNames(m_cluster.all()).join(u' '), options)
                .trimmed());
    addLine("net delay=10ms");
    m_cluster.all().forEach([this](NodeId id) { addServerPresetLine(id); });
    (m_cluster.all() - m_cluster.up()).forEach([this](NodeId id) { addLine("crash %1", id); });
    addLine(QStringLiteral("title ") + quotedForScenario(title));
    addLine("speed 1/60");
}

void Demo::addServerPresetLine(NodeId server)
{
    const MiniServerState &own = m_cluster[server];
    if (own.term == 0)
        return;
    QString line = fillPlaceholders(QStringLiteral("preset %1 term=%2"), server, own.term);
    if (own.votedFor)
        line += QStringLiteral(" votedFor=") + serverName(*own.votedFor);
    if (!own.log.empty())
        line += fillPlaceholders(QStringLiteral(" log=%1 values=%2 commit=%3"),
                                 termsText(own.log, u','), entryCommandsText(own.log, 1),
                                 own.commitIndex);
    addLine(own.role == Role::Leader ? line + QStringLiteral(" state=Leader") : line);
}

void Demo::addPage(const QString &page, std::optional<NodeId> highlighted)
{
    addLine(QStringLiteral("say ") + quotedForScenario(page));
    if (highlighted)
        addLine("look %1", *highlighted);
}

void Demo::addDropMessagesExceptTo(NodeId sender, NodeSet reached)
{
    if (const NodeSet others = m_cluster.all() - reached - only(sender); !others.empty())
        addLine("drop from=%1 to=%2", sender, serverNames(others).join(u','));
}

void Demo::addExpectTermAndLog(NodeId server, const MiniServerState &state)
{
    addLine("expect %1 currentTerm=%2 log=%3", server, state.term, termsText(state.log, u','));
}

void Demo::startElection(NodeId candidate, NodeSet reached)
{
    m_cluster.startElection(candidate, reached);
    addLine("timeout %1", candidate);
    addDropMessagesExceptTo(candidate, reached);
    addLine("run 20001us");
    addLine("drop all");
    addLine(m_cluster[candidate].role == Role::Leader ? "expect %1 state=Leader"
                                                      : "expect not %1 state=Leader",
            candidate);
}

void Demo::addElectionWithRetry(NodeId candidate)
{
    const unsigned highest = m_cluster.highestTerm(m_cluster.up());
    const bool isBehind = m_cluster[candidate].term < highest;
    startElection(candidate, m_cluster.all());
    if (!isBehind || m_cluster[candidate].role == Role::Leader)
        return;
    addPage(
        fillPlaceholders(
            tr("Other servers are in term %1 already. %2 times out again, and starts a new term."),
            highest, candidate),
        candidate);
    startElection(candidate, m_cluster.all());
}

void Demo::propose(NodeId leader)
{
    m_cluster.propose(leader);
    const MiniServerState &own = m_cluster[leader];
    addLine("propose %1 %2", leader, entryCommandsText({own.term}, own.length()));
    addLine("drop all");
}

void Demo::replicate(NodeId leader, NodeSet followers)
{
    followers = (followers & m_cluster.up()) - only(leader);
    addLine("heartbeat %1", leader);
    addDropMessagesExceptTo(leader, followers);
    addLine("run until quiet");
    followers.forEach([&](NodeId follower) {
        m_cluster.replicate(leader, follower);
        addExpectTermAndLog(follower, m_cluster[follower]);
    });
}

void Demo::crash(NodeId server)
{
    m_cluster.crash(server);
    addLine("crash %1", server);
}

void Demo::restart(NodeSet servers)
{
    servers.forEach([this](NodeId id) {
        m_cluster.restart(id);
        addLine("restart %1", id);
    });
}

QString Demo::historyScenarioOf(const MiniCluster &cluster, const QString &title)
{
    using StepType = MiniCluster::Step::StepType;
    Demo demo(MiniCluster(static_cast<unsigned>(cluster.size())), title);
    demo.addPage(tr("All logs are empty. In this run, leaders add no no-op, and many messages are "
                    "dropped."));
    for (const auto &[type, server, reached] : cluster.steps()) {
        switch (type) {
        case StepType::StartElection:
            demo.startElection(server, reached);
            if (demo.m_cluster[server].role == Role::Leader)
                demo.addPage(fillPlaceholders(tr("%1 is elected in term %2."), server,
                                              demo.m_cluster[server].term),
                             server);
            break;
        case StepType::Propose:
            demo.propose(server);
            break;
        case StepType::ReplicateLog:
            demo.replicate(server, reached);
            break;
        case StepType::Crash:
            demo.crash(server);
            break;
        case StepType::Restart:
            demo.restart(only(server));
            break;
        }
    }
    demo.addPage(tr("These are the logs of the question."));
    return demo.scenarioText();
}

QString quotedForScenario(const QString &text)
{
    return QString::fromStdString(flotilla::quoted(text.toStdString()));
}

QString entryCommandsText(const EntryTerms &entries, unsigned firstIndex)
{
    QStringList values;
    for (const unsigned term : entries)
        values << quotedForScenario(QString::fromStdString(commandTextOf({firstIndex++, term})));
    return values.join(u',');
}

QString injectAppendEntriesLine(NodeId from, NodeId to, unsigned term, EntryKey prev,
                                const EntryTerms &entries, unsigned leaderCommit)
{
    QString line =
        fillPlaceholders(QStringLiteral("inject %1 AppendEntries from=%2 term=%3 prevLogIndex=%4 "
                                        "prevLogTerm=%5 leaderCommit=%6"),
                         to, from, term, prev.index, prev.term, leaderCommit);
    if (!entries.empty())
        line += QStringLiteral(" entries=%1 values=%2")
                    .arg(termsText(entries, u','), entryCommandsText(entries, prev.index + 1));
    return line;
}

ClusterView viewAfterScenario(const QString &scenario)
{
    auto script = parseScript(QStringLiteral("question"), scenario.toUtf8());
    FLOTILLA_INVARIANT(script.ok(), "a question writes a valid scenario");
    PureEngine engine(script->setup);
    const bool isPlayed =
        engine.start().ok() && playScript(*std::move(script), engine).ending == Ending::Held;
    FLOTILLA_INVARIANT(isPlayed, "the scenario of a question plays to its end");
    ClusterView view = engine.view();
    view.inFlight.clear();
    for (ServerView &server : view.servers)
        server.timer = {};
    return view;
}

} // namespace flotilla::practice
