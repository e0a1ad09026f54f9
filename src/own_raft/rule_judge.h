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

    void take(const JudgedStep &judged);
    /// Returns the vote of a server in a term. votedFor does not tell: it may be left from an older one.
    [[nodiscard]] std::optional<Vote> voteOf(std::size_t server, std::int64_t term) const;

private:
    using Kind = RecordedStep::Kind;
    static constexpr std::size_t kNone = RecordedStep::kNone;

    /// What the judge knows of a server beside its state.
    struct Known {
        /// What it has to find again when it restarts: from the last state on that another server
        /// has seen something of.
        std::vector<PastState> unseen;
        std::map<std::int64_t, Vote> votes; ///< by term
        std::size_t termStep = 0;           ///< where its term began
        std::size_t voteStep = 0;           ///< where votedFor changed last
        std::int64_t repliedTerm = 0;       ///< the highest in a reply to it
        std::int64_t leaderTerm = -1; ///< of the last request of a leader that it has accepted
        std::size_t leaderStep = 0;
        std::int64_t verified = 0; ///< up to here, its log is known to be that leader's
        std::size_t unset = kNone; ///< it had to set its timer there, and has not
        std::int64_t timerSet = 0;
        bool isRestoring = false;  ///< its next section has the state from its disk
        std::int64_t lastSent = 0; ///< to the service
        std::size_t sentStep = kNone;
        std::int64_t offered =
            0; ///< the last snapshot for a service that decides whether to install it
        std::set<std::int64_t> snapshots; ///< the last indexes of those that it has had
    };
    /// The replies to a server's requests of one term.
    struct Replies {
        std::set<std::int64_t> voters;
        std::array<std::int64_t, kMaxServers> acknowledged{};
    };

    // rules_state.cpp
    void restart(const JudgedStep &make);
    void checkRestart(const JudgedStep &make);
    void checkUnseenTerm(const JudgedStep &make);
    [[nodiscard]] std::size_t firstUnsaved(const JudgedStep &make, std::size_t since) const;
    void checkState(const JudgedStep &section);
    void remember(const JudgedStep &section);
    void seen(std::uint8_t server, std::size_t at);
    [[nodiscard]] bool keepsLog(const RecordedState &had, const RecordedState &found) const;

    // rules_vote.cpp
    void checkVote(const JudgedStep &section);
    void checkGrant(const JudgedStep &section);
    void checkRefusal(const JudgedStep &section);
    void checkVoteKept(const JudgedStep &section, const RecordedStep *got);
    void cast(const JudgedStep &section, std::int64_t term, std::int64_t candidate);
    void reportVote(const JudgedStep &section, const Vote &vote, std::int64_t term,
                    std::string text);
    void checkElected(const JudgedStep &section);
    void checkTimer(const JudgedStep &section);
    void checkElectionStart(const JudgedStep &section);

    // rules_append.cpp
    void checkAppend(const JudgedStep &section);
    [[nodiscard]] bool checkPrevious(const JudgedStep &section);
    void checkStored(const JudgedStep &section);
    void checkRefused(const JudgedStep &section);
    void checkCopied(const JudgedStep &section, const RecordedStep &got);
    void checkInstalled(const JudgedStep &section);
    [[nodiscard]] bool isCounted(const RecordedStep &got) const;
    void checkDeleted(const JudgedStep &section, const RecordedStep &got);
    void checkFollowerCommit(const JudgedStep &section, const RecordedStep &got);
    /// Returns the last index of an AppendEntries; without its number of entries, an upper bound.
    [[nodiscard]] std::int64_t lastSent(const RecordedStep &got) const;
    /// Returns the term of an entry of a request; 0 if it is not known.
    [[nodiscard]] std::int64_t sentTerm(const RecordedStep &got, std::int64_t index) const;
    /// Returns where a request was sent, as the details of a finding.
    [[nodiscard]] std::vector<FindingDetail> sending(const RecordedStep &got) const;

    // rules_leader.cpp
    void checkAppended(const JudgedStep &section);
    void checkStepDown(const JudgedStep &section);
    void checkLeader(const JudgedStep &section);
    void checkLeaderCommit(const JudgedStep &section);
    void checkMatch(const JudgedStep &section);
    void checkOldReply(const JudgedStep &section);
    void checkNewerRequest(const JudgedStep &section);
    void noteReply(std::int64_t caller, std::uint8_t peer, const RecordedRequest &request,
                   const RecordedReply &reply);
    [[nodiscard]] bool mayHave(const JudgedStep &leader, std::size_t peer, std::int64_t index);

    // rules_apply.cpp
    void checkApply(const JudgedStep &apply);
    void checkGap(const JudgedStep &apply, std::vector<FindingDetail> details);
    void checkSaved(const JudgedStep &section);

    [[nodiscard]] std::string name(std::int64_t server) const { return m_evidence.name(server); }

    Evidence &m_evidence;
    const RecordedCluster &m_cluster;
    std::vector<Known> m_known;
    std::map<std::pair<std::int64_t, std::int64_t>, Replies> m_replies; ///< by caller and term
    /// Who asks for votes, and in which term. A program may have no role for a candidate.
    std::set<std::pair<std::int64_t, std::int64_t>> m_candidacies;
    std::map<std::size_t, Log> m_sentFrom;         ///< the sender's log, by step of the call
    std::map<std::int64_t, std::size_t> m_elected; ///< steps, by term
    bool m_appliesSnapshots = false;               ///< snapshots for the service are recorded
    bool m_installsLater = false; ///< the service decides whether a snapshot is installed
    bool m_votesSetTimer = false;
};

} // namespace flotilla
