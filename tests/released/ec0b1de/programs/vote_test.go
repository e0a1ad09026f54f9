// Two servers of which one votes for a candidate with an older log: what the recorder for Go has to show.
package raft

import (
	"testing"
	"time"
)

type entry struct {
	Term    int
	Command interface{}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type server struct {
	mu         Watched
	term, vote int
	role       string
	log        []entry
	heard      time.Time
}

func start(me int, log ...entry) *server {
	s := &server{term: 1, vote: -1, log: log}
	s.mu.Watch(me, 2, func() Seen {
		return Seen{Term: s.term, Vote: s.vote, Leader: s.role == "Leader", Candidate: s.role == "Candidate",
			Commit: 0, Applied: 0, Log: s.log, First: 1, Next: []int{}, Match: map[int]int{}, Timer: s.heard}
	})
	return s
}

func (s *server) Call(method string, args, reply interface{}) bool {
	s.RequestVote(args.(*RequestVoteArgs), reply.(*RequestVoteReply))
	return true
}

func (s *server) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.Got(args, reply)
	s.term, s.vote, s.heard = args.Term, args.CandidateId, time.Now()
	*reply = RequestVoteReply{s.term, true}
}

func TestVote(t *testing.T) {
	one, two := start(0, entry{1, "x"}), start(1, entry{1, "x"}, entry{1, "y"})
	one.mu.Note("S%d starts an election", 0)
	one.mu.Lock()
	one.term, one.vote, one.role, one.heard = 2, 0, "Candidate", time.Now()
	one.mu.Unlock()
	one.mu.Call(two, 1, "Raft.RequestVote", &RequestVoteArgs{2, 0, 1, 1}, &RequestVoteReply{})
	one.mu.Ask(1, "RequestVote", &RequestVoteArgs{2, 0, 1, 1}, &RequestVoteReply{}, func() bool { return false })
	one.mu.RLock()
	one.mu.RUnlock()
	one.mu.Killed()
	two.mu.Killed()
}
