#include "own_raft/failure_leads.h"

#include <map>

namespace flotilla {

std::vector<Lead> leadsOf(TestComplaint::Kind complaint)
{
    using enum RuleId;
    using namespace tie;
    switch (complaint) {
    case TestComplaint::Kind::Crash:
        return {{Crash, 0}, {ApplyOrder, kDuring | kWeak}};
    case TestComplaint::Kind::Hang:
        return {{LockHeld, kDuring}, {CallHangs, 0}, {Silent, kDuring}};
    case TestComplaint::Kind::WrongLeader:
        return {{ElectionSafety, kDuring}, {MajorityVotes, kDuring}, {NewerTerm, kDuring | kWeak}};
    case TestComplaint::Kind::Terms:
        return {{NewerTerm, kDuring}, {TermIncreases, kDuring}, {LeaderSends, kDuring}};
    case TestComplaint::Kind::Differs:
        return {{StateMachineSafety, kEntries},
                {LogMatching, kEntries},
                {ApplyCommitted, kEntries},
                {RequestFields, kEntries},
                {MessageAltered, kEntries},
                {RequestVote2, kEntries},
                {CommitMajority, kEntries},
                {CommitOwnTerm, kEntries},
                {AppendEntries1, kEntries},
                {AppendEntries2, kEntries},
                {AppendEntries3, kEntries},
                {AppendEntries5, kEntries},
                {LeaderAppendOnly, kEntries},
                {Persistent, kEntries},
                {LeaderCompleteness, kEntries | kWeak}};
    case TestComplaint::Kind::Order:
        return {{ApplyOrder, kAtServer | kEntries},       {AppliedAfterRestart, kAtServer},
                {SnapshotSaved, kAtServer | kEntries},    {SnapshotInstalled, kAtServer | kEntries},
                {ApplyOrder, kAtServer | kWeak},          {ApplyCommitted, kAtServer | kWeak},
                {Persistent, kAtServer | kNoHint | kWeak}};
    case TestComplaint::Kind::EarlyCommit:
        return {{CommitMajority, kDuring},
                {ApplyCommitted, kDuring},
                {AppendEntries5, kDuring},
                {RequestFields, kDuring | kAppends | kWeak}};
    case TestComplaint::Kind::StartIndex:
        return {{StateMachineSafety, kWeak},
                {CommitMajority, kWeak},
                {RequestVote2, kWeak},
                {StartIndex, 0}};
    case TestComplaint::Kind::Traffic:
        return {{Flood, 0}, {ShortTimeout, kWeak}};
    case TestComplaint::Kind::Snapshot:
        return {{SnapshotSaved, 0}, {SnapshotInstalled, kWeak}};
    case TestComplaint::Kind::LogSize:
        return {{SnapshotTaken, 0}};
    case TestComplaint::Kind::Unknown:
        return {{StateMachineSafety, kWeak},
                {ElectionSafety, kWeak},
                {LeaderCompleteness, kWeak},
                {Persistent, kNamed | kDuring | kWeak}};
    case TestComplaint::Kind::Race:
    case TestComplaint::Kind::NoLeader:
    case TestComplaint::Kind::NoAgreement:
        break;
    }
    return {};
}

std::vector<Lead> leadsOf(Stall::Kind stall)
{
    using enum RuleId;
    using namespace tie;
    switch (stall) {
    case Stall::Kind::NoLeader:
        return {{LockHeld, kDuring},
                {Silent, kDuring},
                {MessageAltered, kDuring | kVotes},
                {RequestFields, kDuring | kVotes},
                {VoteCleared, kDuring},
                {VoteGranted, kDuring},
                {KeepsRole, kDuring},
                {VotesCounted, kDuring},
                {ReplyFields, kDuring | kVotes},
                {LeaderSends, kDuring},
                {CandidateRestarts, kDuring},
                {ElectionStarts, kDuring},
                {TermIncreases, kDuring},
                {MessageAltered, kDuring},
                {NewerTerm, kDuring | kDueVote},
                {SplitVotes, 0},
                {ShortTimeout, 0},
                {NewerTerm, kDuring | kWeak},
                {RequestFields, kDuring | kWeak},
                {ElectionTimer, kDuring | kWeak},
                {FieldName, kWeak}};
    case Stall::Kind::Unstable:
        return {{LockHeld, kDuring},
                {LeaderSends, kDuring},
                {MessageAltered, kDuring},
                {ReplyFields, kDuring},
                {KeepsRole, kDuring},
                {CandidateFollows, kDuring},
                {ShortTimeout, 0},
                {ElectionTimer, kDuring},
                {RequestFields, kDuring | kWeak},
                {TermIncreases, kDuring | kWeak},
                {NewerTerm, kDuring | kWeak}};
    case Stall::Kind::NotTaken:
        return {{LockHeld, kDuring},
                {EntryTerm, kDuring},
                {LeaderAppendOnly, kDuring | kWeak},
                {NewerTerm, kDuring | kWeak},
                {FieldName, kWeak}};
    case Stall::Kind::NotStored:
        return {{LockHeld, kDuring | kAtServer},
                {LockHeld, kDuring | kPeer},
                {Silent, kDuring | kPeer},
                {MessageAltered, kDuring | kPair | kAppends},
                {RequestFields, kDuring | kPair | kAppends},
                {AppendAccepted, kDuring | kPeer},
                {AppendEntries3, kPeer | kEntries},
                {AppendEntries2, kDuring | kPeer},
                {NextIndexRange, kDuring | kPair},
                {SnapshotInstalled, kPeer | kEntries},
                {SnapshotInstalled, kDuring | kPair},
                {NextIndex, kDuring | kPair},
                {SlowBacktracking, kDuring | kPair},
                {MatchIndex, kPair | kTerm | kEntries},
                {EntriesSent, kDuring | kPair},
                {LeaderSends, kDuring | kPair},
                {ReplyFields, kDuring | kPair | kAppends},
                {NewerTerm, kDuring | kPair},
                {TermIncreases, kDuring | kPeer},
                {EntryTerm, kEntries},
                {Persistent, kPeer | kEntries | kWeak},
                {FieldName, kWeak}};
    case Stall::Kind::NotCommitted:
        return {{LockHeld, kDuring | kAtServer},
                {MessageAltered, kDuring | kAppends},
                {ReplyFields, kDuring | kAppends},
                {EntryTerm, kEntries},
                {LeaderCommits, kDuring | kAtServer},
                {AppendAccepted, kDuring},
                {NextIndex, kDuring | kAtServer},
                {CommitIncreases, kDuring | kAtServer},
                {LeaderCommits, kDuring},
                {LeaderSends, kDuring | kAtServer | kWeak}};
    case Stall::Kind::NotLearned:
        return {{LockHeld, kDuring | kAtServer},
                {LockHeld, kDuring | kPeer},
                {MessageAltered, kDuring | kPair | kAppends},
                {RequestFields, kDuring | kPair | kAppends},
                {LeaderCommitSent, kDuring | kPair},
                {FollowerCommit, kDuring | kPeer},
                {AppendAccepted, kDuring | kPeer},
                {NextIndex, kDuring | kPair},
                {SlowBacktracking, kDuring | kPair},
                {SnapshotInstalled, kDuring | kPair},
                {LeaderSends, kDuring | kPair},
                {CommitIncreases, kDuring | kPeer},
                {NewerTerm, kDuring | kPair}};
    case Stall::Kind::NotApplied:
        return {{LockHeld, kDuring | kPeer},
                {AppliedAfterRestart, kPeer},
                {ApplyProgress, kDuring | kPeer}};
    case Stall::Kind::Done:
        break;
    }
    return {{LockHeld, kDuring},
            {LogMatching, kEntries},
            {StateMachineSafety, kEntries},
            {ApplyProgress, kDuring},
            {LogMatching, kWeak},
            {EntryTerm, kWeak},
            {FieldName, kWeak},
            {ApplyOrder, kDuring | kWeak},
            {SnapshotInstalled, kDuring | kWeak},
            {StartIndex, 0},
            {GetState, 0}};
}

std::vector<Lead> leadsOf(RuleId rule)
{
    using enum RuleId;
    using namespace tie;
    static const std::map<RuleId, std::vector<Lead>> kLeads{
        {StateMachineSafety,
         {{RequestFields, kEntries},
          {MessageAltered, kEntries},
          {RequestVote2, kEntries},
          {MajorityVotes, kAtServer | kTerm},
          {CommitMajority, kEntries},
          {CommitOwnTerm, kEntries},
          {AppendEntries1, kEntries},
          {AppendEntries2, kEntries},
          {AppendEntries3, kEntries},
          {AppendEntries5, kEntries},
          {LeaderAppendOnly, kEntries},
          {EntryTerm, kEntries},
          {Persistent, kEntries},
          {LeaderCompleteness, kEntries}}},
        {LeaderCompleteness,
         {{RequestFields, kEntries},
          {MessageAltered, kEntries},
          {RequestVote2, kEntries},
          {MajorityVotes, kAtServer | kTerm},
          {CommitMajority, kEntries},
          {CommitOwnTerm, kEntries},
          {AppendEntries1, kEntries},
          {AppendEntries3, kEntries},
          {AppendEntries5, kEntries},
          {Persistent, kEntries}}},
        {LogMatching,
         {{RequestFields, kEntries},
          {AppendEntries2, kEntries},
          {AppendEntries3, kEntries},
          {ElectionSafety, 0},
          {FieldName, 0}}},
        {CommitMajority, {{MatchIndex, kAtServer | kTerm | kEntries}}},
        {ElectionSafety,
         {{MajorityVotes, kTerm},
          {OneVote, kTerm},
          {Persistent, kTerm},
          {NewerTerm, kAtServer | kTerm},
          {RequestFields, kVotes | kTerm},
          {TermIncreases, kAtServer}}},
        {MajorityVotes, {{NewerTerm, kAtServer | kTerm}}},
        {OneVote, {{OneVote, kAtServer | kTerm}, {TermIncreases, kAtServer}}},
        {Persistent, {{FieldName, 0}}},
        {AppendEntries3, {{FieldName, 0}}},
        {ApplyOrder,
         {{AppendEntries3, kAtServer | kEntries},
          {SnapshotSaved, kAtServer | kEntries},
          {Persistent, kAtServer | kEntries},
          {AppliedAfterRestart, kAtServer},
          {ApplyCommitted, kAtServer | kEntries},
          {SnapshotInstalled, kAtServer | kEntries}}},
        {SnapshotSaved, {{SnapshotSaved, kAtServer}}},
        {NextIndex,
         {{AppendEntries3, kPeer | kEntries},
          {SnapshotInstalled, kPeer | kEntries},
          {MatchIndex, kPair | kTerm | kEntries}}},
        {AppendAccepted, {{RequestFields, kPair | kEntries}}},
        {Crash,
         {{NextIndexRange, kDuring},
          {AppliedAfterRestart, kAtServer | kEntries},
          {AppendEntries5, kAtServer | kEntries},
          {CommitMajority, kAtServer | kEntries},
          {AppendEntries3, kAtServer | kEntries}}},
        {LeaderSends, {{LockHeld, kDuring | kAtServer}}},
        {EntriesSent, {{MatchIndex, kPair | kTerm}}},
        {VotesCounted, {{LockHeld, kDuring | kAtServer}}},
    };
    const auto found = kLeads.find(rule);
    return found == kLeads.end() ? std::vector<Lead>() : found->second;
}

bool isPattern(RuleId rule)
{
    using enum RuleId;
    return rule == SplitVotes || rule == ShortTimeout || rule == SlowBacktracking || rule == Flood
           || rule == Silent;
}

} // namespace flotilla
