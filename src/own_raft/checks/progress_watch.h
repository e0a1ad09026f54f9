#pragma once

#include "own_raft/evidence.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace flotilla {

/// Checks the liveness rules of Figure 2, which say what has to happen eventually.
///
/// No single step breaks such a rule, because a message may be lost and a program may drop a late
/// reply. So this class counts the consecutive opportunities that a server has missed. Most counts
/// are judged when the server changes its term or role, when it stops, or when the test ends. A
/// long series is usually reported if the server has not caught up by then.
class ProgressWatch {
public:
    explicit ProgressWatch(Evidence &evidence);

    void checkStep(const StepWithServerStates &judged);
    /// Runs the final checks when the test ends at step `at`. `isStopped` is true if the test stops
    /// its servers at that step.
    void finish(std::size_t at, bool isStopped);

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// A series of consecutive missed opportunities to make the same progress.
    struct MissedProgressStreak {
        std::int64_t stuckValue = 0; ///< The index or term that should have changed.
        /// What `stuckValue` should have reached at the first miss; 0 if unused.
        /// ReplicationToPeer::backtrackingStreak gives both values another meaning.
        std::int64_t expectedValue = 0;
        int missCount = 0;
        std::size_t firstStep = 0;
        std::size_t lastStep = 0;

        /// Counts a missed opportunity that lasted from step `begin` to step `end`. Overlapping
        /// opportunities count once. Starts a new streak if `stuck` differs from `stuckValue`.
        void add(std::size_t begin, std::size_t end, std::int64_t stuck, std::int64_t wanted = 0);
    };
    /// Tracks a server's requests to one peer, mainly a leader's replication to one follower. It is
    /// reset when the server's term or role changes.
    struct ReplicationToPeer {
        std::size_t lastCallStep = 0;
        std::int64_t acknowledgedIndex = 0;
        MissedProgressStreak refusedAppendStreak;
        MissedProgressStreak staleLeaderCommitStreak;
        /// Consecutive refusals with ever lower prevLogIndex. `stuckValue` is the first refused
        /// index, and `expectedValue` the latest.
        MissedProgressStreak backtrackingStreak;
        /// The step of the last AppendEntries call whose refusal counted as prompt.
        std::size_t lastRefusedCallStep = kNone;
        /// The step of the leader's last request to this peer, not counting RequestVote.
        std::size_t lastLeaderRequestStep = kNone;
        std::size_t nextIndexChangeStep = kNone; ///< The step that last set the peer's nextIndex.
        /// Counts the promptly accepted AppendEntries that left out the next entry the peer needs.
        MissedProgressStreak unsentEntryStreak;
        /// Promptly answered InstallSnapshot requests that all carried the same snapshot.
        MissedProgressStreak repeatedSnapshotStreak;
    };
    /// The progress of one server since it last started. Members named `…Step`, and `held`, are
    /// indexes into RaftRecording::steps.
    struct WatchedServer {
        std::array<ReplicationToPeer, kMaxServers> links;
        MissedProgressStreak uncommittedStreak;
        MissedProgressStreak unappliedStreak;
        MissedProgressStreak ignoredNewerTermStreak;
        std::size_t startStep = 0;
        /// The step at which the server's term or role last changed; initially `startStep`.
        std::size_t termOrRoleChangeStep = 0;
        /// The step at which the server is presumed to have last reset its election timer, for
        /// example because it handled a leader's request.
        std::size_t timerResetStep = 0;
        std::size_t commitChangeStep = 0;
        /// The step at which the server started its last election; `startStep` if there is none.
        std::size_t electionStartStep = 0;
        std::size_t lastActiveStep = 0;
        std::size_t latestStep = 0;
        /// The log index that the server's last `Apply` step has applied. It is needed because a
        /// program may have no lastApplied variable.
        std::int64_t lastAppliedIndex = 0;
        std::size_t lastPreVoteStep = 0;
        /// The latest `LockHeld` step while that lock is still held; otherwise kNone.
        std::size_t held = kNone;
        /// The latest `LockHeld` step, even if the lock has been released since.
        std::size_t lastLockHeldStep = 0;
        /// This server's calls in its current term as leader that return late or never, not
        /// counting RequestVote.
        std::vector<std::size_t> lateOrUnansweredCallSteps;
        /// The calls to this server since it last ran a locked section or sent a request.
        std::vector<std::size_t> incomingCallStepsWhileSilent;
    };
    /// Tracks how servers react when a prompt reply has a newer term than their own, for one kind
    /// of request.
    struct NewerTermReplies {
        bool hasAdoptedTerm = false;
        /// The weight of the evidence that such replies are ignored. An ignored reply adds 2 if a
        /// locked section is known to have handled it, and otherwise at most 1.
        int ignoredReplyScore = 0;
        std::size_t firstStep = kNone;
        /// The locked section that handled the ignored reply of step `firstStep`; kNone if no such
        /// section is recorded.
        std::size_t section = kNone;
    };

