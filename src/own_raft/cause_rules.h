#pragma once

#include "own_raft/complaint.h"
#include "own_raft/rule_table.h"
#include "own_raft/stall.h"

#include <vector>

namespace flotilla {

/// What a broken rule must have in common with some trouble to be its cause, as bits.
namespace cause_condition {
constexpr unsigned kOverlapsInTime = 1U << 0U;        ///< it lasts into the time of the trouble
constexpr unsigned kBrokenBySymptomServer = 1U << 1U; ///< the trouble's server has broken it
constexpr unsigned kBrokenByPeer = 1U << 2U;          ///< the trouble's peer has
constexpr unsigned kBrokenBetweenServerAndPeer =
    1U << 3U; ///< one of the two has, in a message to the other
constexpr unsigned kSameTerm = 1U << 4U;
constexpr unsigned kSameEntries = 1U << 5U;
constexpr unsigned kAboutVoteRequest = 1U << 6U;    ///< it is about a RequestVote
constexpr unsigned kNotAboutVoteRequest = 1U << 7U; ///< it is about another request
constexpr unsigned kOnlyPossibleCause = 1U << 8U;   ///< even so it is only a possible cause
constexpr unsigned kRefusesUpToDateLog = 1U
                                         << 9U; ///< it refuses a candidate whose log is up to date
constexpr unsigned kBrokenByNamedServer =
    1U << 10U; ///< as kSameServer, and the trouble has to name a server
constexpr unsigned kFindingIsProgramFault = 1U << 11U;
} // namespace cause_condition

/// A rule whose breach can cause some trouble.
struct CauseRule {
    RuleId rule;
    unsigned conditions;
};

/// These return the likeliest cause first.
[[nodiscard]] std::vector<CauseRule> causeRulesOf(TestComplaint::Kind complaint);
[[nodiscard]] std::vector<CauseRule> causeRulesOf(Stall::Kind stall);
/// Returns the rules whose breach makes a server break this one.
[[nodiscard]] std::vector<CauseRule> causeRulesOf(RuleId rule);
/// True for a finding that describes a run and breaks no rule. It is at most a possible cause.
[[nodiscard]] bool isPatternRatherThanViolation(RuleId rule);

} // namespace flotilla
