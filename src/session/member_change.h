#pragma once

#include "model/action.h"
#include "model/view.h"

#include <optional>
#include <string>

namespace flotilla {

/// A change of members as the user means it, such as "add S6", so that any leader can make it.
struct MemberChange {
    NodeSet voters;   ///< become voters
    NodeSet learners; ///< become learners
    NodeSet leaving;
    bool isOfLearner = false; ///< it was a `learner` command

    /// Returns nothing for other actions, and for one that only takes a waiting change back.
    [[nodiscard]] static std::optional<MemberChange> of(const Action &action,
                                                        const ClusterView &before);
    /// Returns nothing if the leader has these members already, or if no voter would be left.
    [[nodiscard]] std::optional<Action> actionAt(const ServerView &leader) const;
    [[nodiscard]] std::string words(const Names &names) const;
};

} // namespace flotilla
