#pragma once

#include "model/story/facts.h"
#include "model/story/retry_counter.h"

#include <array>
#include <bitset>
#include <cstdint>
#include <vector>

namespace flotilla {

/// The answers that the candidates of one term were given, whether or not they arrived.
struct Ballot {
    struct Candidacy {
        NodeSet asked; ///< they have handled its request
        NodeSet given;
        NodeSet refused;   ///< for any reason
        NodeSet contested; ///< of those: they had voted for a rival
        NodeSet ahead;     ///< of those: their logs were more up to date
        NodeSet outranked; ///< The contested voters whose logs were more up to date too.
        NodeSet lost;      ///< the request or the vote was dropped
        NodeSet down;      ///< The lost voters that were down, so that the request was dropped.
        NodeSet forgotten; ///< they have lost their vote for it
    };

    Term term;
    NodeSet winners = {};
    std::array<Candidacy, kMaxServers> candidates = {};

    [[nodiscard]] const Candidacy &of(NodeId candidate) const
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
    NodeSet candidates;           ///< of the last round
    bool isStalled = false;       ///< a step has said that they repeat
    fact::NotElected mishap = {}; ///< the last defeat by votes that were late or lost, if any
    /// The causes that a step has given for their repetition, by fact::Stalled::Cause.
    std::bitset<namesOf(fact::Stalled::Cause{}).size()> toldCauses = {};

    void noteDefeat(const fact::NotElected &defeat);
    /// True if a fold has a cause that no fold of these rounds has told.
    [[nodiscard]] bool isNews(fact::Stalled::Cause cause) const;

    /// Returns the rounds as they are with one more candidate.
    [[nodiscard]] ElectionRounds with(NodeId candidate, const fact::Stood &stood) const;
    /// True once the first round, and the reason for a second one, have been told.
    [[nodiscard]] bool areFolded() const { return count > 2; }
};

/// What has been told of a client's open command, since a result or a fault.
struct ClientRounds {
    std::uint32_t retries = 0;
    NodeSet namedLeaders;
    bool wasTurnedAway = false;
    bool wasRepeated = false;
    bool isStalled = false; ///< a step has said that its requests repeat
};

/// The part of a run's past that later facts and steps depend on. It follows from the facts alone,
/// so a branch can continue the story at any moment.
struct StoryMemory {
    /// Up to so many commands in a row get all their steps.
    static constexpr std::size_t kLongestFullSeries = 3;

    struct Server {
        /// The entry for whose lack it has refused the latest leader; 0 once it has got entries.
        Index lacking;
        fact::EntriesLost lost;
        std::uint64_t lastRefusal = 0; ///< as of StoryFact::deed()
        std::uint64_t lastBreach = 0;  ///< likewise
        Term lastCandidacy;
        Term lastTry;                 ///< the same, with pre-votes
        std::uint64_t lastChange = 0; ///< the moment at which it last failed, resumed or won
        Instant timerMovedAt;         ///< by anything but a message
        bool isDamaged = false;
    };
    struct Transfer {
        NodeId leader;
        NodeId to;
        Instant until = Instant::never();
    };
    struct LastStep {
        std::uint64_t deed = 0;
        std::size_t weight = 0;
        NodeSet doers = {};
        Instant at = Instant::never(); ///< of its last fact
        std::uint32_t rounds = 0;      ///< 0 unless it is a fact::Stalled
        bool isOfClient = false;
        std::uint32_t untoldRounds = 0; ///< since it began
    };

    Index committed;                ///< the highest commitIndex of any leader
    std::uint64_t lastCommit = 0;   ///< its moment
    bool isSafe = true;             ///< no violation, forgery or lost state so far
    bool isBusy = false;            ///< A long series of commands is under way.
    std::uint32_t commitsInRow = 0; ///< The commands that were committed while others followed.
    std::uint32_t answersInRow =
        0;                  ///< The answers that clients got while other commands were open.
    bool isRoutine = false; ///< the last command is the autopilot's
    bool lacksMajority = false;
    std::vector<Ballot> ballots; ///< of the latest terms
    std::array<Server, kMaxServers> servers = {};
    Transfer transfer;
    /// The voters that the leader was asked for, until it appends their configuration.
    NodeSet requestedVoters;

    ElectionRounds elections;
    NodeSet hopeless;        ///< a step has told their candidacy without a majority within reach
    NodeSet stalledHopeless; ///< a step has said that their elections repeat
    std::array<ClientRounds, kMaxClients> clients = {};
    RetryCounter retries;

    LastStep step;
    std::size_t steps = 0;

    void remember(const StoryFact &fact);
    /// True if a command gets only its commit told.
    [[nodiscard]] bool isBrief() const { return isBusy || isRoutine; }
    /// True if a step has had the general rule of such a fact.
    [[nodiscard]] bool hasTaught(const StoryFact &fact) const;
    [[nodiscard]] const Server &of(NodeId server) const { return servers.at(server.value); }
    /// Returns an empty one for a term that is not known.
    [[nodiscard]] const Ballot &ballotOf(Term term) const;
    [[nodiscard]] Ballot &openBallot(Term term);

private:
    void rememberStep(const StoryFact &fact);
    void rememberOfElections(const StoryFact &fact);
    void rememberOfLogs(const StoryFact &fact);
    void rememberOfClients(const StoryFact &fact);
    void rememberOfFaults(const StoryFact &fact);
    void rememberVote(NodeId voter, const fact::Voted &vote);
    void rememberCandidacy(const StoryFact &fact, const fact::Stood &stood);
    void rememberHealth(const StoryFact &fact, const fact::Health &health);
    void rememberAction(const StoryFact &fact, const fact::Acted &acted);
    void rememberStall(const StoryFact &fact, const fact::Stalled &stall);
    void beginRounds();
    void forgetHopeless();

    std::bitset<64> m_taught;
};

} // namespace flotilla
