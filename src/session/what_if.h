#pragma once

#include "core/types.h"
#include "model/view.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace flotilla {

/// The work that one branch has and another one lacks.
struct LeftBehind {
    std::size_t messages = 0; ///< committed commands
    std::size_t rows = 0;     ///< of the ledger: these, no-ops and changes of members
    std::size_t actions = 0;

    [[nodiscard]] bool isEmpty() const { return messages == 0 && actions == 0; }
    bool operator==(const LeftBehind &) const = default;
};

/// The result of repeating the later actions of a branch's parent.
struct RepeatReport {
    /// A repeated action that has met a server in another role than in the parent.
    struct RoleMismatch {
        Instant at;
        std::string action; ///< in the scenario language
        std::string server;
        Role parentRole = Role::Follower;
        Role branchRole = Role::Follower;
    };

    enum class SkipReason {
        TimeAlreadyPassed,
        TargetsMessage,
        OverwritesBranchSetting,
        Inapplicable,
        StillMember,
        NoLeader
    };
    /// An action, in the user's words.
    struct DescribedAction {
        Instant at;
        std::string words;
    };

    std::size_t repeatedCount = 0;
    std::map<SkipReason, std::vector<DescribedAction>> skipped;
    /// The changes of members that had to wait, with the times at which a leader took them.
    std::vector<DescribedAction> postponedMemberChanges;
    std::vector<DescribedAction>
        lostMemberChanges; ///< The changes of members that will not be committed.
    std::vector<DescribedAction>
        uncommittedMemberChanges; ///< The changes that a leader is still pursuing at the end.
    std::size_t uncommittedExternalWriteCount = 0; ///< commands of external clients
    std::vector<RoleMismatch> roleMismatches;
};

} // namespace flotilla
