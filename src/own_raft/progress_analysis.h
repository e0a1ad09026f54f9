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

/// Finds out what kept a recorded cluster from making progress, and describes its final state.
///
/// Tests disconnect servers on purpose. So a missing leader or a stuck entry is reported only if
/// the test has failed, or if its result is unknown and the recording points to a cause other than
/// the network.
class ProgressAnalysis {
public:
    ProgressAnalysis(Evidence &evidence, const RuleJudge &judge);

    void recordStep(const StepWithServerStates &judged);
    /// Ends the analysis at the test's last step `at` and at the time `micros`. Reports the
    /// findings, and returns a description of the cluster's final state.
    [[nodiscard]] std::string finish(std::size_t at, std::int64_t micros);
    /// Returns the ways in which the cluster of a failed test is stuck, with the likeliest reason
    /// for the failure first. Call finish() before this function.
    [[nodiscard]] const std::vector<Stall> &stalls() const { return m_stalls; }

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    struct Election {
        /// What has become of the candidate's RequestVote to one server.
        struct VoterState {
            bool wasAskedForVote = false;
            bool hasReplyArrived = false;
            bool isGranted = false;
            /// Why the voter refused its vote; "" if no refusal by its handler is recorded.
            std::string refusalReason;
            /// True if the voter had started its own election in this term at about the same time
            /// as the candidate. Set when the voter handles the request.
            bool isRivalCandidate = false;
            std::size_t handlerStep = kNone; ///< The step at which the voter handled the request.
        };
        std::size_t step = 0; ///< The step at which the election started.
        std::int64_t term = 0;
        std::array<VoterState, kMaxServers> voters{};
        /// The step of the reply that raised `promptVoteCount` to a majority; kNone until then.
        std::size_t majorityStep = kNone;
        /// The number of votes that arrived without much delay, including the candidate's own.
        std::size_t promptVoteCount = 1;
    };
    /// The AppendEntries and InstallSnapshot requests from a leader to one server, in one term.
    struct LeaderRequestsToPeer {
        std::size_t lastCallStep = kNone;
        std::size_t lastHandledStep = kNone;
        /// The steps of the calls that got a reply, not counting replies with a newer term.
        std::vector<std::size_t> answeredCallSteps;
    };
    struct LeaderActivity {
        std::size_t electedStep = 0;
        std::array<LeaderRequestsToPeer, kMaxServers> trafficByPeer;
        /// Maps the first index of each append to the step at which the leader appended it. The key
        /// 0 stands for the entries from before the election, and maps to `electedStep`.
        std::map<std::int64_t, std::size_t> appendStepByFirstIndex;
    };
    /// An election that a follower started without need. Its leader was up, and the follower had
    /// received the leader's most recent request.
    struct NeedlessElection {
        std::size_t step = 0;
        std::size_t lastHandledStep = 0;
        /// True if the follower had answered several requests of this leader.
        bool hadAnsweredSeveralRequests = false;
    };

    // progress_analysis_elections.cpp
    void trackElections(const StepWithServerStates &judged);
    /// Returns the election of `candidate` in `term`, or nullptr if it is not in
    /// m_electionsSinceLastWin.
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
    /// Adds the stall for a cluster in which no reachable server is known to lag. Its kind is
    /// CommandMissing if the leader seems to lack the command that the test waits for, and
    /// otherwise AllApplied.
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
    /// For each server, what it did in its latest term as leader.
    std::vector<LeaderActivity> m_leaderActivityByServer;
    /// The last step at which a leader is taken to have been in contact with a majority; 0 if there
    /// is none. Winning an election counts as such a contact.
    std::size_t m_lastMajorityContactStep = 0;
    std::vector<Election> m_electionsSinceLastWin;
    std::vector<std::size_t> m_electionWinSteps;
    /// The elections that were never won, although the candidate promptly got a majority of the
    /// votes and then stayed candidate for longer than kPromptVoteMicros. Each is paired with the
    /// running time for which the candidate had the majority, in microseconds.
    std::vector<std::pair<Election, std::int64_t>> m_electionsWithIgnoredMajority;
    std::size_t m_fewestWinningVotes = kMaxServers + 1;
    /// For each log index, the highest term in which a leader has appended an entry there, and the
    /// step of that append.
    std::map<std::int64_t, std::pair<std::int64_t, std::size_t>> m_newestAppendByIndex;
    /// For each server, the step at which it last applied an entry or a snapshot; kNone if it has
    /// applied nothing since it last started.
    std::vector<std::size_t> m_lastApplySteps;
    std::int64_t m_endMicros = 0;
    std::vector<Stall> m_stalls;
    std::size_t m_lastElectionStep = kNone;
    /// True once a RequestVote has been matched to an election.
    bool m_hasAnyVoteRequest = false;
    std::vector<NeedlessElection> m_needlessElections;
    std::vector<std::int64_t> m_heartbeatIntervals; ///< Microseconds between equal heartbeats.
    std::size_t m_firstHeartbeatStep = 0;
};

} // namespace flotilla
