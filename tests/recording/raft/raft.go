package raft

import (
	"math/rand"
	"sync/atomic"
	"time"
)

// Mistakes that students make. Each is a switch, so that a test can prove that it is named.
const (
	right             = ""
	forgetsVote       = "votedFor is not persistent"
	votesTwice        = "votedFor is not looked at"
	votesForAll       = "logs are not compared before a vote"
	wins              = "half of the votes are enough"
	obeysOldLeader    = "the term of AppendEntries is not looked at"
	leavesHoles       = "the entry before the new ones is not looked at"
	truncates         = "the log is cut although nothing conflicts"
	commitsTooMuch    = "commitIndex is leaderCommit"
	commitsOld        = "entries of older terms are committed by counting"
	setsTimerTooOften = "every RequestVote sets the election timer"
	ignoresNewerTerm  = "the term of replies is not looked at"
)

const (
	heartbeat   = 10 * time.Millisecond
	mostEntries = 3 // in a message
)

type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

type Entry struct {
	Term    int
	Command interface{}
}

// Disk is what survives a crash.
type Disk struct {
	term, vote int
	log        []Entry
	snapshot   int
}

type Raft struct {
	mu    Watched
	peers []*End
	me    int
	dead  int32
	bug   string
	disk  *Disk

	role        Role
	currentTerm int
	votedFor    int
	log         []Entry // log[0] stands for the snapshot
	snapshot    int     // index of log[0]
	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int
	votes       int
	heard       time.Time
	timeout     time.Duration
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}
type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}
type AppendEntriesReply struct {
	Term, NextIndex int
	Success         bool
}
type InstallSnapshotArgs struct{ Term, LeaderId, LastIncludedIndex, LastIncludedTerm int }
type InstallSnapshotReply struct{ Term int }

func Make(peers []*End, me int, disk *Disk, bug string) *Raft {
	rf := &Raft{peers: peers, me: me, disk: disk, bug: bug, votedFor: -1, log: []Entry{{}}}
	if disk.log != nil {
		rf.currentTerm, rf.votedFor, rf.snapshot = disk.term, disk.vote, disk.snapshot
		rf.log = append([]Entry{}, disk.log...)
		rf.commitIndex, rf.lastApplied = rf.snapshot, rf.snapshot
	}
	rf.setTimer()
	rf.mu.Watch(me, peers, func() Seen {
		return Seen{Term: rf.currentTerm, Vote: rf.votedFor, Leader: rf.role == Leader, Candidate: rf.role == Candidate,
			Commit: rf.commitIndex, Applied: rf.lastApplied, Log: rf.log[1:], First: rf.snapshot + 1,
			Next: rf.nextIndex, Match: rf.matchIndex, Timer: rf.heard}
	})
	go rf.ticker()
	return rf
}

func (rf *Raft) Kill() {
	atomic.StoreInt32(&rf.dead, 1)
	rf.mu.Killed()
}

// Start appends a command, if this server is the leader.
func (rf *Raft) Start(command interface{}) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != Leader {
		return false
	}
	rf.log = append(rf.log, Entry{rf.currentTerm, command})
	rf.persist()
	return true
}

// Snapshot replaces all applied entries but the last few.
func (rf *Raft) Snapshot() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if last := rf.lastApplied - 2; last > rf.snapshot && last <= rf.lastIndex() {
		rf.log = append([]Entry{}, rf.log[last-rf.snapshot:]...)
		rf.snapshot = last
		rf.persist()
	}
}

func (rf *Raft) persist() {
	vote := rf.votedFor
	if rf.bug == forgetsVote {
		vote = -1
	}
	*rf.disk = Disk{rf.currentTerm, vote, append([]Entry{}, rf.log...), rf.snapshot}
}

func (rf *Raft) setTimer() {
	rf.heard = time.Now()
	rf.timeout = heartbeat*5 + time.Duration(rand.Int63n(int64(heartbeat*5)))
}

func (rf *Raft) lastIndex() int { return rf.snapshot + len(rf.log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.log[index-rf.snapshot].Term }

func (rf *Raft) follow(term int) {
	if term > rf.currentTerm {
		rf.currentTerm, rf.votedFor = term, -1
		rf.persist()
	}
	if rf.role == Leader {
		rf.setTimer()
	}
	rf.role = Follower
}

func (rf *Raft) ticker() {
	for atomic.LoadInt32(&rf.dead) == 0 {
		rf.mu.Lock()
		if rf.role == Leader {
			for peer := range rf.peers {
				if peer != rf.me {
					rf.replicate(peer)
				}
			}
		} else if time.Since(rf.heard) > rf.timeout {
			rf.elect()
		}
		if rf.lastApplied < rf.commitIndex {
			rf.lastApplied = rf.commitIndex
		}
		rf.mu.Unlock()
		time.Sleep(heartbeat)
	}
}

func (rf *Raft) elect() {
	rf.role, rf.votedFor, rf.votes = Candidate, rf.me, 1
	rf.currentTerm++
	rf.setTimer()
	rf.persist()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.requestVote(peer, args)
		}
	}
}

