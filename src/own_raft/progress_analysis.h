#pragma once

#include "own_raft/evidence.h"
#include "own_raft/stall.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

class RuleJudge;

/// Tells how a recording ends, and what kept its cluster from making progress.
///
/// Testers cut servers off on purpose. So a cluster without progress is only reported if the test has
/// failed, or if its result is unknown and the messages have arrived.
class ProgressAnalysis {
public:
    ProgressAnalysis(Evidence &evidence, const RuleJudge &judge);

    void recordStep(const StepWithServerStates &judged);
    /// The test ends with this step. Reports the trouble, and returns the state of the cluster.
    [[nodiscard]] std::string finish(std::size_t at, std::int64_t micros);
    /// Returns where the cluster of a failed test has stopped, the likeliest first. Call it after finish.
    [[nodiscard]] const std::vector<Stall> &stalls() const { return m_stalls; }

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    struct Election {
        struct VoterState {
            bool wasAskedForVote = false;
            bool hasReplyArrived = false;
            bool isGranted = false;
            std::string refusalReason; ///< "" unless it has refused
            bool isRivalCandidate =
                false; ///< it has become candidate in this term at the same time
            std::size_t handlerStep = kNone;
        };
        std::size_t step = 0;
        std::int64_t term = 0;
        std::array<VoterState, kMaxServers> voters{};
        std::size_t majorityStep = kNone; ///< the reply that has brought a majority of prompt votes
        std::size_t promptVoteCount = 1;
    };
    /// The messages from a leader to one server, in one term.
    struct LeaderRequestsToPeer {
        std::size_t lastCallStep = kNone;
        std::size_t lastHandledStep = kNone;
        std::vector<std::size_t> answeredCallSteps; ///< calls
    };
    struct LeaderActivity {
        std::size_t electedStep = 0;
        std::array<LeaderRequestsToPeer, kMaxServers> trafficByPeer;
        std::map<std::int64_t, std::size_t> appendStepByFirstIndex; ///< steps, by the first index
    };
    /// A follower has started an election although its leader was up and no message was lost.
    struct NeedlessElection {
        std::size_t step = 0;
        std::size_t lastHandledStep = 0;
        bool hadAnsweredSeveralRequests = false; ///< it has had several requests of this leader
    };

    // progress_analysis_elections.cpp
    void trackElections(const StepWithServerStates &judged);
    /// Returns nullptr if there is no such election since the last one that was won.
    [[nodiscard]] Election *findElection(std::int64_t candidate, std::optional<std::int64_t> term);
    [[nodiscard]] std::string voteRefusalWords(const StepWithServerStates &handler) const;
    [[nodiscard]] std::string electionOutcomeWords(const Election &election) const;
    void reportNoLeader(std::size_t at, std::int64_t micros);

    void endCandidacy(std::uint8_t server, std::int64_t term, bool hasWon);
    void reportUncountedVotes();
    void reportSplitVotes();

    // progress_analysis_stalls.cpp
    void findStalls(bool hasWorkingLeader);
    void addNoLeaderStall();
    void addUnstableLeaderStall();
    void addLagStalls(std::uint8_t leader);
    [[nodiscard]] Stall makeStall(Stall::Kind kind, std::uint8_t leader, std::size_t peer,
                                  std::int64_t index) const;
    void addStallWhenNoServerLags(std::uint8_t leader);
    void reportLogTooLarge();
    void reportWrongStartIndex(std::uint8_t leader);
    void reportProgressUnseenByTest(std::uint8_t leader, std::int64_t index);
    [[nodiscard]] std::size_t appendStepOf(std::int64_t index) const;
    [[nodiscard]] bool isOverdue(std::size_t since) const;

    // progress_analysis_timing.cpp
    void recordHeartbeatInterval(const StepWithServerStates &call);
    void recordNeedlessElection(const StepWithServerStates &start);
    void reportTimeoutProblems();
    void reportExcessRpcs();

    // progress_analysis.cpp
    void updateMajorityContact(std::uint8_t leader, std::size_t at);
    void reportStuckEntry(std::uint8_t leader, std::int64_t micros);
    [[nodiscard]] FindingDetail lagReasonDetail(std::uint8_t leader, std::size_t peer,
                                                std::int64_t index, std::size_t since) const;
    [[nodiscard]] std::string serverDownWords(std::size_t server) const;
    [[nodiscard]] std::string noEntryOfOwnTermWords(std::uint8_t leader) const;
    [[nodiscard]] std::optional<std::uint8_t> newestLeader() const;
    [[nodiscard]] std::string finalStateWords(std::int64_t micros, bool hasWorkingLeader) const;

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return m_evidence.step(at); }
    [[nodiscard]] std::string name(std::size_t server) const
    {
        return m_evidence.recording.names[server];
    }

    Evidence &m_evidence;
    const RuleJudge &m_judge;
    const RecordedCluster &m_cluster;
    std::vector<LeaderActivity> m_leaderActivityByServer; ///< by server
    std::size_t m_lastMajorityContactStep =
        0; ///< the last step at which a leader had reached a majority
    std::vector<Election> m_electionsSinceLastWin; ///< since the last one that was won
    std::vector<std::size_t> m_electionWinSteps;   ///< the steps at which terms were won
    /// Elections with a majority that were not won, each with how long its candidate had it.
    std::vector<std::pair<Election, std::int64_t>> m_electionsWithIgnoredMajority;
    std::size_t m_fewestWinningVotes = kMaxServers + 1; ///< that have won an election
    /// The term of each entry, and the section in which a leader has appended it.
    std::map<std::int64_t, std::pair<std::int64_t, std::size_t>> m_newestAppendByIndex;
    std::vector<std::size_t> m_lastApplySteps; ///< the last one, by server
    std::int64_t m_endMicros = 0;
    std::vector<Stall> m_stalls;
    std::size_t m_lastElectionStep = kNone;
    bool m_hasAnyVoteRequest = false; ///< a candidate has asked for a vote
    std::vector<NeedlessElection> m_needlessElections;
    std::vector<std::int64_t> m_heartbeatIntervals; ///< the gaps between equal ones
    std::size_t m_firstHeartbeatStep = 0;
};

} // namespace flotilla
