#pragma once

#include "model/story/fact_parts.h"

#include <cstdint>
#include <vector>

namespace flotilla::fact {

/// A leader appends an entry to its log.
struct Appended {
    static constexpr const char *kName = "append";

    EntrySummary entry = {};
    /// The leader and the running servers that accept its term and can exchange messages with it.
    NodeSet reachableServers = {};
    Quorum quorum = {};
    /// True if the autopilot has issued the latest new command, which is usually this entry's.
    bool isAutopilotCommand = false;
    /// The leader and the running servers that receive and accept its messages, even if they cannot
    /// reply.
    NodeSet receivers = {};
    NodeSet learners = {}; ///< The learners among the receivers.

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

    Index index = {}; ///< The index of the last entry in the message.
    std::uint32_t messageId = 0;

    static void fields(auto &it, auto &&visit)
    {
        visit("index", it.index);
        visit("message", it.messageId);
    }
};

/// A voter stores new entries from an AppendEntries whose leaderCommit does not cover them yet.
struct Stored {
    static constexpr const char *kName = "store";

    NodeId leader = {};
    Term term = {}; ///< The term of the AppendEntries.
    Index prevLogIndex = {};
    Term prevLogTerm = {};
    Index from = {};
    EntrySummary entry = {}; ///< The last of the stored entries.
    /// True if the working leader is known to have resent these entries after a drop.
    bool isResent = false;
    /// True if `entry` is uncommitted and from an older term, so that a majority of copies does not
    /// commit it (§5.4.2). False if the sender has Rule::CurrentTermCommit disabled.
    bool isUncommittedOlderTerm = false;
    Term currentTerm = {}; ///< The voter's term before it handled the message.
    /// True if the voter's disk is slow, so that the entries are not saved yet.
    bool isSaving = false;
    /// True if confirmations cannot commit `entry` until the leader's slow disk has saved it too.
    bool isLeaderSaving = false;
    bool isCommitted = false; ///< True if `entry` was committed before the voter stored it.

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
        visit("_leaderSaving", it.isLeaderSaving);
        visit("_committed", it.isCommitted);
    }
};

/// A follower gets entries that it had missed.
struct CaughtUp {
    static constexpr const char *kName = "catchUp";

    NodeId leader = {};
    Index from = {};
    Index to = {};
    /// True if the sender is the working leader, and the follower's log now equals the sender's.
    bool matchesLeaderLog = false;
    /// True if the entry at `to` is uncommitted and from an older term, so that a majority of
    /// copies does not commit it (§5.4.2). False if the sender has Rule::CurrentTermCommit
    /// disabled.
    bool isUncommittedOlderTerm = false;
    /// True if the follower's disk is slow, so that the entries are not saved yet.
    bool isSaving = false;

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

/// A leader commits entries that were not known to be committed before.
struct Committed {
    static constexpr const char *kName = "commit";

    Index from = {};  ///< The index of the first newly committed entry.
    Index index = {}; ///< The new commitIndex: the entry whose copies the leader has counted.
    /// The servers whose copies the leader has counted; empty if the run does not show them.
    NodeSet countedServers = {};
    Quorum quorum = {};
    Term term = {};             ///< The leader's term.
    Term countedEntryTerm = {}; ///< The term of the entry at `index`.
    bool countsNoop = false;
    /// The number of newly committed commands in the leader's log, without etcd's housekeeping.
    std::uint32_t commandCount = 0;
    /// The entry by which a caption names this commit: the last newly committed command, or else
    /// the last entry. etcd's housekeeping entries are skipped, unless the commit has only such
    /// entries and no-ops.
    EntrySummary entry = {};
    /// True if the leader's log shows that the first newly committed entry is from an older term.
    bool includesOlderTerm = false;
    /// The voters after the membership change that this commit completes. Empty if the commit
    /// includes no configuration, or if its last one is a joint configuration.
    NodeSet resultingVoters = {};
    /// The voters before the membership change that this commit completes. Empty if there is no
    /// such change, or if the log no longer shows them.
    NodeSet formerVoters = {};
    NodeSet downVoters = {};
    /// True if the run's ledger has accepted the commit. The file leader_logs.db may still lack it.
    bool isInLedger = false;
    /// True if Raft's guarantees are known to apply (see Chronicler::assumptionsHold()).
    bool assumptionsHold = false;
    /// True if a command is committed, and the leader's next entry is a command too. In a long
    /// series, a waiting client can also make it true (see Chronicler::hasOpenCommand()).
    bool hasMoreCommands = false;
    /// True if the commit counts as part of a long series (see Chronicler::isLongCommandSeries()).
    /// While more commands follow, the routine steps of such a series get no captions.
    bool isInLongSeries = false;
    /// The learners that the last newly committed configuration adds, as in
    /// EntrySummary::addedLearners. Empty if the commit includes no configuration.
    NodeSet newLearners = {};
    /// For each client, the highest serial number among its commands that have been committed so
    /// far. Indexed by NodeId::clientPlace(); a missing item counts as 0.
    std::vector<std::uint64_t> clientOps = {};
    /// The last command that an earlier leader has committed, if this leader learns of that commit
    /// only through this one. Otherwise, or if Raft's guarantees may not apply, its text is empty.
    Excerpt learnedCommand = {};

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
        visit("_clientOps", it.clientOps);
        visit("learned", it.learnedCommand);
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
    EntrySummary entry = {}; ///< The last command at or before `commitIndex`.

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("leaderCommit", it.leaderCommit);
        visit("commitIndex", it.commitIndex);
        EntrySummary::fields(it.entry, visit);
    }
};

