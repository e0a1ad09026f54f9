#pragma once

#include "model/diagnosis.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// Everything that a finding can be about. resources/docs/own-raft-findings.md describes them.
enum class RuleId : std::uint8_t {
    // Safety.
    StateIsPersistent,
    TermIncreases,
    CommitIncreases,
    OneVote,
    MajorityVotes,
    ElectionSafety,
    StateMachineSafety,
    LeaderCompleteness,
    RequestVote1,
    RequestVote2,
    AppendEntries1,
    AppendEntries2,
    AppendEntries3,
    AppendEntries5,
    CommitMajority,
    CommitOwnTerm,
    LeaderAppendOnly,
    MatchIndex,
    ApplyCommitted,
    ApplyOrder,
    SnapshotSaved,
    LogMatching,
    EntryTerm,
    // Progress.
    MessageAltered,
    UnexportedField,
    RequestFields,
    ReplyFields,
    AppendAccepted,
    SnapshotInstalled,
    SnapshotTaken,
    VotesCounted,
    ElectionStarts,
    LeaderSendsHeartbeats,
    EntriesSent,
    NextIndexRange,
    NeedlessStepDown,
    LockHeld,
    NewerTerm,
    VoteCleared,
    VoteGranted,
    CandidateRestarts,
    ApplyProgress,
    AppliedAfterRestart,
    NextIndexAdjusted,
    LeaderCommitSent,
    FollowerCommit,
    LeaderCommits,
    SilentServer,
    CallHangs,
    ShortTimeout,
    ExcessRpcs,
    SlowBacktracking,
    SplitVotes,
    StartIndex,
    GetState,
    Crash,
    // These follow from other faults.
    NoLeader,
    EntryStuck,
    // These only cost time.
    CandidateFollows,
    ElectionTimer,
    // Mistakes in the set-up.
    SetupRecorder,
    SetupDummyEntry,
    SetupFirstIndex,
    SetupLog,
    SetupEntryTerm,
    SetupCommit,
    SetupCall,
    SetupHandler,
    SetupReply,
    SetupKilled,
    SetupWatch,
    SetupApply,
};

/// The parts of a recording that rules rest on, as bits.
namespace premise {
constexpr unsigned kState = 1U << 0U; ///< every rule needs it
constexpr unsigned kLog = 1U << 1U;
constexpr unsigned kCommitIndex = 1U << 2U;
constexpr unsigned kLastApplied = 1U << 3U;
constexpr unsigned kVotedFor = 1U << 4U;
constexpr unsigned kMatchIndex = 1U << 5U;
constexpr unsigned kTimer = 1U << 6U;
constexpr unsigned kVoteCalls = 1U << 7U;
constexpr unsigned kAppendCalls = 1U << 8U;
constexpr unsigned kSnapshotCalls = 1U << 9U;
constexpr unsigned kVoteHandlers = 1U << 10U;
constexpr unsigned kAppendHandlers = 1U << 11U;
constexpr unsigned kRestarts = 1U << 12U;
constexpr unsigned kApplySteps = 1U << 13U;
constexpr unsigned kSavedSnapshot = 1U << 14U;
} // namespace premise

struct RuleDefinition {
    using CodeByLanguage = std::array<const char *, 3>; ///< in Go, C++ and Python

    RuleId rule;
    const char *id;
    RecordedFinding::Kind kind; ///< unless a finding has its own
    unsigned premises;
    const char *section;
    std::string name;
    std::string advice = {};     ///< the usual cause; of a mistake in the set-up, how to mend it
    CodeByLanguage fixCode = {}; ///< that mend it
};

/// Returns all rules in the order of RuleId, in the user's language. noEntryIndex: the index that
/// stands for no entry in the program, 0 or -1.
[[nodiscard]] std::vector<RuleDefinition> ruleTable(int noEntryIndex = 0);

} // namespace flotilla
