#pragma once

#include "model/timeline.h"
#include "model/violation.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace flotilla {

/// What the stage draws besides the state: the sets of servers that decide, and what they share.
/// Its texts are in the user's language.
struct Argument {
    struct Group {
        NodeSet servers;
        Term term; ///< its colour; 0 for none
        std::string label;
        bool isHypothetical = false; ///< it may come about, and has not

        bool operator==(const Group &) const = default;
    };
    /// A few words at a server, such as "voted S3".
    struct Note {
        NodeId server;
        std::string text;
        bool isStressed = false;

        bool operator==(const Note &) const = default;
    };
    /// An index in a server's log. NodeId{} is the row of leader_logs.db.
    struct Cell {
        NodeId server;
        Index index;

        bool operator==(const Cell &) const = default;
    };

    std::vector<Group> groups = {};
    std::vector<Note> notes = {};
    std::vector<Cell> cells = {};
    NodeSet stressed = {};         ///< servers and clients on which it turns
    bool isBroken = false;         ///< what is stressed contradicts each other
    bool isShownByDefault = false; ///< nobody has asked for it
    std::string sentence = {};     ///< says what two groups show; may be empty

    [[nodiscard]] bool isEmpty() const { return *this == Argument{}; }
    bool operator==(const Argument &) const = default;
};

/// Returns the votes and the majority that matter in a state: of a running election, of joint
/// consensus, or of an election or commit that has just happened. timeline: may be null; only it
/// knows the last two.
[[nodiscard]] Argument argumentOfState(const ClusterView &view, const Timeline *timeline,
                                       std::span<const RaftOptions> options = {});
/// Returns the majority that has elected a server, if it leads at that moment.
[[nodiscard]] Argument argumentOfLeader(const Timeline &timeline, std::uint64_t moment,
                                        NodeId leader);
/// Returns the servers that have an entry of a server's log; of a committed one, its majority.
[[nodiscard]] Argument argumentOfEntry(const Timeline &timeline, std::uint64_t moment,
                                       NodeId server, Index at);
/// Returns why a committed entry is safe: its majority, that of a later election, and the servers
/// in both. It is empty if a rule is off, a disk is unsafe or the members have changed.
[[nodiscard]] Argument argumentOfSafety(const Timeline &timeline, std::uint64_t moment, Index at);
/// Returns the things that contradict each other, as far as the history has them.
[[nodiscard]] Argument argumentOfViolation(const Timeline &timeline, const Violation &violation);

} // namespace flotilla
