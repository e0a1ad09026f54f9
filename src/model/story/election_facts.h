#pragma once

#include "model/story/fact_parts.h"
#include "model/story/reign.h"

#include <array>

namespace flotilla::fact {

/// A server becomes a candidate or a pre-candidate.
struct StartedElection {
    static constexpr const char *kName = "candidate";
    enum class Cause { Unknown, Timer, Action, Transfer, PreVote };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"unknown", "timer", "action", "transfer", "preVote"};
    }

    Term term = {}; ///< of the election
    bool isPreVote = false;
    Cause cause = {};
    NodeId leader = {}; ///< that hands over, or that still leads although it is not heard
    Duration timeSinceLeaderContact =
        {};                        ///< since the last message of its leader; 0 if that is not known
    bool followsSplitVote = false; ///< the votes of the term before were split
    NodeSet reachableServers = {};
    Quorum quorum = {};
    NodeSet receivers = {}; ///< as of receiversOf()

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("preVote", it.isPreVote);
        visit("cause", it.cause);
        visit("leader", it.leader);
        visit("silence", it.timeSinceLeaderContact);
        visit("afterSplit", it.followsSplitVote);
        visit("contacts", it.reachableServers);
        Quorum::fields(it.quorum, visit);
        visit("_receivers", it.receivers);
    }
};

/// A candidate's timer expires.
struct NotElected {
    static constexpr const char *kName = "notElected";
    enum class Reason {
        Unknown,
        OwnVoteUnsaved,
        Unreachable,
        Outvoted,
        SplitVote,
        LogBehind,
        Refused,
        VotesDropped,
        VotesLate
    };
    friend constexpr auto namesOf(Reason)
    {
        return std::array{"unknown",   "unsaved", "unreachable", "outvoted", "split",
                          "logBehind", "refused", "lost",        "late"};
    }

    Term term = {};
    Reason reason = {};
    NodeSet countedServers = {};
    NodeSet responsibleServers =
        {}; ///< by the reason: the rivals, those that refused, or whose votes were lost
    bool isNonMember = false; ///< it is no member by the configuration of the term's leader
    /// Lost: the voters that it has lacked because they were down. If this is empty, the network
    /// has dropped a request or a vote.
    NodeSet downVoters = {};
    bool areMessagesHeld = false; ///< Late: messages are delivered only by hand.
    bool isLogBehind = false; ///< Split: its log would have cost it the votes that its rivals got.

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("reason", it.reason);
        visit("counted", it.countedServers);
        visit("others", it.responsibleServers);
        visit("outside", it.isNonMember);
        visit("_down", it.downVoters);
        visit("_held", it.areMessagesHeld);
        visit("_behind", it.isLogBehind);
    }
};

/// A candidate's RequestVote, or a vote for it, is dropped.
struct VoteDropped {
    static constexpr const char *kName = "voteLost";

    Term term = {};
    NodeId voter = {};
    bool isVoterDown = false; ///< The request is dropped because the voter is down.

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("voter", it.voter);
        visit("_voterDown", it.isVoterDown);
    }
};

/// A server handles a RequestVote.
struct Voted {
    static constexpr const char *kName = "vote";
    enum class Answer { Granted, StaleTerm, AlreadyVoted, LogBehind, HearsLeader, Removed };
    friend constexpr auto namesOf(Answer)
    {
        return std::array{"granted",   "staleTerm",   "alreadyVoted",
                          "logBehind", "hearsLeader", "removed"};
    }

    NodeId candidate = {};
    Term term = {};
    bool isPreVote = false;
    Answer answer = {};
    bool matchesFigure2 = false;     ///< Figure 2 gives the same answer
    bool isSavedBeforeReply = false; ///< a vote is on the disk before it is sent
    Term currentTerm = {};           ///< before the request
    NodeId votedFor = {};            ///< in the request's term, before it
    Index lastLogIndex = {};
    Term lastLogTerm = {};
    Index candidateLogIndex = {};
    Term candidateLogTerm = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("candidate", it.candidate);
        visit("term", it.term);
        visit("preVote", it.isPreVote);
        visit("answer", it.answer);
        visit("byTheRules", it.matchesFigure2);
        visit("savedFirst", it.isSavedBeforeReply);
        visit("currentTerm", it.currentTerm);
        visit("votedFor", it.votedFor);
        visit("lastLogIndex", it.lastLogIndex);
        visit("lastLogTerm", it.lastLogTerm);
        visit("candidateLogIndex", it.candidateLogIndex);
        visit("candidateLogTerm", it.candidateLogTerm);
    }
};

