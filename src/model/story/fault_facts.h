#pragma once

#include "core/rules.h"
#include "model/story/fact_parts.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla::fact {

/// An action that has no fact of its own.
struct GenericAction {
    static constexpr const char *kName = "action";
    enum class Kind { Other, DisablesRule, Timers, Drop, Forgery };
    friend constexpr auto namesOf(Kind)
    {
        return std::array{"other", "rule", "timers", "drop", "forgery"};
    }
    enum class MessageContent { Mixed, Heartbeats, Entries, Votes, Answers };
    friend constexpr auto namesOf(MessageContent)
    {
        return std::array{"mixed", "heartbeats", "entries", "votes", "answers"};
    }

    Kind kind = {};
    std::string text = {};              ///< in the scenario language
    bool isByUser = false;              ///< the user has done it, and not a script
    std::uint32_t messageCount = 0;     ///< that it drops or duplicates
    NodeId sender = {};                 ///< of all of them, if they have one
    MessageContent messageContent = {}; ///< of all of them
    std::string textWithoutUnchangedOptions =
        {}; ///< `text` without the settings that stay as they are; "" if that is the same
    bool isSenderDown = false; ///< of one of the messages that is no heartbeat
    NodeSet requestedVoters =
        {}; ///< The voters that it asks the leader for; empty for other actions.

    static void fields(auto &it, auto &&visit)
    {
        visit("what", it.kind);
        visit("text", it.text);
        visit("byHand", it.isByUser);
        visit("messages", it.messageCount);
        visit("sender", it.sender);
        visit("cargo", it.messageContent);
        visit("changes", it.textWithoutUnchangedOptions);
        visit("_senderDown", it.isSenderDown);
        visit("_voters", it.requestedVoters);
    }
};

/// A server fails or returns.
struct Health {
    static constexpr const char *kName = "health";
    enum class Change {
        Crash,
        Stop,
        StopsReplying,
        PowerFailure,
        Damage,
        Pause,
        RestartRefused,
        Restart,
        RepliesAgain,
        Rebuild,
        Start,
        Resume
    };
    friend constexpr auto namesOf(Change)
    {
        return std::array{"crash",     "stop",    "silence", "powerFailure", "damage", "pause",
                          "staysDown", "restart", "reply",   "rebuild",      "start",  "resume"};
    }

    Change change = {};
    bool wasLeader = false;    ///< the working one
    bool wasCandidate = false; ///< until this crash or power failure

    /// True if the server runs afterwards.
    [[nodiscard]] bool isRunningAfterwards() const { return change >= Change::Restart; }

    static void fields(auto &it, auto &&visit)
    {
        visit("change", it.change);
        visit("wasLeader", it.wasLeader);
        visit("wasCandidate", it.wasCandidate);
    }
};

/// A server loses a part of its state by a failure.
struct LostState {
    static constexpr const char *kName = "forget";
    enum class Cause { Unsaved, WriteCache, Damage, DisabledRule };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"unsaved", "cache", "damage", "rule"};
    }

    Cause cause = {};
    Index lastIndex = {}; ///< afterwards, as are term and votedFor
    Term term = {};
    NodeId votedFor = {};
    Index lostUpToIndex = {}; ///< the end of its log before, if it has lost a part of it
    Term lostTerm = {};       ///< its term before, if it has lost that term or the vote in it

    static void fields(auto &it, auto &&visit)
    {
        visit("cause", it.cause);
        visit("lastIndex", it.lastIndex);
        visit("term", it.term);
        visit("votedFor", it.votedFor);
        visit("lostTo", it.lostUpToIndex);
        visit("lostTerm", it.lostTerm);
    }
};

/// The last command in the log of a leader that fails.
struct LeadersLastCommand {
    static constexpr const char *kName = "atStake";

    EntrySummary entry = {};
    bool isCommitted = false;

    static void fields(auto &it, auto &&visit)
    {
        EntrySummary::fields(it.entry, visit);
        visit("committed", it.isCommitted);
    }
};

/// Links are cut or healed.
struct NetworkChange {
    static constexpr const char *kName = "network";

    std::vector<NodeSet> sides = {}; ///< of a partition that is new
    NodeSet majoritySide = {}; ///< the only side that has one, if the servers agree on the voters
    std::uint32_t cutLinkCount = 0; ///< links; both directions are one
    std::uint32_t healedLinkCount = 0;
    NodeId from = {}; ///< of the first one that is cut, or else healed
    NodeId to = {};
    bool isOneWay = false;
    bool isFullyHealed = false; ///< no link is cut any more
    NodeId cutOffLeader = {};   ///< the leader that has lost its majority by it

