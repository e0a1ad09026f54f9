#pragma once

#include "core/types.h"
#include "model/view.h"

#include <cstddef>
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

    std::size_t repeated = 0;
    // The skipped actions, by reason:
    std::size_t past = 0;
    std::size_t onMessages = 0;
    std::size_t overwriting = 0;
    std::size_t inapplicable = 0;
    std::vector<OtherRole> otherRoles;
};

} // namespace flotilla
