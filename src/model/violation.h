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
    std::optional<std::string> answer; ///< empty if the client has no result
    Instant from;
    std::optional<Instant> to; ///< empty while the call is open
};

/// The ways in which a property can be violated, each with its arguments.
/// explain/violation_words.cpp has their sentences.
enum class ViolationKind {
    // Found by SafetyMonitor.
    TwoLeaders,            ///< server, server, term
    SecondVoteSent,        ///< voter, candidate, term, earlier candidate
    TermNotSaved,          ///< server, term
    VoteNotSaved,          ///< server, candidate, term
    EntriesNotSaved,       ///< server, index
    AppliedTwice,          ///< number of the command, client, index, earlier number, its index
    LeaderChangedLog,      ///< server, term, index
    LogDiffersFromEarlier, ///< server, index, term
    LogsDiffer,            ///< server, index, term, other server
    LeaderLacksEntries,    ///< server, term, index, term of the commit
    LeaderLackedEntries,   ///< the same, of a server that no longer leads that term
    OtherEntriesCommitted, ///< server, index
    CommitOfOlderTerm,     ///< server, term, index, term of the entry
    CommittedOnNoVoter,    ///< server, index, number of voters
    CommittedOnMinority,   ///< server, index, voters with the entry, their number, number of all
    SnapshotBeyondCommit,  ///< server, lastIncludedIndex, commitIndex
    SnapshotDiffers,       ///< server, lastIncludedIndex
    TermDecreased,         ///< server, old term, new term
    CommitIndexDecreased,  ///< server, old index, new index
    // Found by Linearizability.
    AnsweredOutOfOrder, ///< client, quoted command, its index, index answered before
    NoOrderOfCalls,     ///< key and its earlier value, if it had one; see Violation::calls
    // Found by LedgerModel.
    LedgerRowDiffers,     ///< index, term of the row, leader, term of its entry
    LedgerRowOfOldLeader, ///< leader, index, its term, highest term that has written
    // Found by TraceChecker.
    VoteChanged,         ///< server, earlier candidate, term, candidate
    VoteCleared,         ///< server, earlier candidate, term
    EntriesLost,         ///< server, last index, last index before
    AppliedOutOfOrder,   ///< server, quoted command, index, index applied before
    AppliedNotInLog,     ///< server, quoted command, index
    AppliedOtherCommand, ///< server, quoted command, index, other server, its quoted command
    // Found by a search, after the last fault.
    NoLeader,
    LeaderDeposed,    ///< term
    ClientUnanswered, ///< client, number of the command
    // These have a finished sentence as their argument.
    RuleBroken, ///< by a recorded program; Violation::property names the rule
    Other       ///< any other sentence from or about a trace file; keep it last
};

/// A violation of a safety property (§5, Figure 3).
struct Violation {
    std::string property;
    ViolationKind kind = ViolationKind::Other;
    std::vector<std::string> arguments = {};
    Instant at = {};
    std::uint64_t seq = 0;              ///< of its event
    std::vector<CalledSpan> calls = {}; ///< that contradict each other
    Index committed = {};               ///< of Commit on Majority: the entry that lacks one
};

/// A part of a run that a checker has not judged.
struct Unchecked {
    enum class Cause {
        ChecksOff,         ///< invariants=off
        RuleOff,           ///< a violation that only repeats this was left out; subjects: servers
        Overlap,           ///< the calls have too many orders; subjects: keys, count: replies
        OldLeaders,        ///< a commit became known after their logs were forgotten
        Snapshots,         ///< their data, or that of their entries, is unknown; subjects: servers
        MissingLedgerRows, ///< a trace lacks those that its run began with
        Unreadable         ///< the rest of a trace; subjects: the error
    };
    static constexpr std::size_t kMostNamed = kMaxServers;

    Cause cause = Cause::ChecksOff;
    std::string property = {};              ///< "" if it concerns all
    std::vector<std::string> subjects = {}; ///< more than kMostNamed mean that some are missing
    std::uint64_t count = 1;
};

} // namespace flotilla
