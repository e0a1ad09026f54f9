#pragma once

#include "model/run_place.h"
#include "model/setup.h"
#include "model/timeline.h"

#include <cstdint>
#include <vector>

namespace flotilla::practice {

/// The server whose decisions the student makes: S2.
inline constexpr NodeId kStudentServer{1};

/// One decision in the role-play "You are S2": a message that S2 receives, and what S2 has to
/// decide about it.
struct RolePlayDecision {
    /// What S2 has to decide. Each enumerator's comment says how the answer is encoded.
    enum class DecisionKind {
        Vote,               ///< 1 grants the vote, and 0 refuses it.
        Reply,              ///< 1 accepts an AppendEntries, and 0 rejects it.
        FirstIndexToDelete, ///< The first log index to delete; 0 deletes nothing.
        FollowerCommit,     ///< The new commitIndex of S2 as a follower.
        LeaderCommit        ///< The new commitIndex of S2 as the leader.
    };

    DecisionKind kind = DecisionKind::Vote;
    /// The right answer, which is what the Raft core did. See DecisionKind for the encoding.
    std::uint32_t answer = 0;
    unsigned trap = 0; ///< The pitfall that the decision tests; see Question::pitfallId.
    Verdict verdict = Verdict::Plain;
    MessagePtr message;
    std::uint32_t messageId = 0;
    ServerView before; ///< The state of S2 before it handles the message.
    ServerView after;
    RunPlace place;           ///< The point in the run just before S2 handles the message.
    std::uint64_t moment = 0; ///< The timeline moment just before S2 handles the message.
};

/// The run behind the role-play "You are S2": five servers with random faults, and the decisions of
/// S2 that the student is asked to make.
struct RolePlayRun {
    RunSetup setup;
    Recording actions;
    Timeline timeline;
    std::vector<RolePlayDecision> decisions; ///< In chronological order.
};

/// Returns the highest log index that a majority stores, according to the leader's own log and its
/// matchIndex. Assumes that all servers are voters, and that no membership change is in progress.
[[nodiscard]] Index highestIndexOnMajority(const Status &leader);

/// Simulates several runs derived from `seed`, and returns the run with the most varied decisions,
/// of which at most ten are kept.
[[nodiscard]] RolePlayRun makeRolePlayRun(std::uint64_t seed);

} // namespace flotilla::practice
