#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QCoreApplication>

#include <optional>

namespace flotilla::practice {

/// Determines whether a log entry can still be lost or committed, assuming that crashed servers may
/// restart.
///
/// Each result rests on a proof or on an example run, not on a bounded search. For some entries
/// neither is found, so an empty result does not prove the opposite.
class Fate {
    Q_DECLARE_TR_FUNCTIONS(Fate)

public:
    /// Examines the entry at `index` in the log of `server`. `cluster` must outlive this object.
    Fate(const MiniCluster &cluster, NodeId server, unsigned index);

    /// Returns the first index, at or after the examined entry in the same log, whose entry proves
    /// that the examined entry is safe. Returns nothing if there is no such index.
    ///
    /// Such an entry is on a majority, and no server without it is the leader or has a log that
    /// ends in a later term. That majority never votes for a server without the entry, so every
    /// future leader has it.
    [[nodiscard]] std::optional<unsigned> indexProvingSafety() const;
    /// Returns a server that lacks the entry and whose log a majority would accept in an election,
    /// if there is one. Crashed servers count as candidates and as voters.
    [[nodiscard]] std::optional<NodeId> electableWithoutEntry() const;
    /// Returns a server that has the entry and whose log a majority would accept in an election, if
    /// there is one. Crashed servers count as candidates and as voters.
    [[nodiscard]] std::optional<NodeId> electableWithEntry() const;
    /// Looks for a safe entry that conflicts with the examined entry, so that no log can hold both.
    /// If one is returned, the examined entry can never be committed.
    [[nodiscard]] std::optional<EntryLocation> conflictingSafeEntry() const;

    // Each of these returns feedback with a reason, a button label and a scenario named `title`.
    // Call one only if its query above returns a value:
    // - explainSafe() needs indexProvingSafety();
    // - explainCanBeLost() needs electableWithoutEntry();
    // - explainCanBeCommitted() needs electableWithEntry();
    // - explainNeverCommitted() needs conflictingSafeEntry().
    [[nodiscard]] Feedback explainSafe(const QString &title) const;
    [[nodiscard]] Feedback explainCanBeLost(const QString &title) const;
    [[nodiscard]] Feedback explainCanBeCommitted(const QString &title) const;
    [[nodiscard]] Feedback explainNeverCommitted(const QString &title) const;

private:
    [[nodiscard]] QString entryCopyCountWords() const;
    /// Returns a scenario in which the current leader (if any) crashes, all crashed servers
    /// restart, and `candidate` starts an election. If the candidate wins, it replicates an entry
    /// of its own term. The scenario ends with the text `lastPage`.
    [[nodiscard]] QString electionScenario(const QString &title, NodeId candidate,
                                           const QString &lastPage) const;

    const MiniCluster &m_cluster;
    NodeId m_examinedLogOwner;
    EntryKey m_examinedEntry;
    NodeSet m_serversWithEntry;
};

} // namespace flotilla::practice
