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
    struct OtherRole {
        Instant at;
        std::string action; ///< in the scenario language
        std::string server;
        Role there = Role::Follower;
        Role here = Role::Follower;
    };

    enum class Reason { Past, OnMessage, Overwriting, Inapplicable, StillMember, NoLeader };
    /// An action, in the user's words.
    struct Named {
        Instant at;
        std::string words;
    };

    std::size_t repeated = 0;
    std::map<Reason, std::vector<Named>> skipped;
    /// The changes of members that had to wait, with the times at which a leader took them.
    std::vector<Named> postponed;
    std::vector<Named> lostChanges; ///< The changes of members that will not be committed.
    std::vector<Named> openChanges; ///< The changes that a leader is still pursuing at the end.
    std::size_t uncommitted = 0;    ///< commands of external clients
    std::vector<OtherRole> otherRoles;
};

} // namespace flotilla