struct Elected {
    static constexpr const char *kName = "elected";

    Term term = {};
    NodeSet countedServers = {}; ///< empty if the run does not show them
    Quorum quorum = {};
    bool appendsNoop = false;
    NodeId formerLeader = {};         ///< the last working leader, if the run shows the wait since
    LeaderLoss formerLeaderLoss = {}; ///< None if more has happened to `former` since
    Duration timeWithoutLeader = {};
    NodeSet staleLeaders = {};    ///< they still act as leaders of earlier terms
    bool assumptionsHold = false; ///< Raft's assumptions have held so far
    bool lacksMajority = false;   ///< no majority within its reach accepts its term
    NodeSet learners = {};        ///< of its configuration; a new leader promotes none of them
    bool followsSummarisedElections =
        false; ///< elections have repeated, so no step has told its votes
    /// A majority has its last entry, which is beyond its commitIndex, and it appends no no-op.
    bool hasPendingOlderEntry = false;
    bool isOlderEntryCommitted = false; ///< an earlier leader has committed that entry
    bool cannotGetReplies = false;      ///< it is stranded only because answers cannot return

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("counted", it.countedServers);
        Quorum::fields(it.quorum, visit);
        visit("noop", it.appendsNoop);
        visit("former", it.formerLeader);
        visit("loss", it.formerLeaderLoss);
        visit("waited", it.timeWithoutLeader);
        visit("olderLeaders", it.staleLeaders);
        visit("safe", it.assumptionsHold);
        visit("stranded", it.lacksMajority);
        visit("learners", it.learners);
        visit("followsFold", it.followsSummarisedElections);
        visit("olderWaits", it.hasPendingOlderEntry);
        visit("_olderCommitted", it.isOlderEntryCommitted);
        visit("_unanswered", it.cannotGetReplies);
    }
};

/// A leader, a candidate or a pre-candidate becomes a follower.
struct Yielded {
    static constexpr const char *kName = "stepDown";
    enum class Cause { Unknown, HigherTerm, Leader, NoQuorum, Removed };
    friend constexpr auto namesOf(Cause)
    {
        return std::array{"unknown", "higherTerm", "leader", "noQuorum", "removed"};
    }

    bool wasLeader = false;
    Term term = {}; ///< its own, before
    Term newTerm = {};
    Cause cause = {};
    NodeId sender = {};               ///< of the message that showed it
    bool isCausedByNonMember = false; ///< the sender asks a leader for its vote, and is no member

    static void fields(auto &it, auto &&visit)
    {
        visit("wasLeader", it.wasLeader);
        visit("term", it.term);
        visit("newTerm", it.newTerm);
        visit("cause", it.cause);
        visit("sender", it.sender);
        visit("outsider", it.isCausedByNonMember);
    }
};

/// A candidate becomes a follower by the message that also causes the deed of its step.
struct Conceded {
    static constexpr const char *kName = "concede";

    NodeId leader = {};

    static void fields(auto &it, auto &&visit) { visit("leader", it.leader); }
};

/// A leader begins to transfer its leadership.
struct StartedTransfer {
    static constexpr const char *kName = "handOver";

    NodeId to = {};
    Duration timeout = {}; ///< after which it gives up

    static void fields(auto &it, auto &&visit)
    {
        visit("to", it.to);
        visit("limit", it.timeout);
    }
};

/// A leader ends a change of members, or a transfer of its leadership.
struct AbortedChangeOrTransfer {
    static constexpr const char *kName = "giveUp";

    NodeId unresponsiveServer = {};
    bool isTransfer = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("silent", it.unresponsiveServer);
        visit("transfer", it.isTransfer);
    }
};

} // namespace flotilla::fact
