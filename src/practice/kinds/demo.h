#pragma once

#include "practice/kinds/wording.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace flotilla::practice {

/// Builds a short lesson in the scenario language, starting from the state of a MiniCluster. A step
/// such as startElection() adds lines to the scenario, and also updates cluster().
///
/// Unless the caller adds lines that change these settings, messages take 10 ms, and the timeouts
/// are so long that no timer expires on its own in the first few seconds.
class Demo {
    Q_DECLARE_TR_FUNCTIONS(Demo)

public:
    /// Writes the lines that set up the state `start`, except that a candidate begins as a
    /// follower. `options` is appended to the scenario's "cluster" line.
    Demo(MiniCluster start, const QString &title, const QString &options = {});

    [[nodiscard]] const MiniCluster &cluster() const { return m_cluster; }
    [[nodiscard]] QString scenarioText() const { return m_scenarioLines.join(u'\n') + u'\n'; }

    /// Appends a line in the scenario language. The overload with `values` fills in the
    /// placeholders with fillPlaceholders().
    void addLine(const QString &line) { m_scenarioLines << line; }
    void addLine(const char *line) { addLine(QString::fromLatin1(line)); }
    template <typename... Values>
    void addLine(const char *line, const Values &...values)
    {
        addLine(fillPlaceholders(QString::fromLatin1(line), values...));
    }
    /// Starts a lesson page with the text `page`, and highlights the given server, if any.
    void addPage(const QString &page, std::optional<NodeId> highlighted = {});
    /// Makes the scenario drop the messages in flight from `sender` to the servers that are not in
    /// `reached`.
    void addDropMessagesExceptTo(NodeId sender, NodeSet reached);
    /// Adds a line that checks that the server's term and log are those of `state`.
    void addExpectTermAndLog(NodeId server, const MiniServerState &state);

    /// Adds an election in which the RequestVote of `candidate` reaches the running servers in
    /// `reached`. If the candidate wins, its first heartbeats are dropped.
    void startElection(NodeId candidate, NodeSet reached);
    /// Adds an election in which `candidate` reaches all running servers. If the candidate loses
    /// and its term was outdated, a second election follows. An outdated term therefore does not
    /// decide the result.
    void addElectionWithRetry(NodeId candidate);
    void propose(NodeId leader);
    void replicate(NodeId leader, NodeSet followers);
    void crash(NodeId server);
    void restart(NodeSet servers);

    /// Returns a lesson that starts with empty logs and replays the steps that `cluster` has
    /// recorded.
    [[nodiscard]] static QString historyScenarioOf(const MiniCluster &cluster,
                                                   const QString &title);

private:
    void addServerPresetLine(NodeId server);

    MiniCluster m_cluster;
    QStringList m_scenarioLines;
};

/// Returns `text` as a quoted string of the scenario language.
[[nodiscard]] QString quotedForScenario(const QString &text);
/// Returns the commands of `entries` as the list that a scenario expects after "values=". The first
/// entry has the log index `firstIndex`.
[[nodiscard]] QString entryCommandsText(const EntryTerms &entries, unsigned firstIndex);
/// Returns the scenario line that injects an AppendEntries at the server `to`.
[[nodiscard]] QString injectAppendEntriesLine(NodeId from, NodeId to, unsigned term, EntryKey prev,
                                              const EntryTerms &entries, unsigned leaderCommit);

/// Plays a generated scenario and returns the final cluster state, without the messages in flight
/// and without each ServerView::timer. The scenario must be valid and must play to its end.
[[nodiscard]] ClusterView viewAfterScenario(const QString &scenario);

} // namespace flotilla::practice
