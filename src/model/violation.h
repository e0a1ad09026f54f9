#pragma once

#include "core/types.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// One call of a client, from the request to the reply.
struct CalledSpan {
    NodeId client;
    std::string clientName;
    std::string command;
    std::optional<std::string> answer; ///< The result; empty if the client has not received one.
    Instant from;
    /// The time of the reply; empty while the call is open, or if the reply left its outcome
    /// unknown.
    std::optional<Instant> to;
};

/// The ways in which a property can be violated. The comment of each kind lists its
/// Violation::arguments. explain/violation_words.cpp turns them into sentences.
enum class ViolationKind {
    // Found by SafetyMonitor.
    TwoLeaders,      ///< Arguments: server, server, term.
    SecondVoteSent,  ///< Arguments: voter, candidate, term, earlier candidate.
    TermNotSaved,    ///< Arguments: server, term.
    VoteNotSaved,    ///< Arguments: server, candidate, term.
    EntriesNotSaved, ///< Arguments: server, index.
    /// Arguments: command number, client, index, earlier command number, earlier index.
    AppliedTwice,
    LeaderChangedLog,      ///< Arguments: server, term, index.
    LogDiffersFromEarlier, ///< Arguments: server, index, term.
    LogsDiffer,            ///< Arguments: server, index, term, other server.
    LeaderLacksEntries,    ///< Arguments: server, term, index, term of the commit.
    /// Like LeaderLacksEntries, for a server that is no longer the leader of that term.
    LeaderLackedEntries,
    OtherEntriesCommitted, ///< Arguments: server, index.
    CommitOfOlderTerm,     ///< Arguments: server, term, index, term of the entry.
    CommittedOnNoVoter,    ///< Arguments: server, index, number of voters.
    /// Arguments: server, index, names of the voters that have the entry, number of these voters,
    /// number of all voters. In joint consensus, the voters are either the old or the new ones.
    CommittedOnMinority,
    SnapshotBeyondCommit, ///< Arguments: server, lastIncludedIndex, commitIndex.
    SnapshotDiffers,      ///< Arguments: server, lastIncludedIndex.
    TermDecreased,        ///< Arguments: server, old term, new term.
    CommitIndexDecreased, ///< Arguments: server, old index, new index.
    // Found by Linearizability.
    /// Arguments: client, quoted command, the command's log index, and a log index that was already
    /// acknowledged before the command was sent.
    AnsweredOutOfOrder,
    /// No order of the calls in Violation::calls explains their answers. Arguments: the key, and
    /// its value before these calls. There are no arguments if that value is empty or unknown.
    NoOrderOfCalls,
    // Found by LedgerModel.
    LedgerRowDiffers,     ///< Arguments: index, term of the row, leader, term of its entry.
    LedgerRowOfOldLeader, ///< Arguments: leader, index, its term, highest term that has written.
    // Found by TraceChecker.
    VoteChanged,       ///< Arguments: server, earlier candidate, term, candidate.
    VoteCleared,       ///< Arguments: as for VoteChanged; the last one is not used.
    EntriesLost,       ///< Arguments: server, last index, last index before.
    AppliedOutOfOrder, ///< Arguments: server, quoted command, index, index applied before.
    AppliedNotInLog,   ///< Arguments: server, quoted command, index.
    /// Arguments: server, quoted command, index, other server, its quoted command.
    AppliedOtherCommand,
    // Found by a search for failing runs, which checks for progress after the last injected fault.
    NoLeader,
    LeaderDeposed,    ///< Arguments: term.
    ClientUnanswered, ///< Arguments: client, number of the command.
    // The first argument of each of the following kinds is the text to show.
    /// A recorded program broke the rule that Violation::property names. The second argument gives
    /// the consequence, such as "costs progress".
    RuleBroken,
    Other ///< Any other sentence from or about a trace file. Keep this kind last.
};

/// A violation of a checked property, such as a safety property of Figure 3.
struct Violation {
    std::string property;
    ViolationKind kind = ViolationKind::Other;
    std::vector<std::string> arguments = {};
    Instant at = {};
    /// The number of the trace event that states or reveals the violation; 0 if it is not tied to
    /// an event.
    std::uint64_t seq = 0;
    /// The client calls that contradict each other, for the kind NoOrderOfCalls. Empty if the
    /// violation was read from a trace line.
    std::vector<CalledSpan> calls = {};
    /// The index that was committed without a majority, if SafetyMonitor has found this violation
    /// of "Commit on Majority". Otherwise 0.
    Index committed = {};
};

/// A check that was skipped for a part of a run, and the reason.
struct Unchecked {
    enum class Cause {
        ChecksOff, ///< The checks were turned off (`invariants=off`).
        /// Violations were not reported, because they were merely the direct effect of a disabled
        /// rule (see CheckGaps::excuses()). The subjects are servers.
        RuleOff,
        /// Too many calls overlapped to check linearizability. The subjects are keys, and `count`
        /// is the number of unchecked replies.
        Overlap,
        /// A commit became known after the checker had discarded the logs of earlier leaders.
        OldLeaders,
        /// The data of a snapshot, or the entries that it replaced, are unknown. The subjects are
        /// servers.
        Snapshots,
        /// The trace uses a ledger, but does not record which rows the ledger had at the start.
        MissingLedgerRows,
        Unreadable ///< The rest of the trace cannot be read. The subject is the error message.
    };
    static constexpr std::size_t kMostNamed = kMaxServers;

    Cause cause = Cause::ChecksOff;
    std::string property = {}; ///< The property that was not checked; "" for all properties.
    /// The servers, keys or error that `cause` refers to. If the list has more than kMostNamed
    /// items, it may be incomplete.
    std::vector<std::string> subjects = {};
    std::uint64_t count = 1;
};

} // namespace flotilla
