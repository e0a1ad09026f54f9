#pragma once

#include "session/backend/backend.h"
#include "session/player/member_change.h"

#include <optional>
#include <vector>

namespace flotilla {

/// Returns the servers that the newest committed configuration lacks, as far as a running server
/// knows it.
[[nodiscard]] NodeSet removedServersAmong(const std::vector<ServerView> &servers);

/// Follows changes of members from their request until they are committed or lost.
///
/// A change waits until a leader can take it, and is sent once. It is lost if a leader settles
/// without it. A removed server does not learn of its removal, and would start elections for ever
/// (dissertation, 4.2.3), so it can be stopped as soon as the removal is committed.
///
/// This is a value, so a branch or a forecast continues with a copy. For the same reason, its
/// outcomes are data and not signals. A back end without an engine pursues a change itself, so
/// such a change is only followed until it is sent.
class MemberChanges {
public:
    using Origin = MemberChangeOutcome::Origin;

    /// Adds a change that waits for a leader. `stops` are the servers to stop once it has removed
    /// them.
    void request(const MemberChange &change, NodeSet serversToStop, Origin origin,
                 const Backend &backend);
    /// Follows a change that somebody else has just given to `leader`, whose state is the one
    /// before that. An equal change that was waiting counts as sent.
    void trackSentChange(const MemberChange &change, NodeSet serversToStop,
                         const ServerView &leader, const Backend &backend);
    /// Stops a server if the change that is under way at `leader` removes it.
    void stopServerOnceRemoved(NodeId server, const ServerView &leader, const Backend &backend);
    /// Takes back the stops of these servers.
    void cancelServerStops(NodeSet servers);
    /// Forgets the waiting changes of one origin, and returns them.
    std::vector<MemberChangeOutcome> dropUnsentChanges(Origin origin);

    [[nodiscard]] bool isIdle() const { return m_unfinishedChanges.empty(); }
    /// Returns the changes that a leader has taken, and that are neither committed nor lost.
    [[nodiscard]] std::vector<MemberChangeOutcome> uncommitted() const;
    /// Returns the action for the first waiting change, if the leader would accept it now.
    [[nodiscard]] std::optional<Action> dueAction(const Backend &backend) const;
    /// Returns the changes as they were at an earlier place of the run.
    [[nodiscard]] MemberChanges rewoundTo(const RunPlace &place) const;

    /// Stops removed servers, closes settled changes, and sends the waiting ones that are due. To
    /// be called after each event. Returns true if it has sent a change.
    Result<bool> tend(Backend &backend);
    /// Returns the outcomes since the last call, in their order.
    [[nodiscard]] std::vector<MemberChangeOutcome> takeOutcomes();

private:
    struct SubmissionToLeader {
        RunPlace place; ///< The place right after the action.
        NodeId leader;
        Term term;
        Index commitIndex; ///< The leader's commitIndex. The entries of the change follow it.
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
    /// Returns false if no change could be sent.
    Result<bool> sendNext(Backend &backend);
    /// Moves the entries that have been closed from m_open to m_closed.
    void archiveFinishedChanges();

    std::vector<TrackedChange> m_unfinishedChanges; ///< In the order of their requests.
    std::vector<TrackedChange> m_finishedChanges;   ///< Kept for rewoundTo().
    std::vector<MemberChangeOutcome> m_outcomes;
};

} // namespace flotilla
