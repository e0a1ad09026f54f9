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
    /// For Cause::Transfer, the leader that hands over to the candidate. If
    /// `timeSinceLeaderContact` is known, the candidate's last leader, provided that it still leads
    /// and was not held up in that time. Otherwise NodeId{}.
    NodeId leader = {};
    /// The time since a leader's message, or a vote granted after it, last restarted the
    /// candidate's election timer. 0 if that is unknown, or if `cause` is not Cause::Timer.
    Duration timeSinceLeaderContact = {};
    /// True if the candidate's previous term had a split vote, and the new term has no winner yet.
    /// A split does not count if its candidates would have lost anyway because of their logs.
    bool followsSplitVote = false;
    /// The candidate and the running servers with which it can exchange messages.
    NodeSet reachableServers = {};
    Quorum quorum = {};
    /// The candidate and the running servers that its requests reach, even if they cannot reply.
    NodeSet receivers = {};
    /// If `timeSinceLeaderContact` is known: the candidate's last leader, provided that it still
    /// leads and has a working link to the candidate, but has been blocked by its save for at least
    /// half of that time. Otherwise NodeId{}.
    NodeId blockedLeader = {};
    /// True if the candidate's requests wait until it has saved its own vote.
    bool isSaving = false;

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
        visit("_blockedLeader", it.blockedLeader);
        visit("saving", it.isSaving);
    }
};

/// Gives the reason why a candidate had not won when it began its next election or pre-vote.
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
    /// The servers that `reason` refers to: the rivals for Outvoted and SplitVote, the refusing
    /// servers for LogBehind and Refused, and the servers whose request or vote was dropped for
    /// VotesDropped. Otherwise empty.
    NodeSet responsibleServers = {};
    /// True if the term's winner still leads that term, and does not treat the candidate as a
    /// member of the cluster. Set only for the built-in servers.
    bool isNonMember = false;
    /// For Reason::VotesDropped: the voters that were down, if their absence explains the defeat.
    /// Empty if the defeat is blamed on the network, which has dropped a request or a vote.
    NodeSet downVoters = {};
    /// For Reason::VotesLate: true if messages are held for manual delivery.
    bool areMessagesHeld = false;
    /// For Reason::SplitVote: true if the defeat is also blamed on the candidate's log (see
    /// Chronicler::wouldLoseByLogAnyway()). For Reason::VotesDropped: true if the drops may not
    /// have mattered, because too many voters now have a more up-to-date log.
    bool isLogBehind = false;
    /// For Reason::VotesLate: true if the votes may have come in time, and waited while the
    /// candidate was paused or blocked by a save.
    bool wasHeldUp = false;
    /// For Reason::VotesLate: the servers whose saves have made the votes late. These are voters,
    /// or the candidate alone. Empty if the run does not show that saves are the cause.
    NodeSet slowSavers = {};
    /// True if `slowSavers` were blocked before they could vote, and the candidate would have won
    /// with the votes that went to its rivals.
    bool isSplitAmongOthers = false;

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
        visit("_heldUp", it.wasHeldUp);
        visit("_slowSavers", it.slowSavers);
        visit("_split", it.isSplitAmongOthers);
    }
};

/// A candidate's RequestVote, or a vote for it, is dropped. Pre-votes are not recorded.
struct VoteDropped {
    static constexpr const char *kName = "voteLost";

    Term term = {};
    NodeId voter = {};
    /// True if the request is dropped because the voter was down at some time since it was sent.
    bool isVoterDown = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("voter", it.voter);
        visit("_voterDown", it.isVoterDown);
    }
};

/// A server sends a vote that has waited for its save. If the vote is a candidate's own, the
/// candidate sends its requests.
struct SentSavedVote {
    static constexpr const char *kName = "voteSent";

    NodeId candidate = {};
    Term term = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("candidate", it.candidate);
        visit("term", it.term);
    }
};

/// A server grants its vote to a candidate, or refuses it for a known reason.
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
    bool matchesFigure2 = false; ///< True if Figure 2 is known to give the same answer.
    /// True if the server is known to save a vote to disk before it replies.
    bool isSavedBeforeReply = false;
    Term currentTerm = {}; ///< The voter's term before it handled the request.
    /// The voter's earlier vote in the request's term; NodeId{} if it had not voted, or if it was
    /// in another term.
    NodeId votedFor = {};
    Index lastLogIndex = {};
    Term lastLogTerm = {};
    Index candidateLogIndex = {};
    Term candidateLogTerm = {};
    bool isSaving = false; ///< True if the reply waits for the server's save.
    /// For Answer::AlreadyVoted: true if the server has restarted since its earlier vote.
    bool hasKeptVote = false;
    /// True for a refusal that leaves the candidate waiting, unless an earlier step has had only
    /// such refusals.
    bool isFirstRefusal = false;

    /// True for a refusal that does not end the candidacy, and has nothing to do with a rival.
    [[nodiscard]] bool leavesCandidateWaiting() const
    {
        return !isPreVote && (answer == Answer::LogBehind || answer == Answer::HearsLeader);
    }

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
        visit("saving", it.isSaving);
        visit("keptVote", it.hasKeptVote);
        visit("_firstRefusal", it.isFirstRefusal);
    }
};

