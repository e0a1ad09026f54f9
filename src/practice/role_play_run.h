#pragma once

#include "model/run_place.h"
#include "model/setup.h"
#include "model/timeline.h"

#include <cstdint>
#include <vector>

namespace flotilla::practice {

/// The server whose decisions the student makes: S2.
inline constexpr NodeId kStudentServer{1};

/// A message that S2 handles in a run, and one thing to decide about it.
struct RolePlayDecision {
    enum class DecisionKind {
        Vote,               ///< 1 grants, 0 refuses
        Reply,              ///< to an AppendEntries: 1 accepts, 0 rejects
        FirstIndexToDelete, ///< the first index that is deleted; 0: none
        FollowerCommit,     ///< a follower's new commitIndex
        LeaderCommit        ///< a leader's new commitIndex
    };

    DecisionKind kind = DecisionKind::Vote;
    std::uint32_t answer = 0; ///< what the core did, as in Duty
    unsigned trap = 0;        ///< as in Question
    Verdict verdict = Verdict::Plain;
    MessagePtr message;
    std::uint32_t messageId = 0;
    ServerView before; ///< S2
    ServerView after;
    RunPlace place;           ///< right before the message is handled
    std::uint64_t moment = 0; ///< the same in the timeline
};

/// "You are S2": a run of five servers with faults, and the decisions of S2 that are worth asking.
struct RolePlayRun {
    RunSetup setup;
    Recording actions;
    Timeline timeline;
    std::vector<RolePlayDecision> decisions; ///< in the order of the run
};

/// Returns the highest index that is on a majority, as far as this leader knows.
[[nodiscard]] Index highestIndexOnMajority(const Status &leader);

/// Returns the run of a seed.
[[nodiscard]] RolePlayRun makeRolePlayRun(std::uint64_t seed);

} // namespace flotilla::practice
