#pragma once

#include "model/story/facts.h"
#include "model/story/retry_counter.h"

#include <array>
#include <bitset>
#include <cstdint>
#include <vector>

namespace flotilla {

/// The answers that the candidates of one term were given, whether or not they arrived.
struct TermVotes {
    struct CandidateVotes {
        NodeSet responded; ///< they have handled its request
        NodeSet granted;
        NodeSet refused;       ///< for any reason
        NodeSet votedForRival; ///< of those: they had voted for a rival
        NodeSet refusedForLog; ///< of those: their logs were more up to date
        NodeSet
            rivalVotersWithNewerLog; ///< The contested voters whose logs were more up to date too.
        NodeSet dropped;             ///< the request or the vote was dropped
        NodeSet
            droppedWhileDown; ///< The lost voters that were down, so that the request was dropped.
        NodeSet votersThatLostVote; ///< they have lost their vote for it
    };

    Term term;
    NodeSet winners = {};
    std::array<CandidateVotes, kMaxServers> candidates = {};

    [[nodiscard]] const CandidateVotes &of(NodeId candidate) const
    {
        return candidates.at(candidate.value);
    }
    /// Returns the servers that have voted.
    [[nodiscard]] NodeSet voters() const;
};

/// The elections that have a majority within reach, since a result or a fault.
struct ElectionRounds {
    std::uint32_t count = 0;
    Term term;
    NodeSet candidates;          ///< of the last round
    bool hasSummaryStep = false; ///< a step has said that they repeat
    fact::NotElected lastNetworkDefeat =
        {}; ///< the last defeat by votes that were late or lost, if any
    /// The causes that a step has given for their repetition, by fact::FailedRetries::Cause.
    std::bitset<namesOf(fact::FailedRetries::Cause{}).size()> captionedCauses = {};

    void noteDefeat(const fact::NotElected &defeat);
    /// True if a fold has a cause that no fold of these rounds has told.
    [[nodiscard]] bool isNewCause(fact::FailedRetries::Cause cause) const;

    /// Returns the rounds as they are with one more candidate.
    [[nodiscard]] ElectionRounds withCandidacy(NodeId candidate,
                                               const fact::StartedElection &candidacy) const;
    /// True once the first round, and the reason for a second one, have been told.
    [[nodiscard]] bool areSummarised() const { return count > 2; }
};

/// What has been told of a client's open command, since a result or a fault.
struct ClientRetries {
    std::uint32_t captionedRetries = 0;
    NodeSet leadersNamedInRedirects;
    bool gotNoLeaderReply = false;
    bool hasReadOrDuplicateFact = false;
    bool hasSummaryStep = false; ///< a step has said that its requests repeat
};

/// The part of a run's past that later facts and steps depend on. It follows from the facts alone,
/// so a branch can continue the story at any moment.
struct StoryMemory {
    /// Up to so many commands in a row get all their steps.
    static constexpr std::size_t kMostFullyCaptionedCommands = 3;

    struct Server {
        /// The entry for whose lack it has refused the latest leader; 0 once it has got entries.
        Index refusedPrevLogIndex;
        fact::EntriesDropped lastDroppedEntries;
        std::uint64_t lastRefusalKey = 0; ///< as of StoryFact::deed()
        std::uint64_t lastBreachKey = 0;  ///< likewise
        Term lastCandidacyTerm;
        Term lastCandidacyOrPreVoteTerm; ///< the same, with pre-votes
        std::uint64_t lastFaultOrWinMoment =
            0;                            ///< the moment at which it last failed, resumed or won
        Instant electionTimerDisturbedAt; ///< by anything but a message
        bool isDamaged = false;
    };
    struct Transfer {
        NodeId leader;
        NodeId to;
        Instant until = Instant::never();
    };
    struct LastStep {
        std::uint64_t groupKey = 0;
        std::size_t titlePriority = 0;
        NodeSet actors = {};
        Instant at = Instant::never(); ///< of its last fact
        std::uint32_t rounds = 0;      ///< 0 unless it is a fact::FailedRetries
        bool isClientStep = false;
        std::uint32_t uncaptionedRetryCount = 0; ///< since it began
    };

    Index committed;                    ///< the highest commitIndex of any leader
    std::uint64_t lastCommitMoment = 0; ///< its moment
    bool assumptionsHold = true;        ///< no violation, forgery or lost state so far
    bool isInLongSeries = false;        ///< A long series of commands is under way.
    std::uint32_t consecutiveCommitCount =
        0; ///< The commands that were committed while others followed.
    std::uint32_t consecutiveAnswerCount =
        0; ///< The answers that clients got while other commands were open.
    bool isAutopilotCommand = false; ///< the last command is the autopilot's
    bool lacksMajority = false;
    std::vector<TermVotes> votesByTerm; ///< of the latest terms
    std::array<Server, kMaxServers> servers = {};
    Transfer transfer;
    /// The voters that the leader was asked for, until it appends their configuration.
    NodeSet requestedVoters;

    ElectionRounds elections;
    NodeSet cutOffCandidates; ///< a step has told their candidacy without a majority within reach
    NodeSet summarisedCutOffServers; ///< a step has said that their elections repeat
    std::array<ClientRetries, kMaxClients> clients = {};
    RetryCounter retries;

    LastStep lastStep;
    std::size_t stepCount = 0;

    void remember(const StoryFact &fact);
    /// True if a command gets only its commit told.
    [[nodiscard]] bool captionsOnlyCommits() const { return isInLongSeries || isAutopilotCommand; }
    /// True if a step has had the general rule of such a fact.
    [[nodiscard]] bool hasStatedRuleFor(const StoryFact &fact) const;
    [[nodiscard]] const Server &of(NodeId server) const { return servers.at(server.value); }
    /// Returns an empty one for a term that is not known.
    [[nodiscard]] const TermVotes &votesOf(Term term) const;
    [[nodiscard]] TermVotes &findOrAddVotes(Term term);

private:
    void rememberStep(const StoryFact &fact);
    void rememberElectionFact(const StoryFact &fact);
    void rememberLogFact(const StoryFact &fact);
    void rememberClientFact(const StoryFact &fact);
    void rememberFaultFact(const StoryFact &fact);
    void rememberVote(NodeId voter, const fact::Voted &vote);
    void rememberCandidacy(const StoryFact &fact, const fact::StartedElection &candidacy);
    void rememberHealth(const StoryFact &fact, const fact::Health &health);
    void rememberAction(const StoryFact &fact, const fact::GenericAction &acted);
    void rememberFailedRetries(const StoryFact &fact, const fact::FailedRetries &failedRetries);
    void resetElectionRounds();
    void resetCutOffCandidates();

    std::bitset<64> m_factKindsWithRuleStated;
};

} // namespace flotilla