/// A server becomes leader.
struct Elected {
    static constexpr const char *kName = "elected";

    Term term = {};
    /// The servers whose votes the winner is known to have counted. The set may be left empty if
    /// the run shows too few votes for a majority.
    NodeSet countedServers = {};
    Quorum quorum = {};
    bool appendsNoop = false;
    /// The previous working leader, if this election is known to end an outage: a time with no
    /// working leader and no commit. Otherwise NodeId{}.
    NodeId formerLeader = {};
    /// Why `formerLeader` stopped working; LeaderLoss::None if the caption should give no reason.
    /// For example, the reason is outdated if that server has since resumed or won an election.
    LeaderLoss formerLeaderLoss = {};
    Duration timeWithoutLeader = {};
    /// The running servers that still act as leaders of earlier terms. Set only for the built-in
    /// servers.
    NodeSet staleLeaders = {};
    /// True if Raft's guarantees are known to apply (see Chronicler::assumptionsHold()).
    bool assumptionsHold = false;
    /// True if the new leader cannot exchange messages with a majority that accepts its term. Set
    /// only for the built-in servers.
    bool lacksMajority = false;
    /// The learners in the leader's configuration, which a new leader does not promote. Set only
    /// for the built-in servers, and not during joint consensus.
    NodeSet learners = {};
    /// True if this election follows so many failed rounds that ordinary votes get no caption (see
    /// ElectionRounds::areSummarised()).
    bool followsSummarisedElections = false;
    /// True if the caption may explain why the leader cannot commit its last entry yet. That entry
    /// is then from an older term and stored on a majority, and the leader appends no no-op.
    /// Chronicler::recordElectionWin() has further conditions; for example, no server that is up
    /// may have a longer log.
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
    /// The sender of the message that caused the step-down; NodeId{} if the run shows no such
    /// message.
    NodeId sender = {};
    /// True if a leader is known to step down because of a RequestVote from a removed server that
    /// is still up. Set only for the built-in servers.
    bool isCausedByNonMember = false;
    HoldUp holdUp = {}; ///< Set only for Cause::NoQuorum.
    bool wasPreCandidate = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("wasLeader", it.wasLeader);
        visit("term", it.term);
        visit("newTerm", it.newTerm);
        visit("cause", it.cause);
        visit("sender", it.sender);
        visit("outsider", it.isCausedByNonMember);
        visit("_preCandidate", it.wasPreCandidate);
        HoldUp::fields(it.holdUp, visit);
    }
};

/// A candidate or pre-candidate becomes a follower because of a leader's message. This fact
/// supports the main fact of its step, which says what else the message has caused, such as storing
/// entries.
struct Conceded {
    static constexpr const char *kName = "concede";

    NodeId leader = {};

    static void fields(auto &it, auto &&visit) { visit("leader", it.leader); }
};

/// An action tells a leader to transfer its leadership.
struct StartedTransfer {
    static constexpr const char *kName = "handOver";

    NodeId to = {};
    Duration timeout = {}; ///< The time after which the leader aborts the transfer; 0 if unknown.
    /// The end of the leader's log, which the target must reach before it may take over.
    Index lastLogIndex = {};
    Term lastLogTerm = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("to", it.to);
        visit("limit", it.timeout);
        visit("_lastLogIndex", it.lastLogIndex);
        visit("_lastLogTerm", it.lastLogTerm);
    }
};

/// A leader aborts a membership change or a leadership transfer after a timeout.
struct AbortedChangeOrTransfer {
    static constexpr const char *kName = "giveUp";

    NodeId unresponsiveServer = {};
    bool isTransfer = false;
    HoldUp holdUp = {};
    /// True if the target of a transfer is known to still lack entries that the leader had at the
    /// start of the transfer.
    bool isTargetBehind = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("silent", it.unresponsiveServer);
        visit("transfer", it.isTransfer);
        visit("behind", it.isTargetBehind);
        HoldUp::fields(it.holdUp, visit);
    }
};

} // namespace flotilla::fact
