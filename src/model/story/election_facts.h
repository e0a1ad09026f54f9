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

    Term term = {}; ///< The term of the election; for a pre-vote, the term that it asks about.
    bool isPreVote = false;
    Cause cause = {};
    /// The leader that has transferred its leadership to the candidate, or a leader that is still
    /// running although the candidate has timed out. Otherwise NodeId{}.
    NodeId leader = {};
    /// The time since the candidate last heard from its leader, or since it granted a vote after
    /// that; 0 if unknown.
    Duration timeSinceLeaderContact = {};
    bool followsSplitVote = false; ///< True if the previous term has ended in a split vote.
    /// The candidate and the running servers with which it can exchange messages.
    NodeSet reachableServers = {};
    Quorum quorum = {};
    /// The candidate and the running servers that its requests reach, even if they cannot reply.
    NodeSet receivers = {};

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

/// Gives the reason why a candidate had not won when its election timer expired.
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
    /// The servers that `reason` refers to: the rival candidates, the servers that refused their
    /// vote, or the servers whose request or vote was dropped.
    NodeSet responsibleServers = {};
    /// True if the candidate is not in the configuration of the term's leader.
    bool isNonMember = false;
    /// For Reason::VotesDropped: the voters whose votes were missing because they were down. If
    /// this is empty, the network has dropped a request or a vote.
    NodeSet downVoters = {};
    /// For Reason::VotesLate: true if messages are held for manual delivery.
    bool areMessagesHeld = false;
    /// For Reason::SplitVote: true if the candidate's log is so far behind that it would have lost
    /// even without rivals.
    bool isLogBehind = false;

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
    bool matchesFigure2 = false;     ///< True if the rules of Figure 2 give the same answer.
    bool isSavedBeforeReply = false; ///< True if the server saves a vote to disk before it replies.
    Term currentTerm = {};           ///< The voter's term before it handled the request.
    /// The voter's earlier vote in the request's term; NodeId{} if it had not voted.
    NodeId votedFor = {};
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

/// A server becomes leader.
struct Elected {
    static constexpr const char *kName = "elected";

    Term term = {};
    /// The servers whose votes the winner has counted; empty if the run does not show all of them.
    NodeSet countedServers = {};
    Quorum quorum = {};
    bool appendsNoop = false;
    /// The previous working leader. NodeId{} if there was none, or if the run does not show that
    /// this election ends a time without a working leader.
    NodeId formerLeader = {};
    /// Why `formerLeader` stopped working. None if that server is the winner, or if it has failed,
    /// resumed or won again since then.
    LeaderLoss formerLeaderLoss = {};
    Duration timeWithoutLeader = {};
    NodeSet staleLeaders = {};    ///< The servers that still act as leaders of earlier terms.
    bool assumptionsHold = false; ///< True if Raft's assumptions have held so far in this run.
    /// True if the new leader cannot exchange messages with a majority that accepts its term.
    bool lacksMajority = false;
    /// The learners in the leader's configuration. A new leader does not promote them.
    NodeSet learners = {};
    /// True if elections have failed so often that the votes of this one got no caption.
    bool followsSummarisedElections = false;
    /// True if the leader's last entry is from an older term, is beyond its commitIndex and is
    /// stored on a majority, but the leader appends no no-op that would commit it. False if a
    /// running server has a longer log.
    bool hasPendingOlderEntry = false;
    /// True if `hasPendingOlderEntry` is set, and an earlier leader has committed that entry.
    bool isOlderEntryCommitted = false;
    /// True if `lacksMajority` is set only because replies cannot get back to the leader.
    bool cannotGetReplies = false;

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
    Term term = {}; ///< The server's term before it stepped down.
    Term newTerm = {};
    Cause cause = {};
    /// The sender of the message that caused the step-down; NodeId{} if there was no message.
    NodeId sender = {};
    /// True if a leader steps down because of a RequestVote from a server that was removed from the
    /// cluster.
    bool isCausedByNonMember = false;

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

/// A candidate becomes a follower because of a leader's message. The same message also causes the
/// main fact of the step, such as storing entries.
struct Conceded {
    static constexpr const char *kName = "concede";

    NodeId leader = {};

    static void fields(auto &it, auto &&visit) { visit("leader", it.leader); }
};

/// A leader begins to transfer its leadership.
struct StartedTransfer {
    static constexpr const char *kName = "handOver";

    NodeId to = {};
    Duration timeout = {}; ///< The time after which the leader aborts the transfer; 0 if unknown.

    static void fields(auto &it, auto &&visit)
    {
        visit("to", it.to);
        visit("limit", it.timeout);
    }
};

/// A leader aborts a membership change or a leadership transfer, because another server has not
/// responded in time.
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
