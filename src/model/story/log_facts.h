#pragma once

#include "model/story/fact_parts.h"

#include <cstdint>

namespace flotilla::fact {

struct Appended {
    static constexpr const char *kName = "append";

    EntryName entry = {};
    NodeSet contacts = {}; ///< as of reachableSupportersOf()
    Quorum quorum = {};
    bool isRoutine = false; ///< the autopilot has proposed it
    NodeSet receivers = {}; ///< as of acceptingReceiversOf()
    NodeSet learners = {};  ///< The learners among the receivers.

    static void fields(auto &it, auto &&visit)
    {
        EntryName::fields(it.entry, visit);
        visit("contacts", it.contacts);
        Quorum::fields(it.quorum, visit);
        visit("routine", it.isRoutine);
        visit("_receivers", it.receivers);
        visit("_storingLearners", it.learners);
    }
};

/// A message with new entries for a follower is dropped.
struct EntriesLost {
    static constexpr const char *kName = "entriesLost";

    Index index = {};          ///< of the last one
    std::uint32_t message = 0; ///< its id

    static void fields(auto &it, auto &&visit)
    {
        visit("index", it.index);
        visit("message", it.message);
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
    EntryName entry = {};     ///< the last one
    bool isResent = false;    ///< an earlier message with the first one was dropped
    bool isUncounted = false; ///< the entry is of an older term, so its copies decide nothing
    Term currentTerm = {};    ///< before the message
    bool isSaving = false;    ///< its disk is slow, so the entries are not saved yet

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
        visit("prevLogIndex", it.prevLogIndex);
        visit("prevLogTerm", it.prevLogTerm);
        visit("from", it.from);
        EntryName::fields(it.entry, visit);
        visit("resent", it.isResent);
        visit("uncounted", it.isUncounted);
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
    bool isLevel = false;     ///< its log is the working leader's now
    bool isUncounted = false; ///< as of Stored, for the last entry
    bool isSaving = false;    ///< as of Stored

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("from", it.from);
        visit("to", it.to);
        visit("level", it.isLevel);
        visit("uncounted", it.isUncounted);
        visit("_saving", it.isSaving);
    }
};

struct Committed {
    static constexpr const char *kName = "commit";

    Index from = {};      ///< the first entry that no leader had committed
    Index index = {};     ///< the entry whose copies it counted
    NodeSet counted = {}; ///< empty if the run does not show them
    Quorum quorum = {};
    Term term = {};        ///< of the leader
    Term countedTerm = {}; ///< of the entry at `index`
    bool countsNoop = false;
    std::uint32_t commands = 0; ///< among the entries
    EntryName entry = {};       ///< the last command; without one, the entry at `index`
    bool hasOlder = false;      ///< the entry at `from` is of an older term
    NodeSet members = {};       ///< the voters, if the entries end a change of members
    NodeSet formerVoters =
        {};            ///< then those before that change; empty if the log does not show them
    NodeSet down = {}; ///< the voters that are down
    bool isInLedger = false;
    bool isSafe = false;         ///< Raft's assumptions have held so far
    bool hasMore = false;        ///< other commands are under way
    bool isInLongSeries = false; ///< So many commands follow each other that they are told briefly.
    NodeSet newLearners = {};    ///< The learners that the configuration among the entries adds.

    static void fields(auto &it, auto &&visit)
    {
        visit("from", it.from);
        visit("index", it.index);
        visit("counted", it.counted);
        Quorum::fields(it.quorum, visit);
        visit("term", it.term);
        visit("countedTerm", it.countedTerm);
        visit("noop", it.countsNoop);
        visit("commands", it.commands);
        EntryName::fields(it.entry, visit);
        visit("older", it.hasOlder);
        visit("members", it.members);
        visit("formerVoters", it.formerVoters);
        visit("down", it.down);
        visit("ledger", it.isInLedger);
        visit("safe", it.isSafe);
        visit("more", it.hasMore);
        visit("_long", it.isInLongSeries);
        visit("_newLearners", it.newLearners);
    }
};

/// A leader's commitIndex rises to an index that was committed before.
struct Recommitted {
    static constexpr const char *kName = "recommit";

    Term term = {};
    Index index = {};
    NodeSet counted = {};
    Quorum quorum = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("term", it.term);
        visit("index", it.index);
        visit("counted", it.counted);
        Quorum::fields(it.quorum, visit);
    }
};

/// A follower learns that a command is committed.
struct Learned {
    static constexpr const char *kName = "learn";

    NodeId leader = {};
    Index leaderCommit = {};
    Index commitIndex = {};
    EntryName entry = {}; ///< the last command up to there

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("leaderCommit", it.leaderCommit);
        visit("commitIndex", it.commitIndex);
        EntryName::fields(it.entry, visit);
    }
};

/// An AppendEntries ends before the follower's log does, and deletes nothing.
struct Kept {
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
struct Rejected {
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
struct Refused {
    static constexpr const char *kName = "refuse";

    NodeId leader = {};
    Term term = {};
    Index prevLogIndex = {};
    Term prevLogTerm = {};
    Term ownTerm = {}; ///< of its entry there; 0 if it has none
    Index lastIndex = {};
    bool isHeartbeat = false;
    Term currentTerm = {}; ///< before the message

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("term", it.term);
        visit("prevLogIndex", it.prevLogIndex);
        visit("prevLogTerm", it.prevLogTerm);
        visit("ownTerm", it.ownTerm);
        visit("lastIndex", it.lastIndex);
        visit("heartbeat", it.isHeartbeat);
        visit("currentTerm", it.currentTerm);
    }
};

/// A leader lowers the nextIndex of a follower.
struct WentBack {
    static constexpr const char *kName = "goBack";

    NodeId follower = {};
    Index from = {};
    Index to = {};
    Index matchIndex = {};
    // The refusal's Conflict, if it has let the leader skip entries; otherwise 0.
    Index hintIndex = {};
    Term hintTerm = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("follower", it.follower);
        visit("from", it.from);
        visit("to", it.to);
        visit("matchIndex", it.matchIndex);
        visit("hintIndex", it.hintIndex);
        visit("hintTerm", it.hintTerm);
    }
};

struct Deleted {
    static constexpr const char *kName = "delete";

    NodeId leader = {}; ///< NodeId{} if the cause is not known
    Index from = {};
    Index to = {};
    EntryName entry = {};        ///< the first one
    Term newTerm = {};           ///< of the entry in its place; 0 if there is none
    bool wasUncommitted = false; ///< false also if that is not known
    Index safeCopy = {}; ///< a committed entry that has the same command; 0 if there is none

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("from", it.from);
        visit("to", it.to);
        EntryName::fields(it.entry, visit);
        visit("newTerm", it.newTerm);
        visit("uncommitted", it.wasUncommitted);
        visit("safeCopy", it.safeCopy);
    }
};

struct Installed {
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
struct Outlived {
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
