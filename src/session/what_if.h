#pragma once

#include "core/types.h"
#include "model/view.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace flotilla {

/// Counts the work that one branch has and another branch lacks.
struct LeftBehind {
    /// Committed commands. A client's retry of a counted command does not count again.
    std::size_t messages = 0;
    std::size_t rows = 0; ///< Ledger rows: commands, no-ops and membership changes.
    std::size_t actions = 0;

    [[nodiscard]] bool isEmpty() const { return messages == 0 && actions == 0; }
    bool operator==(const LeftBehind &) const = default;
};

/// The result of repeating, in one branch, the later actions of its parent branch.
struct RepeatReport {
    /// A repeated action that names a server whose role differs between the two branches.
    struct RoleMismatch {
        Instant at;
        std::string action; ///< The action, in the scenario language.
        std::string server;
        Role parentRole = Role::Follower;
        Role branchRole = Role::Follower;
    };

    /// Why an action of the parent branch was not repeated.
    enum class SkipReason {
        TimeAlreadyPassed,
        TargetsMessage,
        OverwritesBranchSetting,
        Inapplicable,
        StillMember,
        NoLeader
    };
    /// An action with its time and a description for the user.
    struct DescribedAction {
        Instant at;
        std::string words;
    };

    std::size_t repeatedCount = 0;
    std::vector<DescribedAction> repeatedSettings; ///< The repeated actions that are settings.
    std::map<SkipReason, std::vector<DescribedAction>> skipped;
    /// The repeated membership changes that had to wait, with the times at which a leader accepted
    /// them.
    std::vector<DescribedAction> postponedMemberChanges;
    /// The membership changes that a leader had accepted, and that turned out to be lost.
    std::vector<DescribedAction> lostMemberChanges;
    /// The membership changes that a leader has accepted, and whose outcome is still open at the
    /// end.
    std::vector<DescribedAction> uncommittedMemberChanges;
    /// The number of writes of external clients that the Repeat has tried to send, and that are not
    /// in the ledger at the end.
    std::size_t uncommittedExternalWriteCount = 0;
    std::vector<RoleMismatch> roleMismatches;
};

} // namespace flotilla
