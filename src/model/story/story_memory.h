#pragma once

#include "model/story/facts.h"
#include "model/story/retry_counter.h"

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <vector>

namespace flotilla {

/// The voters' answers to the candidates of one term, whether or not the replies have arrived.
struct TermVotes {
    struct CandidateVotes {
        NodeSet responded; ///< The servers known to have handled the candidate's RequestVote.
        NodeSet granted;
        /// The voters in `granted` that have not sent their vote, because it had to be saved first.
        /// The candidate is never among them.
        NodeSet unsent;
        /// The servers that have refused their vote for a known reason.
        NodeSet refused;
        NodeSet votedForRival; ///< The servers that refused because they had voted for a rival.
        /// The servers that refused because their logs were more up to date.
        NodeSet refusedForLog;
        /// The servers in `votedForRival` whose logs were also more up to date than the
        /// candidate's.
        NodeSet rivalVotersWithNewerLog;
        NodeSet dropped; ///< The voters for which the RequestVote or the vote was dropped.
        /// The servers in `dropped` whose request was dropped because they were down.
        NodeSet droppedWhileDown;
        /// The servers that voted for the candidate, and then lost that vote in a failure.
        NodeSet votersThatLostVote;

        /// Returns the votes that count: the candidate's own, and those that were sent.
        [[nodiscard]] NodeSet cast() const { return granted - unsent; }
    };

    Term term;
    NodeSet winners = {};
    std::array<CandidateVotes, kMaxServers> candidates = {};

    [[nodiscard]] const CandidateVotes &of(NodeId candidate) const
    {
        return candidates.at(candidate.value);
    }
    /// Returns the servers that are known to have voted, and have not lost that vote in a failure.
    [[nodiscard]] NodeSet voters() const;
};

/// The election rounds since the situation last changed, for example by a new leader or a fault.
/// Only candidates that can reach a majority are counted.
struct ElectionRounds {
    std::uint32_t count = 0;
    Term term;
    NodeSet candidates; ///< The candidates of the last round.
    /// True if a summary step (fact::FailedRetries) covers these rounds. Reset when a vote gets its
    /// own caption again.
    bool hasSummaryStep = false;
    /// The last defeat that was caused by late or dropped votes. Its term is 0 if these rounds have
    /// had no such defeat.
    fact::NotElected lastNetworkDefeat = {};
    /// The causes of failed retries that were recorded during these rounds, indexed by
    /// fact::FailedRetries::Cause.
    std::bitset<namesOf(fact::FailedRetries::Cause{}).size()> captionedCauses = {};

    void noteDefeat(const fact::NotElected &defeat);
    /// True if `cause` is late, dropped or held messages or slow saves, and no summary step of
    /// these rounds has given that cause yet.
    [[nodiscard]] bool isNewCause(fact::FailedRetries::Cause cause) const;

    /// Returns a copy of these rounds that includes the new candidacy of `candidate`. If an action
    /// or a leadership transfer has caused the candidacy, the result starts over at round 1.
    [[nodiscard]] ElectionRounds withCandidacy(NodeId candidate,
                                               const fact::StartedElection &candidacy) const;
    /// True from the third round on. The first two rounds get their own captions; later rounds
    /// usually share a summary step.
    [[nodiscard]] bool areSummarised() const { return count > 2; }
};

/// What the story has reported about a client's open command since the situation last changed, for
/// example by a new leader or a fault.
struct ClientRetries {
    std::uint32_t captionedRetries = 0;
    NodeSet leadersNamedInRedirects;
    bool gotNoLeaderReply = false;
    bool hasReadOrDuplicateFact = false;
    bool hasIgnoredRedirect = false;
    /// True if a summary step (fact::FailedRetries) covers the client's retries.
    bool hasSummaryStep = false;
};

/// The servers at which a client's open command has timed out.
struct ClientTimeouts {
    NodeSet once;
    NodeSet twice;
};

/// The part of a run's past that later facts and steps depend on. After the start of the run, only
/// facts change it, so a branch can continue the story from any moment.
struct StoryMemory {
    /// A series of more commands than this counts as long, so that routine steps around its commits
    /// can be left out. A shorter series may count too; see Chronicler::isLongCommandSeries().
    static constexpr std::size_t kMostFullyCaptionedCommands = 3;

