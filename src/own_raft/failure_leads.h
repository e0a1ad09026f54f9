#pragma once

#include "own_raft/complaint.h"
#include "own_raft/rule_table.h"
#include "own_raft/stall.h"

#include <vector>

namespace flotilla {

/// What a broken rule must have in common with some trouble to be its cause, as bits.
namespace tie {
constexpr unsigned kDuring = 1U << 0U;   ///< it lasts into the time of the trouble
constexpr unsigned kAtServer = 1U << 1U; ///< the trouble's server has broken it
constexpr unsigned kPeer = 1U << 2U;     ///< the trouble's peer has
constexpr unsigned kPair = 1U << 3U;     ///< one of the two has, in a message to the other
constexpr unsigned kTerm = 1U << 4U;
constexpr unsigned kEntries = 1U << 5U;
constexpr unsigned kVotes = 1U << 6U;   ///< it is about a RequestVote
constexpr unsigned kAppends = 1U << 7U; ///< it is about another request
constexpr unsigned kWeak = 1U << 8U;    ///< even so it is only a possible cause
constexpr unsigned kDueVote = 1U << 9U; ///< it refuses a candidate whose log is up to date
constexpr unsigned kNamed = 1U << 10U;  ///< as kAtServer, and the trouble has to name a server
constexpr unsigned kNoHint = 1U << 11U;
} // namespace tie

/// A rule whose breach can cause some trouble.
struct Lead {
    RuleId rule;
    unsigned ties;
};

/// These return the likeliest cause first.
[[nodiscard]] std::vector<Lead> leadsOf(TestComplaint::Kind complaint);
[[nodiscard]] std::vector<Lead> leadsOf(Stall::Kind stall);
/// Returns the rules whose breach makes a server break this one.
[[nodiscard]] std::vector<Lead> leadsOf(RuleId rule);
/// True for a finding that describes a run and breaks no rule. It is at most a possible cause.
[[nodiscard]] bool isPattern(RuleId rule);

} // namespace flotilla