func (rf *Raft) requestVote(peer int, args RequestVoteArgs) {
	reply := RequestVoteReply{}
	if !rf.mu.Call(rf.peers[peer], peer, "Raft.RequestVote", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Term > rf.currentTerm && rf.bug != ignoresNewerTerm {
		rf.follow(reply.Term)
	}
	if rf.role != Candidate || rf.currentTerm != args.Term || !reply.VoteGranted {
		return
	}
	rf.votes++
	if rf.votes > len(rf.peers)/2 || rf.bug == wins && rf.votes == len(rf.peers)/2 {
		rf.role = Leader
		rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
		for i := range rf.peers {
			rf.nextIndex[i] = rf.lastIndex() + 1
		}
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.mu.Got(args, reply)
	if args.Term > rf.currentTerm {
		rf.follow(args.Term)
	}
	reply.Term = rf.currentTerm
	last := rf.lastIndex()
	isUpToDate := args.LastLogTerm > rf.termAt(last) || args.LastLogTerm == rf.termAt(last) && args.LastLogIndex >= last
	isFree := rf.votedFor == -1 || rf.votedFor == args.CandidateId
	if rf.bug == setsTimerTooOften {
		rf.setTimer()
	}
	if args.Term < rf.currentTerm || !(isFree || rf.bug == votesTwice) || !(isUpToDate || rf.bug == votesForAll) {
		return
	}
	reply.VoteGranted = true
	rf.votedFor = args.CandidateId
	rf.setTimer()
	rf.persist()
}

// replicate sends what the peer lacks.
func (rf *Raft) replicate(peer int) {
	if rf.nextIndex[peer] <= rf.snapshot {
		go rf.installSnapshot(peer, InstallSnapshotArgs{rf.currentTerm, rf.me, rf.snapshot, rf.log[0].Term})
		return
	}
	prev := rf.nextIndex[peer] - 1
	entries := append([]Entry{}, rf.log[prev-rf.snapshot+1:]...)
	if len(entries) > mostEntries {
		entries = entries[:mostEntries]
	}
	go rf.appendEntries(peer, AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), entries, rf.commitIndex})
}

func (rf *Raft) appendEntries(peer int, args AppendEntriesArgs) {
	reply := AppendEntriesReply{}
	if !rf.mu.Call(rf.peers[peer], peer, "Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Term > rf.currentTerm && rf.bug != ignoresNewerTerm {
		rf.follow(reply.Term)
	}
	if rf.role != Leader || rf.currentTerm != args.Term {
		return
	}
	if !reply.Success {
		if reply.NextIndex > rf.matchIndex[peer] && reply.NextIndex < rf.nextIndex[peer] {
			rf.nextIndex[peer] = reply.NextIndex
		}
		return
	}
	rf.acknowledged(peer, args.PrevLogIndex+len(args.Entries))
}

func (rf *Raft) acknowledged(peer, index int) {
	if index <= rf.matchIndex[peer] {
		return
	}
	rf.matchIndex[peer], rf.nextIndex[peer] = index, index+1
	for last := rf.lastIndex(); last > rf.commitIndex; last-- {
		copies := 1
		for _, match := range rf.matchIndex {
			if match >= last {
				copies++
			}
		}
		if copies > len(rf.peers)/2 && (rf.termAt(last) == rf.currentTerm || rf.bug == commitsOld) {
			rf.commitIndex = last
			rf.mu.Note("entries up to %d are safe", last)
			return
		}
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.mu.Got(args, reply)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm && rf.bug != obeysOldLeader {
		return
	}
	rf.follow(args.Term)
	rf.setTimer()
	reply.Term = rf.currentTerm
	prev, entries := args.PrevLogIndex, args.Entries
	if prev < rf.snapshot { // the snapshot has the first of them
		known := rf.snapshot - prev
		if known > len(entries) {
			known = len(entries)
		}
		prev, entries = prev+known, entries[known:]
		if prev < rf.snapshot {
			reply.Success = true
			return
		}
	} else if prev > rf.lastIndex() || rf.termAt(prev) != args.PrevLogTerm {
		reply.NextIndex = prev
		if prev > rf.lastIndex() {
			reply.NextIndex = rf.lastIndex() + 1
		}
		if rf.bug != leavesHoles || len(entries) == 0 {
			return
		}
		if prev > rf.lastIndex() {
			prev = rf.lastIndex()
		}
	}
	reply.Success = true
	for i, entry := range entries {
		at := prev + 1 + i
		if at > rf.lastIndex() || rf.termAt(at) != entry.Term || rf.bug == truncates {
			rf.log = append(append([]Entry{}, rf.log[:at-rf.snapshot]...), entries[i:]...)
			rf.persist()
			break
		}
	}
	commit := args.LeaderCommit
	if last := prev + len(entries); commit > last && rf.bug != commitsTooMuch {
		commit = last
	}
	if commit > rf.commitIndex {
		rf.commitIndex = commit
	}
}

func (rf *Raft) installSnapshot(peer int, args InstallSnapshotArgs) {
	reply := InstallSnapshotReply{}
	if !rf.mu.Call(rf.peers[peer], peer, "Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if reply.Term > rf.currentTerm && rf.bug != ignoresNewerTerm {
		rf.follow(reply.Term)
	}
	if rf.role == Leader && rf.currentTerm == args.Term {
		rf.acknowledged(peer, args.LastIncludedIndex)
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.mu.Got(args, reply)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.follow(args.Term)
	rf.setTimer()
	reply.Term = rf.currentTerm
	last := args.LastIncludedIndex
	if last <= rf.commitIndex {
		return
	}
	rest := []Entry{{args.LastIncludedTerm, nil}}
	if last <= rf.lastIndex() && rf.termAt(last) == args.LastIncludedTerm {
		rest = append(rest, rf.log[last-rf.snapshot+1:]...)
	}
	rf.log, rf.snapshot = rest, last
	rf.commitIndex, rf.lastApplied = last, last
	rf.persist()
}
