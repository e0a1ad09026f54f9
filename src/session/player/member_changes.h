#pragma once

#include "session/backend/backend.h"
#include "session/player/member_change.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Returns the servers that are missing from the committed configuration. It uses the newest
/// configuration entry that a running server has committed, and returns an empty set if there is
/// none.
[[nodiscard]] NodeSet removedServersAmong(const std::vector<ServerView> &servers);

/// Tracks membership changes from their request until they are committed or lost.
///
/// A change waits until a leader can accept it, and is sent once. It is lost if that leader gives
/// it up, or if a later leader that lacks it commits an entry of its own term. A removed server may
/// never learn of its removal, and then starts elections for ever (dissertation, 4.2.3). So this
/// class can stop such a server as soon as the removal is committed.
///
/// This class is a value type, so a branch or a forecast continues with a copy. A copyable class
/// cannot have signals, so takeOutcomes() returns what has happened. A back end without an Engine,
/// such as etcd, completes a change itself. There, a change is tracked only until it is sent.
class MemberChanges {
public:
    using Origin = MemberChangeOutcome::Origin;

    /// Returns the membership changes that still wait for a leader at the end of a reopened run's
    /// `actions`. There is one for each server that was created with
    /// act::CreateServer::isToBeAdded, unless a later act::Reconfig or act::Learner names that
    /// server.
    [[nodiscard]] static MemberChanges waitingIn(const Recording &actions, const Names &names);

    /// Adds a change that waits for a leader. `serversToStop` are stopped once the change is
    /// committed. No duplicate is added if the newest tracked change is the same and still waits.
    void request(const MemberChange &change, NodeSet serversToStop, Origin origin,
                 const Backend &backend);
    /// Tracks a change that the caller has just sent to a leader. `leader` is that server's state
    /// before it got the change. If an equal change was waiting, it now counts as sent, and keeps
    /// its own `serversToStop`.
    void trackSentChange(const MemberChange &change, NodeSet serversToStop,
                         const ServerView &leader, const Backend &backend);
    /// Arranges for `server` to be stopped if the change in progress at `leader` removes it.
    void stopServerOnceRemoved(NodeId server, const ServerView &leader, const Backend &backend);
    /// Keeps `servers` running even if a tracked change removes them.
    void cancelServerStops(NodeSet servers);
    /// Removes the unsent changes that have this `origin`, and returns them.
    std::vector<MemberChangeOutcome> dropUnsentChanges(Origin origin);

    [[nodiscard]] bool isIdle() const { return m_unfinishedChanges.empty(); }
    /// Returns the changes that a leader has accepted, and that are still being tracked. Changes
    /// with Origin::AlreadyInProgress are left out.
    [[nodiscard]] std::vector<MemberChangeOutcome> uncommitted() const;
    /// Returns the action for the first waiting change, if the leader would accept it now.
    [[nodiscard]] std::optional<Action> dueAction(const Backend &backend) const;
    /// Returns the changes as they were at an earlier place of the run. This does not undo
    /// cancelServerStops() or dropUnsentChanges(). A change with Origin::WholeClick that was sent
    /// after `place` is left out, so that it is not sent again after an Undo.
    [[nodiscard]] MemberChanges rewoundTo(const RunPlace &place) const;

    /// Stops removed servers, closes changes that are committed or lost, and sends waiting changes
    /// that are due. Call this after each event. Returns true if it has sent a change.
    Result<bool> tend(Backend &backend);
    /// Returns the outcomes since the last call, in their order.
    [[nodiscard]] std::vector<MemberChangeOutcome> takeOutcomes();

private:
    struct SubmissionToLeader {
        /// The place right after the change was sent. If the leader was already carrying out the
        /// change, the place at which tracking began.
        RunPlace place;
        NodeId leader;
        Term term;
        /// The leader's commitIndex when it got the change, or when tracking began. Only a
        /// configuration at a higher index can complete the change.
        Index commitIndex;
    };
    struct TrackedChange {
        MemberChange change;
        NodeSet serversToStop;
        Origin origin = Origin::AlreadyInProgress;
        RunPlace requested;
        std::optional<SubmissionToLeader> sent = {};
        std::optional<RunPlace> closed = {};
        bool isBlockedOutcomeReported = false;

        [[nodiscard]] MemberChangeOutcome outcome(MemberChangeOutcome::Kind kind) const;
    };

    [[nodiscard]] std::vector<TrackedChange>::iterator findUnsentChange(const MemberChange &change);
    void markSent(std::vector<TrackedChange>::iterator entry, const ServerView &leader,
                  const Backend &backend);
    Result<Done> closeIfDecided(TrackedChange &entry, const SubmissionToLeader &sent,
                                Backend &backend);
    /// Sends the first waiting change to the leader, after closing the unneeded changes at the head
    /// of the queue. Returns false if no change could be sent.
    Result<bool> sendNext(Backend &backend);
    /// Moves the closed changes from m_unfinishedChanges to m_finishedChanges.
    void archiveFinishedChanges();

    /// The changes that are waiting or uncommitted, in the order of their requests.
    std::vector<TrackedChange> m_unfinishedChanges;
    std::vector<TrackedChange> m_finishedChanges; ///< The finished changes, kept for rewoundTo().
    std::vector<MemberChangeOutcome> m_outcomes;
};

} // namespace flotilla
