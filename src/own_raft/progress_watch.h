#pragma once

#include "own_raft/evidence.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace flotilla {

/// Checks the rules of Figure 2 that say what has to happen sooner or later.
///
/// No single step breaks such a rule: a message may be lost, and a program may drop a late reply. So
/// the watch counts the occasions that a server has missed in a row, and reports them if the server
/// has not caught up when its role, its life or the recording ends.
class ProgressWatch {
public:
    explicit ProgressWatch(Evidence &evidence);

    void checkStep(const StepWithServerStates &judged);
    /// The test ends with this step. isStopped: it stops its servers there.
    void finish(std::size_t at, bool isStopped);

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// Occasions in a row at which the same thing did not happen.
    struct MissedProgressStreak {
        std::int64_t stuckValue = 0;    ///< that should have changed
        std::int64_t expectedValue = 0; ///< what it should have become
        int missCount = 0;
        std::size_t firstStep = 0;
        std::size_t lastStep = 0;

        /// An occasion that began at one step and ended at another. Those that overlap count once.
        void add(std::size_t begin, std::size_t end, std::int64_t stuck, std::int64_t wanted = 0);
    };
    /// What a leader has to do with one of its followers.
    struct ReplicationToPeer {
        std::size_t lastCallStep = 0;
        std::int64_t acknowledgedIndex = 0;
        MissedProgressStreak refusedAppendStreak;
        MissedProgressStreak staleLeaderCommitStreak;
        MissedProgressStreak backtrackingStreak;     ///< refusals, each a little further back
        std::size_t lastRefusedCallStep = kNone;     ///< the call
        std::size_t lastLeaderRequestStep = kNone;   ///< the last AppendEntries or InstallSnapshot
        std::size_t nextIndexChangeStep = kNone;     ///< where nextIndex was set last
        MissedProgressStreak unsentEntryStreak;      ///< accepted requests without the next entry
        MissedProgressStreak repeatedSnapshotStreak; ///< answered ones, all with the same snapshot
    };
    struct WatchedServer {
        std::array<ReplicationToPeer, kMaxServers> links;
        MissedProgressStreak uncommittedStreak;
        MissedProgressStreak unappliedStreak;
        MissedProgressStreak ignoredNewerTermStreak;
        std::size_t startStep = 0;
        std::size_t termOrRoleChangeStep = 0; ///< where its term or role has changed last
        std::size_t timerResetStep = 0;       ///< where it last had a reason to set its timer
        std::size_t commitChangeStep = 0;
        std::size_t electionStartStep = 0; ///< where the last one began
        std::size_t lastActiveStep = 0;
        std::size_t latestStep = 0;
        std::int64_t lastAppliedIndex = 0; ///< to the service; a program may do without lastApplied
        std::size_t lastPreVoteStep = 0;
        std::size_t held = kNone;
        std::size_t lastLockHeldStep = 0;                   ///< also if the lock is free again
        std::vector<std::size_t> lateOrUnansweredCallSteps; ///< its own
        std::vector<std::size_t>
            incomingCallStepsWhileSilent; ///< calls to it since it was active last
    };
    /// Replies with a newer term to one kind of request.
    struct NewerTermReplies {
        bool hasAdoptedTerm = false;
        int ignoredReplyScore = 0;
        std::size_t firstStep = kNone;
        std::size_t section = kNone; ///< that has handled one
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
    /// Returns how long a server may do nothing, in microseconds.
    [[nodiscard]] std::int64_t idleLimitMicros() const;

    Evidence &m_evidence;
    std::vector<WatchedServer> m_watchedServers;
    std::map<RequestKind, NewerTermReplies> m_newerTermReplies;
    /// Of sections that have done these things, on any server.
    SourceCodeLocation m_applySourcePlace;
    SourceCodeLocation m_electionStartSourcePlace;
    std::size_t m_lastLeaderCommitStep = kNone;
    int m_overlappingHeartbeatCount =
        0; ///< heartbeats that leaders have sent while an older call was unanswered
    bool m_hasKillSteps = false;
    bool m_hasLeaderRequests = false;          ///< a leader has sent a request to another server
    bool m_isMatchIndexRecorded = false;       ///< matchIndex is recorded
    bool m_isLastAppliedEverAboveZero = false; ///< lastApplied has changed somewhere
    bool m_isCommitIndexEverAboveZero = false; ///< commitIndex has
    bool m_hasRetriedElection = false;         ///< a candidate has started another election
};

} // namespace flotilla