/// A follower learns that the configuration which takes away its vote is committed.
struct LearnedRemoval {
    static constexpr const char *kName = "learnRemoval";

    Index index = {}; ///< The index of that configuration.

    static void fields(auto &it, auto &&visit) { visit("index", it.index); }
};

/// A follower gets a late AppendEntries that ends before the end of its log. Nothing conflicts, so
/// the follower keeps its later entries.
struct KeptEntries {
    static constexpr const char *kName = "keep";

    NodeId leader = {};
    Index index = {}; ///< The last index that the message covers.
    Index lastIndex = {};

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("index", it.index);
        visit("lastIndex", it.lastIndex);
    }
};

/// A server rejects an AppendEntries because the message's term is outdated.
struct RejectedStaleLeader {
    static constexpr const char *kName = "reject";

    NodeId leader = {};
    Term term = {}; ///< The term of the AppendEntries.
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
    /// The term of the follower's entry at `prevLogIndex`; 0 if it has no entry there.
    Term followerTermAtPrevIndex = {};
    Index lastIndex = {};
    bool isHeartbeat = false;
    Term currentTerm = {}; ///< The follower's term before it handled the message.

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
    // The conflict hint of the follower's reply, if a built-in leader has used it to skip entries.
    // Otherwise both are 0.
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

/// A server deletes entries from the end of its log.
struct DeletedEntries {
    static constexpr const char *kName = "delete";

    /// The leader whose AppendEntries caused the deletion; NodeId{} if the cause is unknown.
    NodeId leader = {};
    Index from = {};
    Index to = {};
    EntrySummary entry = {}; ///< The first deleted entry.
    /// The term of the entry that is now at `from`; 0 if the log ends before that index.
    Term newTerm = {};
    /// True if the deleted entries are known to be uncommitted. A later leader that still has them
    /// may yet commit them (Figure 8).
    bool wasUncommitted = false;
    /// The index at which a server knows the same client command as `entry` to be committed; 0 if
    /// no such copy was found.
    Index committedCopyIndex = {};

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

/// A follower gets the first of several chunks of a snapshot.
struct ReceivingSnapshot {
    static constexpr const char *kName = "firstChunk";

    NodeId leader = {};
    Index index = {}; ///< The snapshot's lastIncludedIndex.
    /// True if the same leader has sent an older snapshot, and the follower has no later entry.
    bool followsOlderOne = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("index", it.index);
        visit("_again", it.followsOlderOne);
    }
};

/// A follower has got the last chunk of a snapshot, and installs the snapshot.
struct InstalledSnapshot {
    static constexpr const char *kName = "install";

    NodeId leader = {};
    Index index = {}; ///< The snapshot's lastIncludedIndex.
    /// The range of discarded entries that are known to be uncommitted. Both indexes are 0 if no
    /// such entry is known.
    Index uncommittedFrom = {};
    Index uncommittedTo = {};
    /// True if the follower's disk is slow, so that the snapshot is not saved yet.
    bool isSaving = false;
    /// As in ReceivingSnapshot, for a snapshot that has had no such fact.
    bool followsOlderOne = false;

    static void fields(auto &it, auto &&visit)
    {
        visit("leader", it.leader);
        visit("index", it.index);
        visit("uncommittedFrom", it.uncommittedFrom);
        visit("uncommittedTo", it.uncommittedTo);
        visit("saving", it.isSaving);
        visit("_again", it.followsOlderOne);
    }
};

/// A follower's slow disk completes the save of an installed snapshot.
struct SavedSnapshot {
    static constexpr const char *kName = "snapshotSaved";

    Index index = {}; ///< The snapshot's lastIncludedIndex.

    static void fields(auto &it, auto &&visit) { visit("index", it.index); }
};

/// A server takes a snapshot of its state.
struct Compacted {
    static constexpr const char *kName = "snapshot";

    Index index = {}; ///< The snapshot's lastIncludedIndex.

    static void fields(auto &it, auto &&visit) { visit("index", it.index); }
};

/// Notes that a follower has just handled a message from a former leader. The sender led when it
/// sent the message, but no longer leads in `term`.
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
