#pragma once

#include "own_raft/evidence.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// Checks the rules that a single step, such as a locked section, can break. Most of them are from
/// Figure 2.
class RuleJudge {
public:
    /// A vote that a server has given.
    struct Vote {
        std::int64_t candidate = 0;
        std::size_t step = 0;
    };

    explicit RuleJudge(Evidence &evidence);

    void checkStep(const StepWithServerStates &judged);
    /// Returns the latest vote that `server` is known to have given in `term`, unless a restart has
    /// lost it. The recorded votedFor is not enough, because it may be left over from an earlier
    /// term.
    [[nodiscard]] std::optional<Vote> voteOf(std::size_t server, std::int64_t term) const;

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// The data that the rules need about a server, in addition to its recorded state. Except for
    /// `votes`, the fields cover only the time since the server's latest start.
    struct TrackedServer {
        /// The recorded states that the server may restart with, oldest first. The list begins with
        /// the state at the server's start, and grows as its term, vote or log changes. Once
        /// another server is known to have observed a state, the older states are dropped. A
        /// votedFor that may be left over from an earlier term is stored as -1.
        std::vector<PastState> restorableStates;
        std::map<std::int64_t, Vote> votes; ///< The server's votes, keyed by term.
        /// The step at which the server entered its current term, or started up in that term.
        std::size_t termStartStep = 0;
        /// The latest step that seems to have set votedFor; initially the server's `Start` step.
        std::size_t voteChangeStep = 0;
        std::int64_t highestReplyTerm = 0; ///< The highest term in any reply to this server.
        /// The term of the last AppendEntries or InstallSnapshot that was not stale; -1 before the
        /// first such request.
        std::int64_t lastLeaderRequestTerm = -1;
        std::size_t leaderRequestStep = 0;
        /// Up to this index, the server's log is assumed to match the log of the leader of
        /// `lastLeaderRequestTerm`.
        std::int64_t indexKnownToMatchLeader = 0;
        /// The last step that was found to omit a required reset of the election timer, or kNone.
        /// It is cleared when the server resets the timer or begins an election.
        std::size_t missedTimerResetStep = kNone;
        std::int64_t timerResetMicros = 0;
        /// True if the server has just started in term 0, in a program that starts recording before
        /// it reads its disk. Its next locked section then shows the restored state, and is not
        /// checked as a state change.
        bool nextSectionShowsRestoredState = false;
        /// The index of the last entry or snapshot that was applied; 0 if there is none. A snapshot
        /// that is only offered to the state machine does not count.
        std::int64_t lastAppliedIndex = 0;
        std::size_t lastApplyStep = kNone;
        /// The last included index of the snapshot that the server has most recently offered to its
        /// state machine. Set only in programs whose state machine may refuse a snapshot.
        std::int64_t offeredSnapshotIndex = 0;
        /// The last included indexes of all snapshots that the server has had since it started.
        std::set<std::int64_t> snapshotIndexes;
    };
    /// The votes and the acknowledged log indexes that a server may have received for its requests
    /// of one term.
    struct ReplyTally {
        std::set<std::int64_t> voters;
        std::array<std::int64_t, kMaxServers> acknowledged{};
    };

    // rules_state.cpp
    void handleStart(const StepWithServerStates &start);
    void checkRestoredState(const StepWithServerStates &start);
    void checkLostTerm(const StepWithServerStates &start);
    [[nodiscard]] std::size_t firstUnsavedStep(const StepWithServerStates &start,
                                               std::size_t since) const;
    void checkTermAndIndexes(const StepWithServerStates &section);
    void trackState(const StepWithServerStates &section);
    void markStateSeenByOtherServer(std::uint8_t server, std::size_t at);
    [[nodiscard]] bool isLogPreserved(const RecordedRaftState &earlier,
                                      const RecordedRaftState &restored) const;