    /// A vote that had to wait for its save. A candidate's requests wait with its own vote.
    struct HeldVote {
        NodeId candidate;
        Term term;
        Instant since;
        Instant sentAt = Instant::never();

        [[nodiscard]] bool isFor(NodeId server, Term election) const
        {
            return candidate == server && term == election;
        }
        [[nodiscard]] bool isUnsentFor(NodeId server, Term election) const
        {
            return isFor(server, election) && sentAt.isNever();
        }
    };
    struct Server {
        /// The prevLogIndex of the last consistency check that the story saw fail on this server.
        /// Forged messages do not count. Reset to 0 when the server gets missed entries or installs
        /// a snapshot, and when a new leader is elected.
        Index refusedPrevLogIndex;
        fact::EntriesDropped lastDroppedEntries;
        /// The StoryFact::groupKey() of the server's last recorded refusal of an AppendEntries.
        /// Reset to 0 when the server gets missed entries or installs a snapshot.
        std::uint64_t lastRefusalKey = 0;
        /// The StoryFact::groupKey() of the server's last fact::RuleBreach.
        std::uint64_t lastBreachKey = 0;
        Term lastCandidacyTerm;
        Instant lastCandidacyAt;
        Term lastCandidacyOrPreVoteTerm; ///< The term of the server's last candidacy or pre-vote.
        /// The moment at which the server last failed, paused, resumed or won an election.
        std::uint64_t lastFaultOrWinMoment = 0;
        /// When a fault, a restart or an action may last have changed the server's election timer.
        Instant electionTimerDisturbedAt;
        Instant lastPausedAt;
        std::optional<Instant> lastResumedAt; ///< Empty if the server has never resumed.
        /// When the server was last in fact::GenericAction::releasedServers; empty if never.
        std::optional<Instant> lastReleasedAt;
        bool isDamaged = false;
        /// The server's last vote that had to wait. Cleared when the server fails.
        HeldVote heldVote;
        /// True if the server has restarted, and has not voted since.
        bool hasVoteFromDisk = false;
        /// The snapshot whose chunks the server is collecting; its index is 0 if there is none.
        fact::ReceivingSnapshot incomingSnapshot;
        /// The last snapshot that the server has begun to receive, or has installed.
        fact::ReceivingSnapshot lastSnapshot;
        /// The lastIncludedIndex of an installed snapshot that is still being saved; otherwise 0.
        Index unsavedSnapshotIndex;
    };
    /// Records that the committed entries at `index` and above have a term of at least `term`.
    struct CommittedTerm {
        Index index;
        Term term;
    };
    struct Transfer {
        NodeId leader;
        NodeId to;
        Instant since;
        Instant until = Instant::never();
        /// The end of the leader's log when the transfer began.
        Index lastLogIndex = {};
        Term lastLogTerm = {};
    };
    struct LastStep {
        std::uint64_t groupKey = 0;
        std::size_t titlePriority = 0;
        NodeSet actors = {};
        Instant at = Instant::never(); ///< The time of the step's last captioned fact.
        /// The number of retries so far if this is a summary step (fact::FailedRetries); otherwise
        /// 0.
        std::uint32_t rounds = 0;
        bool isClientStep = false;
        /// The number of uncaptioned candidacies and client retries since the step began.
        std::uint32_t uncaptionedRetryCount = 0;

        /// True if the step is a crash, and `server` is among those that have crashed.
        [[nodiscard]] bool isCrashOf(NodeId server) const;
    };

