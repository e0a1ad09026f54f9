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

/// Checks the rules of Figure 2 that a single locked section can break.
class RuleJudge {
public:
    /// A vote that a server has given.
    struct Vote {
        std::int64_t candidate = 0;
        std::size_t step = 0;
    };

    explicit RuleJudge(Evidence &evidence);

    void checkStep(const StepWithServerStates &judged);
    /// Returns the vote of a server in a term. votedFor does not tell: it may be left from an older one.
    [[nodiscard]] std::optional<Vote> voteOf(std::size_t server, std::int64_t term) const;

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// What the judge knows of a server beside its state.
    struct TrackedServer {
        /// What it has to find again when it restarts: from the last state on that another server
        /// has seen something of.
        std::vector<PastState> restorableStates;
        std::map<std::int64_t, Vote> votes; ///< by term
        std::size_t termStartStep = 0;      ///< where its term began
        std::size_t voteChangeStep = 0;     ///< where votedFor changed last
        std::int64_t highestReplyTerm = 0;  ///< the highest in a reply to it
        std::int64_t lastLeaderRequestTerm =
            -1; ///< of the last request of a leader that it has accepted
        std::size_t leaderRequestStep = 0;
        std::int64_t indexKnownToMatchLeader =
            0; ///< up to here, its log is known to be that leader's
        std::size_t missedTimerResetStep = kNone; ///< it had to set its timer there, and has not
        std::int64_t timerResetMicros = 0;
        bool nextSectionShowsRestoredState =
            false;                         ///< its next section has the state from its disk
        std::int64_t lastAppliedIndex = 0; ///< to the service
        std::size_t lastApplyStep = kNone;
        std::int64_t offeredSnapshotIndex =
            0; ///< the last snapshot for a service that decides whether to install it
        std::set<std::int64_t> snapshotIndexes; ///< the last indexes of those that it has had
    };
    /// The replies to a server's requests of one term.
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
    /// Returns the last index of an AppendEntries; without its number of entries, an upper bound.
    [[nodiscard]] std::int64_t lastSentIndex(const RecordedStep &handler) const;
    /// Returns the term of an entry of a request; 0 if it is not known.
    [[nodiscard]] std::int64_t sentEntryTerm(const RecordedStep &handler, std::int64_t index) const;
    /// Returns where a request was sent, as the details of a finding.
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
    std::map<std::pair<std::int64_t, std::int64_t>, ReplyTally>
        m_replyTallies; ///< by caller and term
    /// Who asks for votes, and in which term. A program may have no role for a candidate.
    std::set<std::pair<std::int64_t, std::int64_t>> m_candidacies;
    std::map<std::size_t, Log> m_senderLogByCall; ///< the sender's log, by step of the call
    std::map<std::int64_t, std::size_t> m_electionWinSteps; ///< steps, by term
    bool m_hasSnapshotApplySteps = false; ///< snapshots for the service are recorded
    bool m_serviceInstallsSnapshots =
        false; ///< the service decides whether a snapshot is installed
    bool m_grantingVoteResetsTimer = false;
};

} // namespace flotilla
