#pragma once

#include "model/timeline.h"
#include "model/violation.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace flotilla {

/// Annotations that are drawn over the cluster to explain a decision or a violation: groups of
/// servers, notes beside servers, and framed log entries. All texts are in the user's language.
struct Argument {
    /// A set of servers that is drawn as one labelled group, usually a majority.
    struct Group {
        NodeSet servers;
        /// The term that gives the group its colour; 0 for a neutral colour.
        Term term;
        std::string label;
        /// True if the group has not decided anything yet, such as the voters of a future election
        /// or the holders of an uncommitted entry.
        bool isHypothetical = false;

        bool operator==(const Group &) const = default;
    };
    /// A short text that is drawn beside a server, such as "voted S3".
    struct Note {
        NodeId server;
        std::string text;
        bool isStressed = false;

        bool operator==(const Note &) const = default;
    };
    /// A log entry to frame. If `server` is NodeId{}, the entry is in the row of leader_logs.db.
    struct Cell {
        NodeId server;
        Index index;

        bool operator==(const Cell &) const = default;
    };

    std::vector<Group> groups = {};
    std::vector<Note> notes = {};
    std::vector<Cell> cells = {};
    /// The servers and clients to highlight, because the explanation depends on them.
    NodeSet stressed = {};
    /// True if the annotations show a violation. The highlights then use the alarm colour.
    bool isBroken = false;
    /// True for the default annotations of argumentOfState(), which are shown without being asked
    /// for.
    bool isShownByDefault = false;
    /// A sentence that says what follows from two groups; may be empty.
    std::string sentence = {};

    [[nodiscard]] bool isEmpty() const { return *this == Argument{}; }
    bool operator==(const Argument &) const = default;
};

/// Returns the default annotations of a cluster state: the votes of a current election, and either
/// the two voter sets of joint consensus or the majority of a recent election or commit. `timeline`
/// may be null; recent elections and commits are then left out.
[[nodiscard]] Argument argumentOfState(const ClusterView &view, const Timeline *timeline,
                                       std::span<const RaftOptions> options = {});
/// Returns annotations that show the majority that elected `leader`. They are empty if that server
/// is not a leader at `moment`, or if the timeline lacks its election.
[[nodiscard]] Argument argumentOfLeader(const Timeline &timeline, std::uint64_t moment,
                                        NodeId leader);
/// Returns annotations that show which servers hold the entry at index `at` of the log of `server`.
/// For a committed entry, they show the majority that committed it.
[[nodiscard]] Argument argumentOfEntry(const Timeline &timeline, std::uint64_t moment,
                                       NodeId server, Index at);
/// Returns annotations that show why the committed entry at index `at` is safe: the majority that
/// stored it, the majority of a later election (real or hypothetical), and the servers in both.
/// They are empty if the commit is unknown, a rule is off, a server saves only to its cache, the
/// members have changed, or a violation has occurred.
[[nodiscard]] Argument argumentOfSafety(const Timeline &timeline, std::uint64_t moment, Index at);
/// Returns annotations that show the votes, majorities or entries that contradict each other in
/// `violation`, as far as `timeline` still has them.
[[nodiscard]] Argument argumentOfViolation(const Timeline &timeline, const Violation &violation);

} // namespace flotilla
