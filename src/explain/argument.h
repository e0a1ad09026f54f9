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
        /// The term whose colour is used if the group is tinted; 0 for a neutral colour.
        Term term;
        std::string label;
        /// True to mark the group as standing for a decision that has not been made. Examples are
        /// the voters of a future election, and the holders of an uncommitted entry.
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
    /// A log entry to frame in the drawing. If `server` is NodeId{}, the frame goes into the row
    /// that shows the ledger (leader_logs.db), or the committed entries if there is no ledger. An
    /// index beyond the end of the log stands for an empty cell.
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
    Index entry = {}; ///< The entry whose majorities or copies the groups are; otherwise 0.

    [[nodiscard]] bool isEmpty() const { return *this == Argument{}; }
    bool operator==(const Argument &) const = default;
};

/// Returns the default annotations of a cluster state. Notes show the votes of a current election.
/// During joint consensus, two groups show the old and the new voters. Otherwise one group may show
/// the majority of a recent election or commit. That group is left out if `timeline` is null.
[[nodiscard]] Argument argumentOfState(const ClusterView &view, const Timeline *timeline,
                                       std::span<const RaftOptions> options = {});
/// Returns annotations that show the majority that elected `leader`. They are empty if that server
/// is not a leader at `moment`, or if the recent history does not show who elected it.
[[nodiscard]] Argument argumentOfLeader(const Timeline &timeline, std::uint64_t moment,
                                        NodeId leader);
/// Returns annotations that show which servers hold the entry at index `at` of the log of `server`.
/// They are empty if that log lacks the entry or has compacted it. For a committed entry, they show
/// the majority that committed it, if known. Pass NodeId{} as `server` to ask about the committed
/// entry at `at`, regardless of any server's log.
[[nodiscard]] Argument argumentOfEntry(const Timeline &timeline, std::uint64_t moment,
                                       NodeId server, Index at);
/// Returns annotations that show why the committed entry at index `at` is safe: the majority that
/// committed it, the majority of a later election (real or hypothetical), and the servers in both.
/// Label, frames and sentence name the entry whose copies the leader counted. That may be a later
/// one, and always is for an entry of an older term (§5.4.2).
///
/// They are empty unless this reasoning applies. It requires that:
/// - the entry is known to have been committed by a real majority;
/// - the voters are those of the commit, without joint consensus;
/// - all Raft rules are on, and were at the commit, and no server saves only to its cache;
/// - the timeline has no violation up to `moment`.
[[nodiscard]] Argument argumentOfSafety(const Timeline &timeline, std::uint64_t moment, Index at);
/// Returns the annotations for `look entry.N`: argumentOfSafety() if that applies, and otherwise
/// argumentOfEntry(). Of an entry that is not committed, they show the leader's. Without a leader,
/// they show that of the most up-to-date log.
[[nodiscard]] Argument argumentOfLookAt(const Timeline &timeline, std::uint64_t moment, Index at);
/// Returns annotations that highlight the votes, majorities, entries or endpoints involved in
/// `violation`. The result is empty if `timeline` is empty or begins after the violation.
[[nodiscard]] Argument argumentOfViolation(const Timeline &timeline, const Violation &violation);

} // namespace flotilla
