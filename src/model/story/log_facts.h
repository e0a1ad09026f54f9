#pragma once

#include "model/story/fact_parts.h"

#include <cstdint>

namespace flotilla::fact {

struct Appended {
    static constexpr const char *kName = "append";

    EntrySummary entry = {};
    NodeSet reachableServers = {}; ///< as of reachableSupportersOf()
    Quorum quorum = {};
    bool isAutopilotCommand = false; ///< the autopilot has proposed it
    NodeSet receivers = {};          ///< as of acceptingReceiversOf()
    NodeSet learners = {};           ///< The learners among the receivers.

    static void fields(auto &it, auto &&visit)
    {
        EntrySummary::fields(it.entry, visit);
        visit("contacts", it.reachableServers);
        Quorum::fields(it.quorum, visit);
        visit("routine", it.isAutopilotCommand);
        visit("_receivers", it.receivers);
        visit("_storingLearners", it.learners);
    }
};

/// A message with new entries for a follower is dropped.
struct EntriesDropped {
    static constexpr const char *kName = "entriesLost";

    Index index = {};            ///< of the last one
    std::uint32_t messageId = 0; ///< its id

    static void fields(auto &it, auto &&visit)
    {
        visit("index", it.index);
        visit("message", it.messageId);
    }
};

/// A voter stores entries that are not committed.
struct Stored {
    static constexpr const char *kName = "store";

    NodeId leader = {};
    Term term = {}; ///< of the message
    Index prevLogIndex = {};
    Term prevLogTerm = {};
    Index from = {};
    EntrySummary entry = {}; ///< the last one
    bool isResent = false;   ///< an earlier message with the first one was dropped
    bool isUncommittedOlderTerm =
        false;             ///< the entry is of an older term, so its copies decide nothing
    Term currentTerm = {}; ///< before the message
    bool isSaving = false; ///< its disk is slow, so the entries are not saved yet

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
        visit("prevLogIndex", it.prevLogIndex);
        visit("prevLogTerm", it.prevLogTerm);
        visit("from", it.from);
        EntrySummary::fields(it.entry, visit);
        visit("resent", it.isResent);
        visit("uncounted", it.isUncommittedOlderTerm);
        visit("currentTerm", it.currentTerm);
        visit("_saving", it.isSaving);
    }
};

/// A follower gets entries that it had missed.
struct CaughtUp {
    static constexpr const char *kName = "catchUp";

    NodeId leader = {};
    Index from = {};
    Index to = {};
    bool matchesLeaderLog = false;       ///< its log is the working leader's now
    bool isUncommittedOlderTerm = false; ///< as of Stored, for the last entry
    bool isSaving = false;               ///< as of Stored

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("from", it.from);
        visit("to", it.to);
        visit("level", it.matchesLeaderLog);
        visit("uncounted", it.isUncommittedOlderTerm);
        visit("_saving", it.isSaving);
    }
};

struct Committed {
    static constexpr const char *kName = "commit";

    Index from = {};             ///< the first entry that no leader had committed
    Index index = {};            ///< the entry whose copies it counted
    NodeSet countedServers = {}; ///< empty if the run does not show them
    Quorum quorum = {};
    Term term = {};             ///< of the leader
    Term countedEntryTerm = {}; ///< of the entry at `index`
    bool countsNoop = false;
    std::uint32_t commandCount = 0; ///< among the entries
    EntrySummary entry = {};        ///< the last command; without one, the entry at `index`
    bool includesOlderTerm = false; ///< the entry at `from` is of an older term
    NodeSet resultingVoters = {};   ///< the voters, if the entries end a change of members
    NodeSet formerVoters =
        {};                  ///< then those before that change; empty if the log does not show them
    NodeSet downVoters = {}; ///< the voters that are down
    bool isInLedger = false;
    bool assumptionsHold = false; ///< Raft's assumptions have held so far
    bool hasMoreCommands = false; ///< other commands are under way
    bool isInLongSeries = false; ///< So many commands follow each other that they are told briefly.
    NodeSet newLearners = {};    ///< The learners that the configuration among the entries adds.

    static void fields(auto &it, auto &&visit)
    {
        visit("from", it.from);
        visit("index", it.index);
        visit("counted", it.countedServers);
        Quorum::fields(it.quorum, visit);
        visit("term", it.term);
        visit("countedTerm", it.countedEntryTerm);
        visit("noop", it.countsNoop);
        visit("commands", it.commandCount);
        EntrySummary::fields(it.entry, visit);
        visit("older", it.includesOlderTerm);
        visit("members", it.resultingVoters);
        visit("formerVoters", it.formerVoters);
        visit("down", it.downVoters);
        visit("ledger", it.isInLedger);
        visit("safe", it.assumptionsHold);
        visit("more", it.hasMoreCommands);
        visit("_long", it.isInLongSeries);
        visit("_newLearners", it.newLearners);
    }
};