    static void fields(auto &it, auto &&visit)
    {
        visit("sides", it.sides);
        visit("majority", it.majoritySide);
        visit("cut", it.cutLinkCount);
        visit("healed", it.healedLinkCount);
        visit("from", it.from);
        visit("to", it.to);
        visit("oneWay", it.isOneWay);
        visit("whole", it.isFullyHealed);
        visit("stranded", it.cutOffLeader);
    }
};

/// Says after a fault or a repair whether a majority can work (model/prospect.h).
struct MajorityOutlook {
    static constexpr const char *kName = "outlook";
    enum class State {
        Restored,
        Uncertain,     ///< The caption claims nothing.
        TooFewRunning, ///< Too few voters run.
        Partitioned,   ///< Enough voters run, but no voter can exchange messages with a majority.
        LogsOutdated   ///< Only servers whose logs are behind reach a majority.
    };
    friend constexpr auto namesOf(State)
    {
        return std::array{"restored", "uncertain", "tooFew", "divided", "outdated"};
    }

    State state = {};
    NodeSet running = {};
    Quorum quorum = {};

    [[nodiscard]] bool lacksMajority() const { return state >= State::TooFewRunning; }

    static void fields(auto &it, auto &&visit)
    {
        visit("state", it.state);
        visit("running", it.running);
        Quorum::fields(it.quorum, visit);
    }
};

/// Elections, or the requests of a client, repeat without a result.
struct FailedRetries {
    static constexpr const char *kName = "stall";
    enum class Cause {
        CutOff,
        LeaderExists,
        SplitVote,
        VotesLate,
        VotesDropped,
        MessagesHeld,
        NoWinner,
        TooFewRunning,
        NoMajority,
        LogsOutdated,
        NoLeader,
        NoAnswer
    };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"alone",    "led",    "split",      "late",     "lost",     "held",
                          "noWinner", "tooFew", "noMajority", "outdated", "noLeader", "noAnswer"};
    }

    Cause cause = {};
    Excerpt command = {};          ///< of a client
    NodeSet reachableServers = {}; ///< Alone: those of the candidate; else the running servers.
    Quorum quorum = {};
    NodeSet candidates = {}; ///< Alone, Led: those that have tried; Lost: whom the vote was for
    NodeId leader = {};      ///< Led: the working one
    Term term = {};          ///< Split, Late, Lost: in which that happened to the votes
    /// The rounds since its step began, until another step begins. RetryCounter has the total.
    std::uint32_t rounds = 0;
    NodeSet droppedVoters = {}; ///< Lost: the servers whose votes for `candidates` were dropped
    /// Alone: the candidate; NoLeader: a leader. Its messages get to a majority, but too few answers can return.
    NodeId serverLackingReplies = {};
    bool heartbeatsPreventElection = false; ///< that leader's heartbeats get to all running voters
    bool hasEqualTimeouts = false;          ///< Split: the candidates have the same fixed timeout
    /// Alone: one of the contacts has a majority, by other links or another configuration.
    bool reachesElectableServer = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("cause", it.cause);
        visit("command", it.command);
        visit("contacts", it.reachableServers);
        Quorum::fields(it.quorum, visit);
        visit("candidates", it.candidates);
        visit("leader", it.leader);
        visit("term", it.term);
        visit("rounds", it.rounds);
        visit("lost", it.droppedVoters);
        visit("_unanswered", it.serverLackingReplies);
        visit("_preventsElection", it.heartbeatsPreventElection);
        visit("_equalTimeouts", it.hasEqualTimeouts);
        visit("_contactElectable", it.reachesElectableServer);
    }
};

/// A server does what a rule would have prevented if it were on.
struct RuleBreach {
    static constexpr const char *kName = "breach";

    Rule rule = {};
    NodeId otherServer = {}; ///< whom the deed is about, if anyone
    Term term = {};
    Index index = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("rule", it.rule);
        visit("other", it.otherServer);
        visit("term", it.term);
        visit("index", it.index);
    }
};

struct Violated {
    static constexpr const char *kName = "violation";

    std::string property = {};
    std::uint32_t code = 0; ///< its ViolationKind
    std::vector<std::string> arguments = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("property", it.property);
        visit("code", it.code);
        visit("arguments", it.arguments);
    }
};

} // namespace flotilla::fact
