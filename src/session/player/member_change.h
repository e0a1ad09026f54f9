#pragma once

#include "model/action.h"
#include "model/view.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A membership change as the user means it, such as "add S6". It names no leader and no complete
/// configuration, so any leader can carry it out.
struct MemberChange {
    NodeSet voters;   ///< The servers that become voters.
    NodeSet learners; ///< The servers that become learners.
    NodeSet leaving;
    bool isFromLearnerCommand = false; ///< True if the change came from a `learner` command.

    /// Returns the change that makes one server a voter.
    [[nodiscard]] static MemberChange adding(NodeId server) { return {only(server), {}, {}}; }
    /// Returns the change that `action` makes if the servers are in the state `before`. Returns
    /// nothing if the action is no membership change. Also returns nothing for a `reconfig` that is
    /// sent to an unknown server, or that lists that server's current voters and learners.
    [[nodiscard]] static std::optional<MemberChange> of(const Action &action,
                                                        const std::vector<ServerView> &before);
    /// Returns the action that asks `leader` for this change. Returns nothing if the leader has
    /// these members already, if no voter would be left, or if a `learner` command would add a
    /// server that is already a voter.
    [[nodiscard]] std::optional<Action> actionFor(const ServerView &leader) const;
    /// True if `members` includes the whole change and is not a joint configuration.
    [[nodiscard]] bool isDoneIn(const Configuration &members) const;
    [[nodiscard]] std::string words(const Names &names) const;
    bool operator==(const MemberChange &) const = default;
};

/// Reports what has happened to a membership change that MemberChanges tracks.
struct MemberChangeOutcome {
    enum class Kind {
        Sent, ///< A leader has accepted the change.
        /// The change has not been sent. The leader must first commit an entry of its own term, but
        /// its log has no such entry. MemberChanges::dropUnsentChanges() uses this kind for the
        /// changes that it drops, whatever they were waiting for.
        Blocked,
        Unneeded, ///< The change is dropped, because MemberChange::actionFor() returns nothing.
        /// A leader had accepted the change. It has since given the change up, or has been replaced
        /// by a leader that lacks the change.
        Lost,
        Stopped, ///< The removal of `server` is committed, and that server has been stopped.
    };
    /// Who requested the change.
    enum class Origin {
        /// The user, whose click has already recorded an action, such as creating the new server.
        PartOfClick,
        /// The user, whose click records its first action when the change is sent to a leader.
        WholeClick,
        /// ActionRepeater, which repeats an action of the parent branch.
        Repeat,
        /// Nobody: the leader was already carrying out the change. Its only outcome is
        /// Kind::Stopped.
        AlreadyInProgress,
    };

    Kind kind = Kind::Sent;
    Origin origin = Origin::AlreadyInProgress;
    MemberChange change;
    Instant requestedAt;
    /// For Kind::Lost, the leader that had accepted the change. For Kind::Blocked, the leader that
    /// cannot accept it yet, or unset if the change was dropped. For Kind::Stopped, the server that
    /// was stopped.
    NodeId server = {};
    /// For Kind::Lost, the term of the leader that had accepted the change.
    Term term = {};
    /// For Kind::Lost, the term of the leader that was found to lack the change. It equals `term`
    /// if the accepting leader has given the change up.
    Term lostInTerm = {};
    /// For Kind::Sent from MemberChanges::takeOutcomes(), the index of the action in the recording;
    /// 0 on a back end without an Engine.
    std::size_t actionIndex = 0;
};

} // namespace flotilla
