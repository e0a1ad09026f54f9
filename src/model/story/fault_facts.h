#pragma once

#include "core/rules.h"
#include "model/story/fact_parts.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla::fact {

/// An action that has no fact of its own.
struct Acted {
    static constexpr const char *kName = "action";
    enum class Kind { Other, Rule, Timers, Drop, Forgery };
    friend constexpr auto namesOf(Kind)
    {
        return std::array{"other", "rule", "timers", "drop", "forgery"};
    }
    enum class Cargo { Mixed, Heartbeats, Entries, Votes, Answers };
    friend constexpr auto namesOf(Cargo)
    {
        return std::array{"mixed", "heartbeats", "entries", "votes", "answers"};
    }

    Kind kind = {};
    std::string text = {};      ///< in the scenario language
    bool isByHand = false;      ///< the user has done it, and not a script
    std::uint32_t messages = 0; ///< that it drops or duplicates
    NodeId sender = {};         ///< of all of them, if they have one
    Cargo cargo = {};           ///< of all of them
    std::string changes =
        {}; ///< `text` without the settings that stay as they are; "" if that is the same
    bool isSenderDown = false; ///< of one of the messages that is no heartbeat
    NodeSet voters = {};       ///< The voters that it asks the leader for; empty for other actions.

    static void fields(auto &it, auto &&visit)
    {
        visit("what", it.kind);
        visit("text", it.text);
        visit("byHand", it.isByHand);
        visit("messages", it.messages);
        visit("sender", it.sender);
        visit("cargo", it.cargo);
        visit("changes", it.changes);
        visit("_senderDown", it.isSenderDown);
        visit("_voters", it.voters);
    }
};

/// A server fails or returns.
struct Health {
    static constexpr const char *kName = "health";
    enum class Change {
        Crash,
        Stop,
        Silence,
        PowerFailure,
        Damage,
        Pause,
        StaysDown,
        Restart,
        Reply,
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
    [[nodiscard]] bool isReturn() const { return change >= Change::Restart; }

    static void fields(auto &it, auto &&visit)
    {
        visit("change", it.change);
        visit("wasLeader", it.wasLeader);
        visit("wasCandidate", it.wasCandidate);
    }
};

/// A server loses a part of its state by a failure.
struct Forgot {
    static constexpr const char *kName = "forget";
    enum class Cause { Unsaved, Cache, Damage, Rule };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"unsaved", "cache", "damage", "rule"};
    }

    Cause cause = {};
    Index lastIndex = {}; ///< afterwards, as are term and votedFor
    Term term = {};
    NodeId votedFor = {};
    Index lostTo = {};  ///< the end of its log before, if it has lost a part of it
    Term lostTerm = {}; ///< its term before, if it has lost that term or the vote in it

    static void fields(auto &it, auto &&visit)
    {
        visit("cause", it.cause);
        visit("lastIndex", it.lastIndex);
        visit("term", it.term);
        visit("votedFor", it.votedFor);
        visit("lostTo", it.lostTo);
        visit("lostTerm", it.lostTerm);
    }
};

/// The last command in the log of a leader that fails.
struct AtStake {
    static constexpr const char *kName = "atStake";

    EntryName entry = {};
    bool isCommitted = false;

    static void fields(auto &it, auto &&visit)
    {
        EntryName::fields(it.entry, visit);
        visit("committed", it.isCommitted);
    }
};

/// Links are cut or healed.
struct Network {
    static constexpr const char *kName = "network";

    std::vector<NodeSet> sides = {}; ///< of a partition that is new
    NodeSet majority = {}; ///< the only side that has one, if the servers agree on the voters
    std::uint32_t cut = 0; ///< links; both directions are one
    std::uint32_t healed = 0;
    NodeId from = {}; ///< of the first one that is cut, or else healed
    NodeId to = {};
    bool isOneWay = false;
    bool isWhole = false; ///< no link is cut any more
    NodeId stranded = {}; ///< the leader that has lost its majority by it

    static void fields(auto &it, auto &&visit)
    {
        visit("sides", it.sides);
        visit("majority", it.majority);
        visit("cut", it.cut);
        visit("healed", it.healed);
        visit("from", it.from);
        visit("to", it.to);
        visit("oneWay", it.isOneWay);
        visit("whole", it.isWhole);
        visit("stranded", it.stranded);
    }
};

/// Says after a fault or a repair whether a majority can work (model/prospect.h).
struct Outlook {
    static constexpr const char *kName = "outlook";
    enum class State {
        Restored,
        Uncertain, ///< The caption claims nothing.
        TooFew,    ///< Too few voters run.
        Divided,   ///< Enough voters run, but no voter can exchange messages with a majority.
        Outdated   ///< Only servers whose logs are behind reach a majority.
    };
    friend constexpr auto namesOf(State)
    {
        return std::array{"restored", "uncertain", "tooFew", "divided", "outdated"};
    }

    State state = {};
    NodeSet running = {};
    Quorum quorum = {};

    [[nodiscard]] bool lacksMajority() const { return state >= State::TooFew; }

    static void fields(auto &it, auto &&visit)
    {
        visit("state", it.state);
        visit("running", it.running);
        Quorum::fields(it.quorum, visit);
    }
};

/// Elections, or the requests of a client, repeat without a result.
struct Stalled {
    static constexpr const char *kName = "stall";
    enum class Cause {
        Alone,
        Led,
        Split,
        Late,
        Lost,
        Held,
        NoWinner,
        TooFew,
        NoMajority,
        Outdated,
        NoLeader,
        NoAnswer
    };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"alone",    "led",    "split",      "late",     "lost",     "held",
                          "noWinner", "tooFew", "noMajority", "outdated", "noLeader", "noAnswer"};
    }

    Cause cause = {};
    Excerpt command = {};  ///< of a client
    NodeSet contacts = {}; ///< Alone: those of the candidate; else the running servers.
    Quorum quorum = {};
    NodeSet candidates = {}; ///< Alone, Led: those that have tried; Lost: whom the vote was for
    NodeId leader = {};      ///< Led: the working one
    Term term = {};          ///< Split, Late, Lost: in which that happened to the votes
    /// The rounds since its step began, until another step begins. RetryCounter has the total.
    std::uint32_t rounds = 0;
    NodeSet lost = {}; ///< Lost: the servers whose votes for `candidates` were dropped
    /// Alone: the candidate; NoLeader: a leader. Its messages get to a majority, but too few answers can return.
    NodeId unanswered = {};
    bool preventsElection = false; ///< that leader's heartbeats get to all running voters
    bool hasEqualTimeouts = false; ///< Split: the candidates have the same fixed timeout
    /// Alone: one of the contacts has a majority, by other links or another configuration.
    bool isContactElectable = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("cause", it.cause);
        visit("command", it.command);
        visit("contacts", it.contacts);
        Quorum::fields(it.quorum, visit);
        visit("candidates", it.candidates);
        visit("leader", it.leader);
        visit("term", it.term);
        visit("rounds", it.rounds);
        visit("lost", it.lost);
        visit("_unanswered", it.unanswered);
        visit("_preventsElection", it.preventsElection);
        visit("_equalTimeouts", it.hasEqualTimeouts);
        visit("_contactElectable", it.isContactElectable);
    }
};

/// A server does what a rule would have prevented if it were on.
struct Breach {
    static constexpr const char *kName = "breach";

    Rule rule = {};
    NodeId other = {}; ///< whom the deed is about, if anyone
    Term term = {};
    Index index = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("rule", it.rule);
        visit("other", it.other);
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
