#pragma once

#include "core/entry.h"
#include "core/key_value.h"

#include <map>
#include <string>

namespace flotilla {

/// What a server's applied entries have led to: the values, and of each session its last command with
/// the answer (§8).
struct StateMachine {
    struct Session {
        std::uint64_t op = 0;
        std::string answer;
    };
    std::map<std::string, Session> sessions;
    KeyValueStore values;

    /// Applies the entry at an index. The answer: of a call what it gave, of any other command where it was
    /// committed, of what no client sent "".
    std::string apply(Index at, const Entry &entry);
};

} // namespace flotilla
