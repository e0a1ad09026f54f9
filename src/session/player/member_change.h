#pragma once

#include "model/action.h"
#include "model/view.h"

#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A change of members as the user means it, such as "add S6", so that any leader can make it.
struct MemberChange {
    NodeSet voters;   ///< become voters
    NodeSet learners; ///< become learners
    NodeSet leaving;
    bool isFromLearnerCommand = false; ///< it was a `learner` command

    /// Returns the change that makes one server a voter.
    [[nodiscard]] static MemberChange adding(NodeId server) { return {only(server), {}, {}}; }
    /// Returns the change that an action makes if the servers are in the state `before`. Returns
    /// nothing for other actions, and for one that only takes a waiting change back.
    [[nodiscard]] static std::optional<MemberChange> of(const Action &action,
                                                        const std::vector<ServerView> &before);
    /// Returns nothing if the leader has these members already, or if no voter would be left.
    [[nodiscard]] std::optional<Action> actionFor(const ServerView &leader) const;
    /// True if a configuration has the change in full effect.
    [[nodiscard]] bool isDoneIn(const Configuration &members) const;
    [[nodiscard]] std::string words(const Names &names) const;
    bool operator==(const MemberChange &) const = default;
};

/// Something that has happened to a change which MemberChanges follows.
struct MemberChangeOutcome {
    enum class Kind {
        Sent,     ///< A leader has taken the change, which had been waiting.
        Blocked,  ///< The leader must commit an entry of its term first, and has no such entry.
        Unneeded, ///< The leader has these members already, or no voter would be left.
        Lost,     ///< A leader had taken the change, and it will not be committed.
        Stopped,  ///< The removal of `server` is committed, and that server has been stopped.
    };
    /// Who has asked for the change.
    enum class Origin {
        PartOfClick, ///< The user, with a click that has an action in the run's recording.
        WholeClick,  ///< The user, with a click that has no other action.
        Repeat,
        AlreadyInProgress, ///< The change was found under way. Only its stops are reported.
    };

    Kind kind = Kind::Sent;
    Origin origin = Origin::AlreadyInProgress;
    MemberChange change;
    Instant requestedAt;
    NodeId server = {};   ///< The leader that was asked; for Kind::Stopped, the stopped server.
    Term term = {};       ///< The term of the leader that was asked.
    Term lostInTerm = {}; ///< The term of the leader that has settled without the change.
    std::size_t actionIndex = 0; ///< For Kind::Sent, the place of the action in the recording.
};

} // namespace flotilla
