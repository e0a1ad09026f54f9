#pragma once

#include "practice/kinds/position.h"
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
    Fate(const Position &position, NodeId server, unsigned index);

    /// Returns the index, in the same log, of the first entry from this one on that is on a majority
    /// while no other log ends in a later term than the entry's. Its holders never vote for the
    /// others, so every future leader has it.
    [[nodiscard]] std::optional<unsigned> safeBy() const;
    /// Returns a server that lacks the entry and can be elected now.
    [[nodiscard]] std::optional<NodeId> overwriter() const;
    /// Returns a server that has the entry and can be elected now.
    [[nodiscard]] std::optional<NodeId> committer() const;
    /// Returns a safe entry that cannot be in one log with this one.
    [[nodiscard]] std::optional<EntryLocation> doomedBy() const;

    // Each returns the reason, the label and the run for one of the four above.
    [[nodiscard]] Feedback showSafe(const QString &title) const;
    [[nodiscard]] Feedback showLost(const QString &title) const;
    [[nodiscard]] Feedback showCommitted(const QString &title) const;
    [[nodiscard]] Feedback showDoomed(const QString &title) const;

private:
    [[nodiscard]] QString whereStored() const;
    /// Returns a run in which the leader crashes, all servers restart, and this one tries to be
    /// elected. If it is, it replicates an entry of its own term.
    [[nodiscard]] QString takeOver(const QString &title, NodeId candidate,
                                   const QString &ending) const;

    const Position &m_position;
    NodeId m_server;
    EntryKey m_entry;
    NodeSet m_holders;
};

} // namespace flotilla::practice
