#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QCoreApplication>

#include <optional>

namespace flotilla::practice {

/// What can still happen to an entry, if crashed servers may restart. Each answer has a proof or a
/// run, so it holds without bounds. Where there is neither, the entry is not asked about.
class Fate {
    Q_DECLARE_TR_FUNCTIONS(Fate)

public:
    /// The entry at an index of a server's log. The position has to outlive this.
    Fate(const MiniCluster &cluster, NodeId server, unsigned index);

    /// Returns the index, in the same log, of the first entry from this one on that is on a majority
    /// while no other log ends in a later term than the entry's. Its holders never vote for the
    /// others, so every future leader has it.
    [[nodiscard]] std::optional<unsigned> indexProvingSafety() const;
    /// Returns a server that lacks the entry and can be elected now.
    [[nodiscard]] std::optional<NodeId> electableWithoutEntry() const;
    /// Returns a server that has the entry and can be elected now.
    [[nodiscard]] std::optional<NodeId> electableWithEntry() const;
    /// Returns a safe entry that cannot be in one log with this one.
    [[nodiscard]] std::optional<EntryLocation> conflictingSafeEntry() const;

    // Each returns the reason, the label and the run for one of the four above.
    [[nodiscard]] Feedback explainSafe(const QString &title) const;
    [[nodiscard]] Feedback explainCanBeLost(const QString &title) const;
    [[nodiscard]] Feedback explainCanBeCommitted(const QString &title) const;
    [[nodiscard]] Feedback explainNeverCommitted(const QString &title) const;

private:
    [[nodiscard]] QString entryCopyCountWords() const;
    /// Returns a run in which the leader crashes, all servers restart, and this one tries to be
    /// elected. If it is, it replicates an entry of its own term.
    [[nodiscard]] QString electionScenario(const QString &title, NodeId candidate,
                                           const QString &lastPage) const;

    const MiniCluster &m_cluster;
    NodeId m_examinedLogOwner;
    EntryKey m_examinedEntry;
    NodeSet m_serversWithEntry;
};

} // namespace flotilla::practice
