#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <optional>

namespace flotilla {

struct StoryFact;

/// The servers whose answers have made a decision, as a run's story has them.
struct Majority {
    NodeSet servers;
    Configuration members;    ///< by which they were counted; without learners
    NodeId leader;            ///< that has counted them
    Term term;                ///< of that leader
    std::uint64_t moment = 0; ///< of the decision
};

/// Returns nothing unless the fact is an election or a commit whose majority is known.
[[nodiscard]] std::optional<Majority> majorityOfDecision(const StoryFact &decision);
/// Returns the votes with which a server has won a term, up to a moment. It is empty if the history
/// lacks them, as for a leader that a scenario has preset.
[[nodiscard]] std::optional<Majority>
electionMajorityOf(const Timeline &timeline, std::uint64_t moment, NodeId leader, Term term);
/// Returns those of an election's majority that the story shows to have given their vote. A leader
/// may have counted others, such as for a reply of an older term.
[[nodiscard]] NodeSet verifiedVotersOf(const Timeline &timeline, const Majority &votes);
/// Returns the servers that have voted for more than one of a term's leaders, and were counted.
[[nodiscard]] NodeSet doubleVotersOf(const Timeline &timeline, std::uint64_t moment, Term term);
/// Returns the copies with which a leader has first committed an index, up to a moment.
[[nodiscard]] std::optional<Majority> commitMajorityOf(const Timeline &timeline,
                                                       std::uint64_t moment, Index at);
/// Returns a leader and those that have confirmed to it that they have an index.
[[nodiscard]] NodeSet confirmedHoldersOf(const ServerView &leader, Index at);

} // namespace flotilla
