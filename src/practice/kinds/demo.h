#pragma once

#include "practice/kinds/wording.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace flotilla::practice {

/// Writes a small lesson that begins in a Position, and keeps that position up to date.
///
/// Messages take 10 ms, and the timers are so long that only the lines of the lesson cause events.
class Demo {
    Q_DECLARE_TR_FUNCTIONS(Demo)

public:
    /// options: more options for the `cluster` line.
    Demo(MiniCluster start, const QString &title, const QString &options = {});

    [[nodiscard]] const MiniCluster &cluster() const { return m_cluster; }
    [[nodiscard]] QString scenarioText() const { return m_scenarioLines.join(u'\n') + u'\n'; }

    /// Adds a line of the scenario language. Values fill its places as in filled().
    void addLine(const QString &line) { m_scenarioLines << line; }
    void addLine(const char *line) { addLine(QString::fromLatin1(line)); }
    template <typename... Values>
    void addLine(const char *line, const Values &...values)
    {
        addLine(fillPlaceholders(QString::fromLatin1(line), values...));
    }
    /// Starts a page, which highlights a server.
    void addPage(const QString &page, std::optional<NodeId> highlighted = {});
    /// Drops the messages from a server to all but these.
    void addDropMessagesExceptTo(NodeId sender, NodeSet reached);
    /// Checks a server's term and log.
    void addExpectTermAndLog(NodeId server, const MiniServerState &state);

    /// As in Position. A new leader's first heartbeats are dropped.
    void startElection(NodeId candidate, NodeSet reached);
    /// A server starts elections until it wins or only its log can be the reason that it does not.
    void addElectionWithRetry(NodeId candidate);
    void propose(NodeId leader);
    void replicate(NodeId leader, NodeSet followers);
    void crash(NodeId server);
    void restart(NodeSet servers);

    /// Returns the lesson that takes the steps of a position, from empty logs.
    [[nodiscard]] static QString historyScenarioOf(const MiniCluster &cluster,
                                                   const QString &title);

private:
    void addServerPresetLine(NodeId server);

    MiniCluster m_cluster;
    QStringList m_scenarioLines;
};

/// Returns a text in the quotes of the scenario language.
[[nodiscard]] QString quotedForScenario(const QString &text);
/// Returns the commands of entries from an index on, as `values=` takes them.
[[nodiscard]] QString entryCommandsText(const EntryTerms &entries, unsigned firstIndex);
/// Returns the line that hands an AppendEntries to a server.
[[nodiscard]] QString injectAppendEntriesLine(NodeId from, NodeId to, unsigned term, EntryKey prev,
                                              const EntryTerms &entries, unsigned leaderCommit);

/// Returns the cluster at the end of a scenario of ours, without timers and messages.
[[nodiscard]] ClusterView viewAfterScenario(const QString &scenario);

} // namespace flotilla::practice
