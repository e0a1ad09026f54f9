#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <optional>

namespace flotilla {

struct StoryFact;

/// The voters that a leader counted for an election or a commit, as recorded in the run's story. A
/// faulty leader may have counted fewer than a real majority.
struct Majority {
    NodeSet servers;
    /// The configuration against which the servers were counted, without learners.
    Configuration members;
    NodeId leader;            ///< The leader that counted the replies.
    Term term;                ///< The term of `leader`.
    std::uint64_t moment = 0; ///< The moment of the election or commit.
    /// For a commit, the entry whose copies were counted. It commits all earlier entries too, whose
    /// own copies decide nothing if they are of an older term (§5.4.2). 0 for an election.
    Index countedEntry = {};
};

/// Returns the majority behind `decision`. Returns nothing if the fact is neither an election nor a
/// commit, or if its majority is unknown.
[[nodiscard]] std::optional<Majority> majorityOfDecision(const StoryFact &decision);
/// Returns the majority that elected `leader` in `term`, at or before `moment`. Returns nothing if
/// that majority is unknown, or if the recent history lacks that election, as for a leader that a
/// scenario has preset.
[[nodiscard]] std::optional<Majority>
electionMajorityOf(const Timeline &timeline, std::uint64_t moment, NodeId leader, Term term);
/// Returns the servers of `votes` whose vote for its leader is found in the recent story. The
/// leader's own vote needs no such proof. A faulty leader may have counted other servers too, for
/// example because of a reply from an older term.
[[nodiscard]] NodeSet verifiedVotersOf(const Timeline &timeline, const Majority &votes);
/// Returns the servers whose votes helped to elect two or more leaders of `term`. Only recent
/// elections at or before `moment` are considered, and only the votes that verifiedVotersOf()
/// confirms.
[[nodiscard]] NodeSet doubleVotersOf(const Timeline &timeline, std::uint64_t moment, Term term);
/// Returns the majority with which index `at` was first committed. Returns nothing if that commit
/// or its majority is unknown, or if the commit comes after `moment`.
[[nodiscard]] std::optional<Majority> commitMajorityOf(const Timeline &timeline,
                                                       std::uint64_t moment, Index at);
/// Returns `leader` and the peers whose matchIndex on that leader is at least `at`.
[[nodiscard]] NodeSet confirmedHoldersOf(const ServerView &leader, Index at);

} // namespace flotilla
