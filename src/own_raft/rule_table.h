#pragma once

#include "model/diagnosis.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// The rules that a finding can refer to. resources/docs/own-raft-findings.md describes them.
enum class RuleId : std::uint8_t {
    // Mostly safety.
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
    // Mostly progress.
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
    // Symptoms that result from other faults.
    NoLeader,
    EntryStuck,
    // Faults that usually just slow the cluster down.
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

/// Bit flags for the parts of a recording that a rule needs. A rule is skipped if one of its parts
/// is distrusted; see Evidence::distrustPremises().
namespace premise {
/// The term and role. Almost every rule needs them, even if its `premises` do not include them.
constexpr unsigned kState = 1U << 0U;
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
    using CodeByLanguage = std::array<const char *, 3>; ///< The same code in Go, C++ and Python.

    RuleId rule;
    const char *id;
    RecordedFinding::Kind kind; ///< The default kind, which a single finding may override.
    unsigned premises;
    const char *section;
    std::string name;
    /// The usual cause of the fault. For a mistake in the set-up, how to correct it. It is "" if
    /// the rule has no general advice.
    std::string advice = {};
    /// For a mistake in the set-up, the code that corrects it. The pointers are null if the rule
    /// has no such code.
    CodeByLanguage fixCode = {};
};

/// Returns all rules in the order of RuleId, with texts in the user's language. `noEntryIndex` is
/// the index that means "no entry" in the recorded program: 0 or -1.
[[nodiscard]] std::vector<RuleDefinition> ruleTable(int noEntryIndex = 0);

} // namespace flotilla
