#include "own_raft/cause_rules.h"

#include <map>

namespace flotilla {

std::vector<CauseRule> causeRulesOf(TestComplaint::Kind complaint)
{
    using enum RuleId;
    using namespace cause_condition;
    switch (complaint) {
    case TestComplaint::Kind::Crash:
        return {{Crash, 0}, {ApplyOrder, kOverlapsInTime | kOnlyPossibleCause}};
    case TestComplaint::Kind::Hang:
        return {{LockHeld, kOverlapsInTime}, {CallHangs, 0}, {SilentServer, kOverlapsInTime}};
    case TestComplaint::Kind::IllegitimateLeader:
        return {{ElectionSafety, kOverlapsInTime},
                {MajorityVotes, kOverlapsInTime},
                {NewerTerm, kOverlapsInTime | kOnlyPossibleCause}};
    case TestComplaint::Kind::TermDisagreement:
        return {{NewerTerm, kOverlapsInTime},
                {TermIncreases, kOverlapsInTime},
                {LeaderSendsHeartbeats, kOverlapsInTime}};
    case TestComplaint::Kind::AppliedMismatch:
        return {{StateMachineSafety, kSameEntries},
                {LogMatching, kSameEntries},
                {ApplyCommitted, kSameEntries},
                {RequestFields, kSameEntries},
                {MessageAltered, kSameEntries},
                {RequestVote2, kSameEntries},
                {CommitMajority, kSameEntries},
                {CommitOwnTerm, kSameEntries},
                {AppendEntries1, kSameEntries},
                {AppendEntries2, kSameEntries},
                {AppendEntries3, kSameEntries},
                {AppendEntries5, kSameEntries},
                {LeaderAppendOnly, kSameEntries},
                {StateIsPersistent, kSameEntries},
                {LeaderCompleteness, kSameEntries | kOnlyPossibleCause}};
    case TestComplaint::Kind::ApplyOutOfOrder:
        return {{ApplyOrder, kBrokenBySymptomServer | kSameEntries},
                {AppliedAfterRestart, kBrokenBySymptomServer},
                {SnapshotSaved, kBrokenBySymptomServer | kSameEntries},
                {SnapshotInstalled, kBrokenBySymptomServer | kSameEntries},
                {ApplyOrder, kBrokenBySymptomServer | kOnlyPossibleCause},
                {ApplyCommitted, kBrokenBySymptomServer | kOnlyPossibleCause},
                {StateIsPersistent,
                 kBrokenBySymptomServer | kFindingIsProgramFault | kOnlyPossibleCause}};
    case TestComplaint::Kind::EarlyCommit:
        return {{CommitMajority, kOverlapsInTime},
                {ApplyCommitted, kOverlapsInTime},
                {AppendEntries5, kOverlapsInTime},
                {RequestFields, kOverlapsInTime | kNotAboutVoteRequest | kOnlyPossibleCause}};
    case TestComplaint::Kind::StartIndex:
        return {{StateMachineSafety, kOnlyPossibleCause},
                {CommitMajority, kOnlyPossibleCause},
                {RequestVote2, kOnlyPossibleCause},
                {StartIndex, 0}};
    case TestComplaint::Kind::TooManyOrTooFewRpcs:
        return {{ExcessRpcs, 0}, {ShortTimeout, kOnlyPossibleCause}};
    case TestComplaint::Kind::Snapshot:
        return {{SnapshotSaved, 0}, {SnapshotInstalled, kOnlyPossibleCause}};
    case TestComplaint::Kind::LogTooLarge:
        return {{SnapshotTaken, 0}};
    case TestComplaint::Kind::Unknown:
        return {{StateMachineSafety, kOnlyPossibleCause},
                {ElectionSafety, kOnlyPossibleCause},
                {LeaderCompleteness, kOnlyPossibleCause},
                {StateIsPersistent, kBrokenByNamedServer | kOverlapsInTime | kOnlyPossibleCause}};
    case TestComplaint::Kind::Race:
    case TestComplaint::Kind::NoLeader:
    case TestComplaint::Kind::NoAgreement:
        break;
    }
    return {};
}

std::vector<CauseRule> causeRulesOf(Stall::Kind stall)
{
    using enum RuleId;
    using namespace cause_condition;
    switch (stall) {
    case Stall::Kind::NoLeader:
        return {{LockHeld, kOverlapsInTime},
                {SilentServer, kOverlapsInTime},
                {MessageAltered, kOverlapsInTime | kAboutVoteRequest},
                {RequestFields, kOverlapsInTime | kAboutVoteRequest},
                {VoteCleared, kOverlapsInTime},
                {VoteGranted, kOverlapsInTime},
                {NeedlessStepDown, kOverlapsInTime},
                {VotesCounted, kOverlapsInTime},
                {ReplyFields, kOverlapsInTime | kAboutVoteRequest},
                {LeaderSendsHeartbeats, kOverlapsInTime},
                {CandidateRestarts, kOverlapsInTime},
                {ElectionStarts, kOverlapsInTime},
                {TermIncreases, kOverlapsInTime},
                {MessageAltered, kOverlapsInTime},
                {NewerTerm, kOverlapsInTime | kRefusesUpToDateLog},
                {SplitVotes, 0},
                {ShortTimeout, 0},
                {NewerTerm, kOverlapsInTime | kOnlyPossibleCause},
                {RequestFields, kOverlapsInTime | kOnlyPossibleCause},
                {ElectionTimer, kOverlapsInTime | kOnlyPossibleCause},
                {UnexportedField, kOnlyPossibleCause}};
    case Stall::Kind::UnstableLeader:
        return {{LockHeld, kOverlapsInTime},
                {LeaderSendsHeartbeats, kOverlapsInTime},
                {MessageAltered, kOverlapsInTime},
                {ReplyFields, kOverlapsInTime},
                {NeedlessStepDown, kOverlapsInTime},
                {CandidateFollows, kOverlapsInTime},
                {ShortTimeout, 0},
                {ElectionTimer, kOverlapsInTime},
                {RequestFields, kOverlapsInTime | kOnlyPossibleCause},
                {TermIncreases, kOverlapsInTime | kOnlyPossibleCause},
                {NewerTerm, kOverlapsInTime | kOnlyPossibleCause}};
    case Stall::Kind::CommandMissing:
        return {{LockHeld, kOverlapsInTime},
                {EntryTerm, kOverlapsInTime},
                {LeaderAppendOnly, kOverlapsInTime | kOnlyPossibleCause},
                {NewerTerm, kOverlapsInTime | kOnlyPossibleCause},
                {UnexportedField, kOnlyPossibleCause}};
    case Stall::Kind::NotReplicated:
        return {
            {LockHeld, kOverlapsInTime | kBrokenBySymptomServer},
            {LockHeld, kOverlapsInTime | kBrokenByPeer},
            {SilentServer, kOverlapsInTime | kBrokenByPeer},
            {MessageAltered, kOverlapsInTime | kBrokenBetweenServerAndPeer | kNotAboutVoteRequest},
            {RequestFields, kOverlapsInTime | kBrokenBetweenServerAndPeer | kNotAboutVoteRequest},
            {AppendAccepted, kOverlapsInTime | kBrokenByPeer},
            {AppendEntries3, kBrokenByPeer | kSameEntries},
            {AppendEntries2, kOverlapsInTime | kBrokenByPeer},
            {NextIndexRange, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {SnapshotInstalled, kBrokenByPeer | kSameEntries},
            {SnapshotInstalled, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {NextIndexAdjusted, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {SlowBacktracking, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {MatchIndex, kBrokenBetweenServerAndPeer | kSameTerm | kSameEntries},
            {EntriesSent, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {LeaderSendsHeartbeats, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {ReplyFields, kOverlapsInTime | kBrokenBetweenServerAndPeer | kNotAboutVoteRequest},
            {NewerTerm, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {TermIncreases, kOverlapsInTime | kBrokenByPeer},
            {EntryTerm, kSameEntries},
            {StateIsPersistent, kBrokenByPeer | kSameEntries | kOnlyPossibleCause},
            {UnexportedField, kOnlyPossibleCause}};
    case Stall::Kind::NotCommitted:
        return {
            {LockHeld, kOverlapsInTime | kBrokenBySymptomServer},
            {MessageAltered, kOverlapsInTime | kNotAboutVoteRequest},
            {ReplyFields, kOverlapsInTime | kNotAboutVoteRequest},
            {EntryTerm, kSameEntries},
            {LeaderCommits, kOverlapsInTime | kBrokenBySymptomServer},
            {AppendAccepted, kOverlapsInTime},
            {NextIndexAdjusted, kOverlapsInTime | kBrokenBySymptomServer},
            {CommitIncreases, kOverlapsInTime | kBrokenBySymptomServer},
            {LeaderCommits, kOverlapsInTime},
            {LeaderSendsHeartbeats, kOverlapsInTime | kBrokenBySymptomServer | kOnlyPossibleCause}};
    case Stall::Kind::CommitNotLearned:
        return {
            {LockHeld, kOverlapsInTime | kBrokenBySymptomServer},
            {LockHeld, kOverlapsInTime | kBrokenByPeer},
            {MessageAltered, kOverlapsInTime | kBrokenBetweenServerAndPeer | kNotAboutVoteRequest},
            {RequestFields, kOverlapsInTime | kBrokenBetweenServerAndPeer | kNotAboutVoteRequest},
            {LeaderCommitSent, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {FollowerCommit, kOverlapsInTime | kBrokenByPeer},
            {AppendAccepted, kOverlapsInTime | kBrokenByPeer},
            {NextIndexAdjusted, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {SlowBacktracking, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {SnapshotInstalled, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {LeaderSendsHeartbeats, kOverlapsInTime | kBrokenBetweenServerAndPeer},
            {CommitIncreases, kOverlapsInTime | kBrokenByPeer},
            {NewerTerm, kOverlapsInTime | kBrokenBetweenServerAndPeer}};
    case Stall::Kind::NotApplied:
        return {{LockHeld, kOverlapsInTime | kBrokenByPeer},
                {AppliedAfterRestart, kBrokenByPeer},
                {ApplyProgress, kOverlapsInTime | kBrokenByPeer}};
    case Stall::Kind::AllApplied:
        break;
    }
    return {{LockHeld, kOverlapsInTime},
            {LogMatching, kSameEntries},
            {StateMachineSafety, kSameEntries},
            {ApplyProgress, kOverlapsInTime},
            {LogMatching, kOnlyPossibleCause},
            {EntryTerm, kOnlyPossibleCause},
            {UnexportedField, kOnlyPossibleCause},
            {ApplyOrder, kOverlapsInTime | kOnlyPossibleCause},
            {SnapshotInstalled, kOverlapsInTime | kOnlyPossibleCause},
            {StartIndex, 0},
            {GetState, 0}};
}

std::vector<CauseRule> causeRulesOf(RuleId rule)
{
    using enum RuleId;
    using namespace cause_condition;
    static const std::map<RuleId, std::vector<CauseRule>> kCauseRules{
        {StateMachineSafety,
         {{RequestFields, kSameEntries},
          {MessageAltered, kSameEntries},
          {RequestVote2, kSameEntries},
          {MajorityVotes, kBrokenBySymptomServer | kSameTerm},
          {CommitMajority, kSameEntries},
          {CommitOwnTerm, kSameEntries},
          {AppendEntries1, kSameEntries},
          {AppendEntries2, kSameEntries},
          {AppendEntries3, kSameEntries},
          {AppendEntries5, kSameEntries},
          {LeaderAppendOnly, kSameEntries},
          {EntryTerm, kSameEntries},
          {StateIsPersistent, kSameEntries},
          {LeaderCompleteness, kSameEntries}}},
        {LeaderCompleteness,
         {{RequestFields, kSameEntries},
          {MessageAltered, kSameEntries},
          {RequestVote2, kSameEntries},
          {MajorityVotes, kBrokenBySymptomServer | kSameTerm},
          {CommitMajority, kSameEntries},
          {CommitOwnTerm, kSameEntries},
          {AppendEntries1, kSameEntries},
          {AppendEntries3, kSameEntries},
          {AppendEntries5, kSameEntries},
          {StateIsPersistent, kSameEntries}}},
        {LogMatching,
         {{RequestFields, kSameEntries},
          {AppendEntries2, kSameEntries},
          {AppendEntries3, kSameEntries},
          {ElectionSafety, 0},
          {UnexportedField, 0}}},
        {CommitMajority, {{MatchIndex, kBrokenBySymptomServer | kSameTerm | kSameEntries}}},
        {ElectionSafety,
         {{MajorityVotes, kSameTerm},
          {OneVote, kSameTerm},
          {StateIsPersistent, kSameTerm},
          {NewerTerm, kBrokenBySymptomServer | kSameTerm},
          {RequestFields, kAboutVoteRequest | kSameTerm},
          {TermIncreases, kBrokenBySymptomServer}}},
        {MajorityVotes, {{NewerTerm, kBrokenBySymptomServer | kSameTerm}}},
        {OneVote,
         {{OneVote, kBrokenBySymptomServer | kSameTerm}, {TermIncreases, kBrokenBySymptomServer}}},
        {StateIsPersistent, {{UnexportedField, 0}}},
        {AppendEntries3, {{UnexportedField, 0}}},
        {ApplyOrder,
         {{AppendEntries3, kBrokenBySymptomServer | kSameEntries},
          {SnapshotSaved, kBrokenBySymptomServer | kSameEntries},
          {StateIsPersistent, kBrokenBySymptomServer | kSameEntries},
          {AppliedAfterRestart, kBrokenBySymptomServer},
          {ApplyCommitted, kBrokenBySymptomServer | kSameEntries},
          {SnapshotInstalled, kBrokenBySymptomServer | kSameEntries}}},
        {SnapshotSaved, {{SnapshotSaved, kBrokenBySymptomServer}}},
        {NextIndexAdjusted,
         {{AppendEntries3, kBrokenByPeer | kSameEntries},
          {SnapshotInstalled, kBrokenByPeer | kSameEntries},
          {MatchIndex, kBrokenBetweenServerAndPeer | kSameTerm | kSameEntries}}},
        {AppendAccepted, {{RequestFields, kBrokenBetweenServerAndPeer | kSameEntries}}},
        {Crash,
         {{NextIndexRange, kOverlapsInTime},
          {AppliedAfterRestart, kBrokenBySymptomServer | kSameEntries},
          {AppendEntries5, kBrokenBySymptomServer | kSameEntries},
          {CommitMajority, kBrokenBySymptomServer | kSameEntries},
          {AppendEntries3, kBrokenBySymptomServer | kSameEntries}}},
        {LeaderSendsHeartbeats, {{LockHeld, kOverlapsInTime | kBrokenBySymptomServer}}},
        {EntriesSent, {{MatchIndex, kBrokenBetweenServerAndPeer | kSameTerm}}},
        {VotesCounted, {{LockHeld, kOverlapsInTime | kBrokenBySymptomServer}}},
    };
    const auto found = kCauseRules.find(rule);
    return found == kCauseRules.end() ? std::vector<CauseRule>() : found->second;
}

bool isPatternRatherThanViolation(RuleId rule)
{
    using enum RuleId;
    return rule == SplitVotes || rule == ShortTimeout || rule == SlowBacktracking
           || rule == ExcessRpcs || rule == SilentServer;
}

} // namespace flotilla