    // rules_vote.cpp
    void checkVoteRequest(const StepWithServerStates &section);
    void checkGrantedVote(const StepWithServerStates &section);
    void checkRefusedVote(const StepWithServerStates &section);
    void checkVoteKept(const StepWithServerStates &section, const RecordedStep *handler);
    void recordVote(const StepWithServerStates &section, std::int64_t term, std::int64_t candidate);
    void reportVoteNotKept(const StepWithServerStates &section, const Vote &vote, std::int64_t term,
                           std::string text);
    void checkElectionWin(const StepWithServerStates &section);
    void checkTimerReset(const StepWithServerStates &section);
    void checkPrematureElection(const StepWithServerStates &section);

    // rules_append.cpp
    void checkRequestFromLeader(const StepWithServerStates &section);
    [[nodiscard]] bool checkPrevLogEntry(const StepWithServerStates &section);
    void checkEntriesStored(const StepWithServerStates &section);
    void checkRefusedAppend(const StepWithServerStates &section);
    void checkCopiedEntryTerms(const StepWithServerStates &section, const RecordedStep &handler);
    void checkSnapshotInstalled(const StepWithServerStates &section);
    [[nodiscard]] bool replyChangesLeaderMatchIndex(const RecordedStep &handler) const;
    void checkLogTruncation(const StepWithServerStates &section, const RecordedStep &handler);
    void checkFollowerCommit(const StepWithServerStates &section, const RecordedStep &handler);
    /// Returns the index of the last entry in the AppendEntries that `handler` handles. Returns an
    /// upper bound if the number of entries is not recorded.
    [[nodiscard]] std::int64_t lastSentIndex(const RecordedStep &handler) const;
    /// Returns the term of the entry for `index` in the request that `handler` handles, or 0 if it
    /// is unknown.
    [[nodiscard]] std::int64_t sentEntryTerm(const RecordedStep &handler, std::int64_t index) const;
    /// Returns a list with one detail for a finding. The detail shows where the request of
    /// `handler` was sent. The list is empty if `handler` is not linked to a call.
    [[nodiscard]] std::vector<FindingDetail> sendDetailsOf(const RecordedStep &handler) const;

    // rules_leader.cpp
    void checkNewEntryTerm(const StepWithServerStates &section);
    void checkStepDown(const StepWithServerStates &section);
    void checkLeaderRules(const StepWithServerStates &section);
    void checkLeaderCommit(const StepWithServerStates &section);
    void checkMatchIndex(const StepWithServerStates &section);
    void addStaleReplyDetail(const StepWithServerStates &section);
    void checkNewerTermRequest(const StepWithServerStates &section);
    void tallyReply(std::int64_t caller, std::uint8_t peer, const RecordedRequest &request,
                    const RecordedReply &reply);
    [[nodiscard]] bool peerMayHaveEntry(const StepWithServerStates &leader, std::size_t peer,
                                        std::int64_t index);

    // rules_apply.cpp
    void checkApplyOrder(const StepWithServerStates &apply);
    void checkApplyGap(const StepWithServerStates &apply, std::vector<FindingDetail> details);
    void checkSnapshotSaved(const StepWithServerStates &section);

    [[nodiscard]] std::string name(std::int64_t server) const { return m_evidence.name(server); }

    Evidence &m_evidence;
    const RecordedCluster &m_cluster;
    std::vector<TrackedServer> m_trackedServers;
    /// The replies so far, keyed by the caller and the request's term.
    std::map<std::pair<std::int64_t, std::int64_t>, ReplyTally> m_replyTallies;
    /// The (server, term) pair of each RequestVote call whose term is recorded. The pairs identify
    /// candidates even in a program that has no candidate role.
    std::set<std::pair<std::int64_t, std::int64_t>> m_candidacies;
    /// The sender's log at the time of a call, keyed by the step of the call. It supplies the
    /// entries of an AppendEntries for which the recording gives only their number.
    std::map<std::size_t, Log> m_senderLogByCall;
    /// For each term, the first step at which a server became its leader.
    std::map<std::int64_t, std::size_t> m_electionWinSteps;
    /// True if the recording has `Apply` steps for snapshots.
    bool m_hasSnapshotApplySteps = false;
    /// True if the program seems to let its state machine decide whether a received snapshot is
    /// installed.
    bool m_serviceInstallsSnapshots = false;
    bool m_grantingVoteResetsTimer = false;
};

} // namespace flotilla