/// A leader's commitIndex rises to an index that was committed before.
struct Recommitted {
    static constexpr const char *kName = "recommit";

    Term term = {};
    Index index = {};
    NodeSet countedServers = {};
    Quorum quorum = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("index", it.index);
        visit("counted", it.countedServers);
        Quorum::fields(it.quorum, visit);
    }
};

/// A follower learns that a command is committed.
struct LearnedCommit {
    static constexpr const char *kName = "learn";

    NodeId leader = {};
    Index leaderCommit = {};
    Index commitIndex = {};
    EntrySummary entry = {}; ///< the last command up to there

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("leaderCommit", it.leaderCommit);
        visit("commitIndex", it.commitIndex);
        EntrySummary::fields(it.entry, visit);
    }
};

/// An AppendEntries ends before the follower's log does, and deletes nothing.
struct KeptEntries {
    static constexpr const char *kName = "keep";

    NodeId leader = {};
    Index index = {}; ///< where the message ends
    Index lastIndex = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("index", it.index);
        visit("lastIndex", it.lastIndex);
    }
};

/// A server refuses the AppendEntries of an older term.
struct RejectedStaleLeader {
    static constexpr const char *kName = "reject";

    NodeId leader = {};
    Term term = {}; ///< of the message
    Term currentTerm = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
        visit("currentTerm", it.currentTerm);
    }
};

/// The consistency check of an AppendEntries fails.
struct FailedConsistencyCheck {
    static constexpr const char *kName = "refuse";

    NodeId leader = {};
    Term term = {};
    Index prevLogIndex = {};
    Term prevLogTerm = {};
    Term followerTermAtPrevIndex = {}; ///< of its entry there; 0 if it has none
    Index lastIndex = {};
    bool isHeartbeat = false;
    Term currentTerm = {}; ///< before the message

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
        visit("prevLogIndex", it.prevLogIndex);
        visit("prevLogTerm", it.prevLogTerm);
        visit("ownTerm", it.followerTermAtPrevIndex);
        visit("lastIndex", it.lastIndex);
        visit("heartbeat", it.isHeartbeat);
        visit("currentTerm", it.currentTerm);
    }
};

/// A leader lowers the nextIndex of a follower.
struct LoweredNextIndex {
    static constexpr const char *kName = "goBack";

    NodeId follower = {};
    Index from = {};
    Index to = {};
    Index matchIndex = {};
    // The refusal's Conflict, if it has let the leader skip entries; otherwise 0.
    Index conflictHintIndex = {};
    Term conflictHintTerm = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("follower", it.follower);
        visit("from", it.from);
        visit("to", it.to);
        visit("matchIndex", it.matchIndex);
        visit("hintIndex", it.conflictHintIndex);
        visit("hintTerm", it.conflictHintTerm);
    }
};

struct DeletedEntries {
    static constexpr const char *kName = "delete";

    NodeId leader = {}; ///< NodeId{} if the cause is not known
    Index from = {};
    Index to = {};
    EntrySummary entry = {};     ///< the first one
    Term newTerm = {};           ///< of the entry in its place; 0 if there is none
    bool wasUncommitted = false; ///< false also if that is not known
    Index committedCopyIndex =
        {}; ///< a committed entry that has the same command; 0 if there is none

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("from", it.from);
        visit("to", it.to);
        EntrySummary::fields(it.entry, visit);
        visit("newTerm", it.newTerm);
        visit("uncommitted", it.wasUncommitted);
        visit("safeCopy", it.committedCopyIndex);
    }
};

struct InstalledSnapshot {
    static constexpr const char *kName = "install";

    NodeId leader = {};
    Index index = {}; ///< the last one that the snapshot includes

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("index", it.index);
    }
};

struct Compacted {
    static constexpr const char *kName = "snapshot";

    Index index = {}; ///< the last one that the snapshot includes

    static void fields(auto &it, auto &&visit) { visit("index", it.index); }
};

/// The message that a follower has just acted on is from a server that no longer leads its term.
struct FromFormerLeader {
    static constexpr const char *kName = "formerLeader";

    NodeId leader = {};
    Term term = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
    }
};

} // namespace flotilla::fact
