#pragma once

#include "core/entry.h"
#include "core/key_value.h"

#include <algorithm>
#include <map>
#include <string>

namespace flotilla {

/// The order of std::string, without a call of memcmp for names of a few bytes.
struct NameOrder {
    bool operator()(const std::string &a, const std::string &b) const
    {
        const std::size_t common = std::min(a.size(), b.size());
        for (std::size_t i = 0; i < common; ++i)
            if (a[i] != b[i])
                return std::char_traits<char>::lt(a[i], b[i]);
        return a.size() < b.size();
    }
};

/// What a server's applied entries have led to: the values, and of each session its last command with
/// the answer (§8).
struct StateMachine {
    struct Session {
        std::uint64_t op = 0;
        std::string answer;
    };
    std::map<std::string, Session, NameOrder> sessions;
    KeyValueStore values;

    /// Applies the entry at an index. The answer: of a call what it gave, of any other command where it was
    /// committed, of what no client sent "".
    std::string apply(Index at, const Entry &entry);
};

} // namespace flotilla
