#include "recording/rule_table.h"

#include "text/phrases.h"

namespace flotilla {

std::vector<RuleRow> ruleTable()
{
    using Kind = RecordedFinding::Kind;
    using namespace premise;
    return {
        {RuleId::Persistent, "persistent", Kind::Safety, kRestarts, "§5.1",
         phrase("Recording", "State is persistent"),
         phrase("Recording", "persist() is missing after a change of currentTerm, votedFor or the "
                             "log, or readPersist does not restore it.")},
        {RuleId::TermIncreases, "term-increases", Kind::Safety, 0, "§5.1",
         phrase("Recording", "Terms only increase"),
         phrase("Recording",
                "The term of a message is copied to currentTerm without comparing the two.")},
        {RuleId::CommitIncreases, "commit-increases", Kind::Safety, kCommit, "Figure 2",
         phrase("Recording", "commitIndex only increases"),
         phrase("Recording", "An old request or snapshot sets commitIndex. Set it only if the new "
                             "value is higher.")},
        {RuleId::OneVote, "one-vote", Kind::Safety, kVote, "§5.2",
         phrase("Recording", "One vote a term"),
         phrase("Recording", "votedFor is reset with every change of role. Reset it only when "
                             "currentTerm increases, and check it before each vote.")},
        {RuleId::MajorityVotes, "majority-votes", Kind::Safety, kVoteCalls, "§5.2",
         phrase("Recording", "Votes from a majority"),
         phrase("Recording", "Votes of an earlier election are counted, or half of the votes are "
                             "taken as a majority.")},
        {RuleId::ElectionSafety, "election-safety", Kind::Safety, 0, "§5.2",
         phrase("Recording", "Election Safety"),
         phrase("Recording",
                "A server has voted twice in this term, or a candidate has miscounted.")},
        {RuleId::StateMachineSafety, "state-machine-safety", Kind::Safety, kLog | kCommit, "§5.4.3",
         phrase("Recording", "State Machine Safety"),
         phrase(
             "Recording",
             "An entry was committed too early, or a server with an outdated log became leader.")},
        {RuleId::RequestVote1, "request-vote-1", Kind::Safety, kVoteGots, "§5.1", "RequestVote 1",
         phrase("Recording", "The handler does not return when args.Term < currentTerm.")},
        {RuleId::RequestVote2, "request-vote-2", Kind::Safety, kVoteGots | kLog, "§5.4",
         "RequestVote 2",
         phrase("Recording", "The logs are compared wrongly. Compare the terms of the last entries "
                             "first, and the lengths only if these are equal.")},
        {RuleId::AppendEntries1, "append-entries-1", Kind::Safety, kAppendGots, "§5.1",
         "AppendEntries 1",
         phrase("Recording", "The handler does not return when args.Term < currentTerm.")},
        {RuleId::AppendEntries2, "append-entries-2", Kind::Safety, kAppendGots | kLog, "§5.3",
         "AppendEntries 2",
         phrase("Recording", "The check of prevLogIndex and prevLogTerm is missing or off by one. "
                             "Heartbeats need it too.")},
        {RuleId::AppendEntries3, "append-entries-3", Kind::Safety, kAppendGots | kLog, "§5.3",
         "AppendEntries 3",
         phrase("Recording", "The log is cut after prevLogIndex for every request, even a late "
                             "one. Cut it only at an entry with a different term.")},
        {RuleId::AppendEntries5, "append-entries-5", Kind::Safety, kAppendGots | kLog | kCommit,
         "§5.3", "AppendEntries 5",
         phrase("Recording", "Set commitIndex only after accepting the request, to "
                             "min(leaderCommit, prevLogIndex + len(entries)).")},
        {RuleId::CommitMajority, "commit-majority", Kind::Safety, kLog | kCommit, "§5.3",
         phrase("Recording", "Commit on a majority"),
         phrase("Recording", "matchIndex is too high, or the leader counts itself twice.")},
        {RuleId::CommitOwnTerm, "commit-own-term", Kind::Safety, kLog | kCommit, "§5.4.2",
         phrase("Recording", "Commit of its own term"),
         phrase("Recording", "The condition log[N].term == currentTerm is missing (Figure 8).")},
        {RuleId::LeaderAppendOnly, "leader-append-only", Kind::Safety, kLog, "§5.3",
         phrase("Recording", "Leader Append-Only"),
         phrase("Recording", "A handler changes the log before the server has become a follower.")},
        {RuleId::MatchIndex, "match-index", Kind::Safety,
         kMatch | kLog | kAppendCalls | kSnapshotCalls, "§5.3", "matchIndex",
         phrase("Recording", "Set matchIndex to 0 after an election, and to prevLogIndex + "
                             "len(entries) of the request that was accepted.")},
        {RuleId::ApplyCommitted, "apply-committed", Kind::Safety, kCommit | kApplied, "§5.3",
         phrase("Recording", "Apply what is committed"),
         phrase(
             "Recording",
             "The loop that applies entries runs to the end of the log, or one past commitIndex.")},
        {RuleId::ApplyOrder, "apply-order", Kind::Safety, kApplies, "§5.3",
         phrase("Recording", "Apply in order"),
         phrase("Recording", "Several goroutines send on applyCh. Let a single one send both "
                             "entries and snapshots, in order.")},
        {RuleId::SnapshotSaved, "snapshot-saved", Kind::Safety, kSaved, "§7",
         phrase("Recording", "The snapshot is persistent"),
         phrase("Recording", "persist() saves the state without the snapshot. Pass the current "
                             "snapshot every time.")},
        {RuleId::LockHeld, "lock-held", Kind::Progress, 0, "", phrase("Recording", "Lock held"),
         phrase("Recording", "Unlock before you send on applyCh or call another server, and on "
                             "every path that returns.")},
        {RuleId::NewerTerm, "newer-term", Kind::Progress, 0, "§5.1",
         phrase("Recording", "A newer term makes a follower"),
         phrase("Recording", "The term is compared too late or not at all. Compare it first, in "
                             "every request and every reply.")},
        {RuleId::VoteCleared, "vote-cleared", Kind::Progress, kVote | kVoteGots | kLog, "§5.2",
         phrase("Recording", "A new term clears the vote"),
         phrase("Recording", "votedFor is not reset where currentTerm increases.")},
        {RuleId::VoteGranted, "vote-granted", Kind::Progress, kVote | kVoteGots | kLog, "§5.2",
         phrase("Recording", "A free vote is granted"),
         phrase("Recording", "The logs are compared wrongly. A log that is as up to date as the "
                             "own one is enough.")},
        {RuleId::CandidateRestarts, "candidate-restarts", Kind::Progress, 0, "§5.2",
         phrase("Recording", "A candidate starts again"),
         phrase("Recording", "The election timeout is checked for followers only, or the election "
                             "waits for all replies.")},
        {RuleId::ApplyProgress, "apply-progress", Kind::Progress, kCommit | kApplied, "§5.3",
         phrase("Recording", "Committed entries are applied"),
         phrase("Recording", "The goroutine that applies entries is not woken where commitIndex "
                             "increases, or it is blocked.")},
        {RuleId::AppliedAfterRestart, "applied-after-restart", Kind::Progress, kCommit | kApplied,
         "§7", phrase("Recording", "lastApplied after a restart"),
         phrase("Recording", "Set lastApplied and commitIndex to the last index of the snapshot "
                             "when you read the saved state.")},
        {RuleId::NextIndex, "next-index", Kind::Progress, kAppendCalls, "§5.3",
         phrase("Recording", "nextIndex goes back"),
         phrase("Recording", "A refusal does not lower nextIndex, or the follower's hint leads to "
                             "the same index again.")},
        {RuleId::LeaderCommitSent, "leader-commit-sent", Kind::Progress, kAppendCalls | kCommit,
         "§5.3", phrase("Recording", "leaderCommit is sent"),
         phrase("Recording",
                "LeaderCommit is not filled in, or its name begins with a small letter.")},
        {RuleId::FollowerCommit, "follower-commit", Kind::Progress, kAppendGots | kCommit | kLog,
         "§5.3", phrase("Recording", "Followers commit"),
         phrase("Recording",
                "The handler returns early for heartbeats, before it looks at leaderCommit.")},
        {RuleId::LeaderCommits, "leader-commits", Kind::Progress, kAppendCalls | kCommit | kLog,
         "§5.3", phrase("Recording", "The leader commits"),
         phrase("Recording", "matchIndex is not updated, or the leader does not count itself.")},
        {RuleId::Silent, "silent", Kind::Progress, kVoteCalls | kAppendCalls, "",
         phrase("Recording", "Silent server"),
         phrase("Recording", "Its lock is never released: it sends on applyCh or calls another "
                             "server with the lock, or an Unlock is missing.")},
        {RuleId::ShortTimeout, "short-timeout", Kind::Progress, kAppendCalls | kAppendGots, "§5.6",
         phrase("Recording", "Timeouts and heartbeats"),
         phrase("Recording", "The election timeout is too short, or heartbeats are sent too "
                             "rarely. The timeout has to last several heartbeats.")},
        {RuleId::Flood, "flood", Kind::Hint, kAppendCalls, "", phrase("Recording", "Many messages"),
         phrase("Recording",
                "The heartbeat loop sleeps too little. The labs allow ten heartbeats per second.")},
        {RuleId::SlowBacktracking, "slow-backtracking", Kind::Progress, kAppendCalls, "§5.3",
         phrase("Recording", "Slow backtracking"),
         phrase("Recording", "Figure 2 allows this, but it is too slow for the labs. Let the "
                             "follower name the conflicting term and its first index.")},
        {RuleId::NoLeader, "no-leader", Kind::Progress, 0, "§5.2", phrase("Recording", "No leader"),
         phrase("Recording", "If a majority is connected: timeouts that are not random, or votes "
                             "that are refused or not counted.")},
        {RuleId::EntryStuck, "entry-stuck", Kind::Progress, kLog | kCommit | kAppendCalls, "§5.3",
         phrase("Recording", "Entry not committed"),
         phrase("Recording", "If these servers are connected: the leader does not send them the "
                             "entries that they lack.")},
        {RuleId::CandidateFollows, "candidate-follows", Kind::Progress, kAppendGots, "§5.2",
         phrase("Recording", "Rules for Candidates"),
         phrase("Recording", "The handler changes the role only for a newer term. An equal term "
                             "has to end the candidacy too.")},
        {RuleId::ElectionTimer, "election-timer", Kind::Progress, kTimer | kVoteGots | kAppendGots,
         "§5.2", phrase("Recording", "Election timer"),
         phrase("Recording", "Set the timer only for a request of the current leader, a granted "
                             "vote, and the start of an election.")},
        {RuleId::SetupRecorder,
         "setup-recorder",
         Kind::Setup,
         0,
         "",
         phrase("Recording", "Set-up"),
         {}},
        {RuleId::SetupDummy, "setup-dummy", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording", "Leave out the dummy entry: Log: rf.log[1:]")},
        {RuleId::SetupFirst, "setup-first", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording",
                "Give the index of the first entry in Log: First: rf.lastIncludedIndex + 1")},
        {RuleId::SetupLog, "setup-log", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording",
                "Give the slice of your entries, not a struct around it: Log: rf.log.entries[1:]")},
        {RuleId::SetupEntryTerm, "setup-entry-term", Kind::Setup, 0, "",
         phrase("Recording", "Set-up"),
         phrase("Recording", "Name the field of an entry Term, or get the current recorder "
                             "(flotilla-cli recorder), which finds other names.")},
        {RuleId::SetupCommit, "setup-commit", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording",
                "Give indexes of the whole log: Commit: rf.lastIncludedIndex + rf.commitIndex")},
        {RuleId::SetupCall, "setup-call", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording",
                "Send it with: rf.mu.Call(rf.peers[server], server, method, args, reply)")},
        {RuleId::SetupGot, "setup-got", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording", "Add this line to its handler, after Lock: rf.mu.Got(args, reply)")},
        {RuleId::SetupReply, "setup-reply", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording",
                "Give Got the pointer to the reply, not a copy: rf.mu.Got(args, reply)")},
        {RuleId::SetupKilled, "setup-killed", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording", "Add this line to Kill: rf.mu.Killed()")},
        {RuleId::SetupWatch, "setup-watch", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording", "Move rf.mu.Watch below readPersist.")},
        {RuleId::SetupApply, "setup-apply", Kind::Setup, 0, "", phrase("Recording", "Set-up"),
         phrase("Recording", "Send entries and snapshots with: rf.mu.Apply(rf.applyCh, msg)")},
    };
}

} // namespace flotilla
