#pragma once

#include "core/rules.h"
#include "model/story/fact_parts.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla::fact {

/// An action such as a change of options or a message drop. Other facts may describe its effects.
struct GenericAction {
    static constexpr const char *kName = "action";
    /// Timers stands for actions such as a change of options or a clock jump, which may move
    /// election timers. Forgery is an injected message that claims to come from a server.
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
    std::string text = {}; ///< The action in the scenario language.
    /// True if the action is known to come from the user. Only a run on the built-in servers
    /// reports the author of an action.
    bool isByUser = false;
    /// For an act::Drop, act::Duplicate or act::Delay: the number of affected messages. Otherwise 0.
    std::uint32_t messageCount = 0;
    /// The sender of the affected messages; NodeId{} unless they have a single sender.
    NodeId sender = {};
    /// What the affected messages carry; Mixed if they differ or fit no other value.
    MessageContent messageContent = {};
    /// A shorter form of `text` that omits options which already had the requested value. Empty if
    /// no option or all of them would be omitted; use `text` then.
    std::string textWithoutUnchangedOptions = {};
    /// True for a `net` or `disk` action with options that changes no existing link or disk.
    bool keepsSettings = false;
    /// True if an affected message, other than a heartbeat, is from a server that is down.
    bool isSenderDown = false;
    /// The voters that a reconfiguration or a learner's promotion asks for; otherwise empty.
    NodeSet requestedVoters = {};
    /// The servers whose messages may have waited until this action. It has ended the blocking of
    /// their disks, or the holding of all messages.
    NodeSet releasedServers = {};
    /// True if a client's request is among the affected messages.
    bool hasClientRequest = false;

    /// True if the action has dropped messages, and has selected them by their sender alone.
    [[nodiscard]] bool dropsAllOfSender() const
    {
        return sender.isServer() && text.starts_with("drop from=")
               && text.find(' ') == text.rfind(' ');
    }

    static void fields(auto &it, auto &&visit)
    {
        visit("what", it.kind);
        visit("text", it.text);
        visit("byHand", it.isByUser);
        visit("messages", it.messageCount);
        visit("sender", it.sender);
        visit("cargo", it.messageContent);
        visit("changes", it.textWithoutUnchangedOptions);
        visit("_keepsSettings", it.keepsSettings);
        visit("_senderDown", it.isSenderDown);
        visit("_voters", it.requestedVoters);
        visit("_released", it.releasedServers);
        visit("_request", it.hasClientRequest);
    }
};

/// A server fails, pauses, or starts running again.
struct Health {
    static constexpr const char *kName = "health";
    /// Stop is the crash of a server that is no longer a member. Rebuild is a restart with a copy
    /// of the leader's log. Start is the first start of a new server.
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
    bool wasLeader = false; ///< True if the server was the working leader.
    /// True if the server was a member and a candidate until this crash or power failure.
    bool wasCandidate = false;

    /// True if the server is running after the change. Relies on the order of the enumerators.
    [[nodiscard]] bool isRunningAfterwards() const { return change >= Change::Restart; }

    static void fields(auto &it, auto &&visit)
    {
        visit("change", it.change);
        visit("wasLeader", it.wasLeader);
        visit("wasCandidate", it.wasCandidate);
    }
};

/// A server loses log entries, its term or its vote in a failure.
struct LostState {
    static constexpr const char *kName = "forget";
    enum class Cause { Unsaved, WriteCache, Damage, DisabledRule };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"unsaved", "cache", "damage", "rule"};
    }

    Cause cause = {};
    /// The server's last log index after the failure. `term` and `votedFor` are also the values
    /// after the failure.
    Index lastIndex = {};
    Term term = {};
    NodeId votedFor = {};
    Index lostUpToIndex = {}; ///< The last log index before the failure; 0 if the log is unchanged.
    /// The term before the failure; 0 if the server has kept both its term and its vote.
    Term lostTerm = {};
    /// The server's vote in `lostTerm`; NodeId{} if it had not voted.
    NodeId lostVote = {};
    /// True if `lostVote` still waited for its save, so that no other server knows of it.
    bool isVoteUnsent = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("cause", it.cause);
        visit("lastIndex", it.lastIndex);
        visit("term", it.term);
        visit("votedFor", it.votedFor);
        visit("lostTo", it.lostUpToIndex);
        visit("lostTerm", it.lostTerm);
        visit("lostVote", it.lostVote);
        visit("unsent", it.isVoteUnsent);
    }
};

/// Names the last command in the log of a leader that has just crashed or lost power. It is
/// recorded only if the command is near the end of the log, and Raft's guarantees apply.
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

    /// The new sides of the partition. Empty if they are unchanged, or if there is no partition.
    std::vector<NodeSet> sides = {};
    /// The one item of `sides` that has a majority. Empty if no single side is certain to be able
    /// to commit, or if the servers of that side disagree about the voters.
    NodeSet majoritySide = {};
    /// The number of newly cut links. The two directions of a link count as one.
    std::uint32_t cutLinkCount = 0;
    std::uint32_t healedLinkCount = 0;
    /// `from` and `to` are the ends of the first newly cut link, or of the first healed link if no
    /// link was cut.
    NodeId from = {};
    NodeId to = {};
    bool isOneWay = false;
    bool isFullyHealed = false; ///< True if no link is cut any more.
    /// The working leader that this change has cut off from its majority; otherwise NodeId{}.
    NodeId cutOffLeader = {};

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

