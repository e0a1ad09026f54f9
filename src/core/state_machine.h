#pragma once

#include "core/entry.h"
#include "core/key_value.h"

#include <algorithm>
#include <map>
#include <string>

namespace flotilla {

/// Compares strings in the same order as std::string does, but avoids the cost of calling memcmp
/// for names of a few bytes.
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

/// The state that results from a server's applied entries: the key-value store, and for each client
/// session its latest command's serial number and answer (§8).
struct StateMachine {
    struct Session {
        std::uint64_t op = 0;
        std::string answer;
    };
    std::map<std::string, Session, NameOrder> sessions;
    KeyValueStore values;

    /// Applies `entry`, whose log index is `at`, and returns the answer for the client. The answer
    /// is the result of a key-value call, or the index as text for any other client command. It is
    /// "" if no client sent the entry.
    std::string apply(Index at, const Entry &entry);
};

} // namespace flotilla
