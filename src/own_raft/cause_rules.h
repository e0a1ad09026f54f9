#pragma once

#include "own_raft/recording/complaint.h"
#include "own_raft/rule_table.h"
#include "own_raft/stall.h"

#include <vector>

namespace flotilla {

/// The conditions that a broken rule must meet to count as the cause of a symptom, as bit flags.
/// A symptom is a test's complaint, a stall, or another broken rule.
namespace cause_condition {
/// The rule is still being broken when the symptom begins, or is broken while the symptom lasts.
constexpr unsigned kOverlapsInTime = 1U << 0U;
/// The symptom's server broke the rule. Any server will do if the symptom names no server.
constexpr unsigned kBrokenBySymptomServer = 1U << 1U;
/// The rule was broken by the symptom's peer, such as the lagging follower in a stall.
constexpr unsigned kBrokenByPeer = 1U << 2U;
/// The symptom's server or its peer broke the rule, in an exchange between these two.
constexpr unsigned kBrokenBetweenServerAndPeer = 1U << 3U;
constexpr unsigned kSameTerm = 1U << 4U;
constexpr unsigned kSameEntries = 1U << 5U;
/// The rule was broken while sending or handling a RequestVote or its reply.
constexpr unsigned kAboutVoteRequest = 1U << 6U;
/// The rule was broken at a step that neither sends nor handles a RequestVote or its reply.
constexpr unsigned kNotAboutVoteRequest = 1U << 7U;
/// Even if it meets all other conditions, the broken rule is just a possible cause.
constexpr unsigned kOnlyPossibleCause = 1U << 8U;
/// The rule was broken while refusing a vote to a candidate whose log is up to date.
constexpr unsigned kRefusesUpToDateLog = 1U << 9U;
/// The symptom names a server, and that server broke the rule.
constexpr unsigned kBrokenByNamedServer = 1U << 10U;
constexpr unsigned kFindingIsProgramFault = 1U << 11U;
} // namespace cause_condition

/// A rule that can cause a given symptom when it is broken, with the conditions for that.
struct CauseRule {
    RuleId rule;
    unsigned conditions;
};

/// Returns the rules whose violation can directly cause `complaint`, in the order in which to try
/// them. The list may be empty: NoLeader, for example, is explained through a Stall instead.
[[nodiscard]] std::vector<CauseRule> causeRulesOf(TestComplaint::Kind complaint);
/// Returns the rules whose violation can cause `stall`, in the order in which to try them.
[[nodiscard]] std::vector<CauseRule> causeRulesOf(Stall::Kind stall);
/// Returns rules whose violation can lead to `rule` being broken too. The list may be empty.
[[nodiscard]] std::vector<CauseRule> causeRulesOf(RuleId rule);
/// True if findings about `rule` describe a pattern in the run, such as split votes, and not a
/// violation of Raft. A pattern is at most a possible cause of a failure.
[[nodiscard]] bool isPatternRatherThanViolation(RuleId rule);

} // namespace flotilla