    // progress_log.cpp
    void handleOutgoingCall(const StepWithServerStates &call);
    void handleReply(const StepWithServerStates &callReturn);
    void handleSuccessReply(const StepWithServerStates &callReturn, const RecordedStep &call);
    void handleRefusalReply(const StepWithServerStates &callReturn, const RecordedStep &call,
                            bool isPrompt);
    void handleSection(const StepWithServerStates &section);
    void checkAtRoleEnd(std::uint8_t server, const RecordedServer &state);
    void checkRepeatedRefusals(std::uint8_t server, std::uint8_t peer);
    void checkSlowBacktracking(std::uint8_t server, std::uint8_t peer, bool isCaughtUp);
    [[nodiscard]] FindingDetail refusalDetail(const RecordedStep &call) const;
    [[nodiscard]] bool isStreakLongEnoughToReport(const MissedProgressStreak &streak) const;
    [[nodiscard]] std::string streakDurationWords(const MissedProgressStreak &streak) const;

    void checkCommitProgress(std::uint8_t server, const RecordedServer &state);

    // progress_sending.cpp
    void trackOutgoingRequest(const StepWithServerStates &call);
    void checkHeartbeatGap(std::uint8_t leader, std::uint8_t peer, bool startsElection);
    [[nodiscard]] std::size_t findBlockingCall(std::uint8_t leader, std::size_t begin) const;
    [[nodiscard]] std::int64_t processPauseMicros(std::size_t begin) const;
    void checkReplicationProgress(std::uint8_t leader, std::uint8_t peer,
                                  const RecordedServer &state);

    // progress_watch.cpp
    void handleNewerTermReply(const StepWithServerStates &callReturn, const RecordedStep &call);
    void reportIgnoredNewerTerm(std::size_t callReturn, std::size_t section, int times);
    void checkAtServerStop(std::uint8_t server, const RecordedServer &state, std::size_t at,
                           bool isKilled);
    void handleApply(std::size_t at, std::int64_t index);
    void checkApplyProgress(std::uint8_t server, const RecordedServer &state, bool isKilled);
    void checkCandidateTimeout(std::uint8_t server, const RecordedServer &state, std::size_t at,
                               bool isKilled);

    void checkFollowerTimeout(std::uint8_t server, const RecordedServer &state, std::size_t at);

    // progress_locks.cpp
    [[nodiscard]] bool checkRpcDeadlock(std::uint8_t server);
    [[nodiscard]] bool checkHeldLock(std::size_t held, bool isReleased);
    [[nodiscard]] bool checkSilentServer(std::uint8_t server, std::size_t at);

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return m_evidence.step(at); }
    [[nodiscard]] std::string name(std::int64_t server) const { return m_evidence.name(server); }
    /// Returns the basic time limit of the checks for stuck or silent servers: four times the
    /// median election timeout, but at least 2 s.
    [[nodiscard]] std::int64_t idleLimitMicros() const;

    Evidence &m_evidence;
    std::vector<WatchedServer> m_watchedServers;
    std::map<RequestKind, NewerTermReplies> m_newerTermReplies;
    /// A place in the program's source that applies entries, and one that starts elections. Each is
    /// empty if the recording does not show it.
    SourceCodeLocation m_applySourcePlace;
    SourceCodeLocation m_electionStartSourcePlace;
    std::size_t m_lastLeaderCommitStep = kNone;
    /// Counts requests without entries, such as heartbeats, that leaders have sent while a slow
    /// call was still open. They show that the program does not wait for replies between rounds.
    /// Counting stops at kManyOverlappingHeartbeats.
    int m_overlappingHeartbeatCount = 0;
    bool m_hasKillSteps = false;
    /// True if any request other than RequestVote is ever sent to another server.
    bool m_hasLeaderRequests = false;
    bool m_isMatchIndexRecorded = false; ///< True if matchIndex is recorded.
    bool m_isLastAppliedEverAboveZero =
        false; ///< True if any locked section sets lastApplied above 0.
    bool m_isCommitIndexEverAboveZero =
        false; ///< True if any server's commitIndex is ever above 0.
    /// True once the program has shown that it retries elections: a candidate has voted for itself,
    /// waited for more than 1 ms, and started a new election.
    bool m_hasRetriedElection = false;
};

} // namespace flotilla