    Index committed;                    ///< The highest index known to be committed.
    std::uint64_t lastCommitMoment = 0; ///< The moment at which `committed` last rose.
    /// The recent terms in which entries were committed, in ascending order.
    std::vector<CommittedTerm> committedTerms;
    /// For each client, the highest serial number among its committed commands. This is a copy of
    /// fact::Committed::clientOps from the last commit.
    std::vector<std::uint64_t> committedClientOps;
    /// True until something voids Raft's guarantees: a violation, a forged message, a disabled
    /// rule, a damaged file or a loss of saved state.
    bool assumptionsHold = true;
    bool isInLongSeries = false; ///< A long series of commands is under way.
    /// The number of commands committed in a row while further commands were waiting.
    std::uint32_t consecutiveCommitCount = 0;
    /// The number of answers that clients got in a row while further commands were open.
    std::uint32_t consecutiveAnswerCount = 0;
    /// True if the autopilot is known to have issued the latest new command. A command that has
    /// waited in a client's queue leaves the flag unchanged.
    bool isAutopilotCommand = false;
    bool lacksMajority = false;
    /// The votes of recent terms; the number of terms is limited.
    std::vector<TermVotes> votesByTerm;
    Term highestForgottenTerm; ///< The records of terms up to this one may lack votes.
    std::array<Server, kMaxServers> servers = {};
    Transfer transfer;
    /// The voters of a requested membership change. Cleared when the leader appends their
    /// configuration or gives up, and when a new leader is elected.
    NodeSet requestedVoters;
    Instant votersRequestedAt;

    /// The number, counted from 1, of the first step in which each vote
    /// fact::Voted::leavesCandidateWaiting(); 0 if there is no such step.
    std::size_t firstRefusalStep = 0;
    ElectionRounds elections;
    /// The servers that have had a captioned candidacy while they could not reach a majority. A
    /// repair, such as a healed link or a restart, clears the set.
    NodeSet cutOffCandidates;
    /// The cut-off candidates whose repeated elections a summary step covers, and the servers that
    /// they could reach. Cleared together with `cutOffCandidates`.
    NodeSet summarisedCutOffServers;
    std::array<ClientRetries, kMaxClients> clients = {};
    /// Indexed by NodeId::clientPlace(). It ends with the last client that has sent a command.
    std::vector<ClientTimeouts> clientTimeouts = {};
    RetryCounter retries;

    LastStep lastStep;
    std::size_t stepCount = 0;

    void remember(const StoryFact &fact);
    /// True if the story may leave out the routine steps before and after a commit. This applies in
    /// a long series of commands, and to the autopilot's commands.
    [[nodiscard]] bool captionsOnlyCommits() const { return isInLongSeries || isAutopilotCommand; }
    /// True if an earlier fact on the same topic as `fact` had CaptionDepth::WithGeneralRule. The
    /// caption of `fact` then does not repeat the general rule. Most kinds of fact are one topic.
    /// A fault or restart resets the topic of commits with voters down.
    [[nodiscard]] bool hasStatedRuleFor(const StoryFact &fact) const;
    /// Returns an index that is above every committed entry whose term is at most `term`. The
    /// result is valid only while Raft's guarantees hold.
    [[nodiscard]] Index firstIndexPastCommitsOf(Term term) const;
    [[nodiscard]] const Server &of(NodeId server) const { return servers.at(server.value); }
    /// Returns the votes of `term`, or an empty record if that term is not remembered.
    [[nodiscard]] const TermVotes &votesOf(Term term) const;
    [[nodiscard]] TermVotes &findOrAddVotes(Term term);

private:
    void rememberStep(const StoryFact &fact);
    void rememberElectionFact(const StoryFact &fact);
    void rememberLogFact(const StoryFact &fact);
    void rememberClientFact(const StoryFact &fact);
    void rememberFaultFact(const StoryFact &fact);
    void rememberCommit(const StoryFact &fact, const fact::Committed &commit);
    void rememberVote(const StoryFact &fact, const fact::Voted &vote);
    void rememberCandidacy(const StoryFact &fact, const fact::StartedElection &candidacy);
    void rememberHealth(const StoryFact &fact, const fact::Health &health);
    void rememberAction(const StoryFact &fact, const fact::GenericAction &acted);
    void rememberFailedRetries(const StoryFact &fact, const fact::FailedRetries &failedRetries);
    void resetElectionRounds();
    void resetCutOffCandidates();

    std::bitset<64> m_factKindsWithRuleStated;
};

} // namespace flotilla