/// Predicts, after a fault or a repair, whether the cluster can commit (see model/prospect.h).
struct MajorityOutlook {
    static constexpr const char *kName = "outlook";
    enum class State {
        Restored,
        Uncertain,     ///< The caption makes no prediction.
        TooFewRunning, ///< Too few voters are running.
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

/// Elections, or a client's requests, keep failing. A captioned fact of this kind starts a summary
/// step, which replaces the captions of the individual retries. An uncaptioned one continues that
/// step.
struct FailedRetries {
    static constexpr const char *kName = "stall";
    enum class Cause {
        CutOff,
        LeaderExists,
        SplitVote,
        VotesLate,
        VotesDropped,
        MessagesHeld,
        SlowSaves,
        NoWinner,
        TooFewRunning,
        NoMajority,
        LogsOutdated,
        NoLeader,
        NoAnswer
    };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"alone",    "led",      "split",    "late",   "lost",
                          "held",     "saves",    "noWinner", "tooFew", "noMajority",
                          "outdated", "noLeader", "noAnswer"};
    }

    Cause cause = {};
    Excerpt command = {}; ///< The command that a client keeps sending; empty for elections.
    /// For Cause::CutOff, this holds the candidate and the servers with which it can exchange
    /// messages. For a client's retries, and for TooFewRunning, NoMajority and LogsOutdated, it
    /// holds the running servers.
    NodeSet reachableServers = {};
    Quorum quorum = {};
    /// For Cause::CutOff: the candidate, and those of `reachableServers` that the story has already
    /// shown as cut-off candidates since the last repair. For LeaderExists: the candidate alone.
    /// For VotesDropped: the candidates that missed a majority because votes were dropped; may be
    /// empty.
    NodeSet candidates = {};
    /// For Cause::LeaderExists: the working leader. For Cause::NoLeader: a leader that would work
    /// if `slowSavers` were not blocked.
    NodeId leader = {};
    /// For Cause::SplitVote, VotesLate, VotesDropped and SlowSaves: the term of the failed
    /// election.
    Term term = {};
    /// The number of retries in the summary step so far. This count stops when another step begins;
    /// RetryCounter keeps counting after that.
    std::uint32_t rounds = 0;
    /// For Cause::VotesDropped: the servers whose votes for `candidates` were dropped.
    NodeSet droppedVoters = {};
    /// A server whose messages reach a majority, but which cannot get enough replies back. For
    /// Cause::CutOff, this is the candidate. For Cause::NoLeader, it is a server that still acts as
    /// leader. NodeId{} if that server does not have this problem, and for other causes.
    NodeId serverLackingReplies = {};
    /// True if `serverLackingReplies` is a leader whose heartbeats are known to restart the
    /// election timers of all running voters.
    bool heartbeatsPreventElection = false;
    /// For Cause::SplitVote: true if the candidates are known to share one fixed election timeout.
    bool hasEqualTimeouts = false;
    /// For Cause::CutOff: true if a voter or leader among `reachableServers` can reach a majority,
    /// although the candidate cannot. That server may have more working links, or use a different
    /// configuration.
    bool reachesElectableServer = false;
    /// True if `command` is committed already, so that the client only lacks the answer.
    bool isCommitted = false;
    /// For Cause::SlowSaves: the servers whose saves have made the votes late. For Cause::NoLeader:
    /// the followers of `leader` that long saves block.
    NodeSet slowSavers = {};
    bool isSplitAmongOthers = false; ///< For Cause::SlowSaves; see NotElected.
    /// The term of the election or pre-vote that begins with this fact; 0 for a client's retries.
    Term triedTerm = {};
    bool isPreVote = false;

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
        visit("_slowSavers", it.slowSavers);
        visit("committed", it.isCommitted);
        visit("_triedTerm", it.triedTerm);
        visit("_preVote", it.isPreVote);
        visit("_split", it.isSplitAmongOthers);
    }
};

/// A server does something that a disabled rule is meant to prevent.
struct RuleBreach {
    static constexpr const char *kName = "breach";

    Rule rule = {};
    /// Another server involved, such as the candidate; NodeId{} if the fact names none.
    NodeId otherServer = {};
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

/// A checked property, such as Election Safety, is violated.
struct Violated {
    static constexpr const char *kName = "violation";

    std::string property = {};
    std::uint32_t code = 0; ///< The ViolationKind, as a number.
    std::vector<std::string> arguments = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("property", it.property);
        visit("code", it.code);
        visit("arguments", it.arguments);
    }
};

} // namespace flotilla::fact
