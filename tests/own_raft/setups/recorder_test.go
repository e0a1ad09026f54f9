// What the recorder for Go writes for the types, places and mistakes of real programs.
package raft

import (
	"io/ioutil"
	"log"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

type entry struct {
	CommandValid bool
	Command      interface{}
	CommandTerm  uint64
}

// expect asserts that the test's recording has these texts in this order. "!text": it is nowhere.
func expect(t *testing.T, texts ...string) {
	t.Helper()
	content, err := ioutil.ReadFile(filepath.Join(os.Getenv("FLOTILLA"), t.Name()+".raft"))
	rest := string(content)
	for _, text := range texts {
		at := strings.Index(rest, text)
		if text[0] == '!' && !strings.Contains(string(content), text[1:]) {
			continue
		} else if text[0] == '!' || at < 0 {
			t.Fatalf("expected %s (%v) in\n%s", text, err, content)
		}
		rest = rest[at+len(text):]
	}
}

func locked(mu *Watched, change func()) {
	mu.Lock()
	change()
	mu.Unlock()
}

func TestTypesAndNames(t *testing.T) {
	type progress struct{ next, match uint64 }
	var mu Watched
	term, vote, isLeader, timer := uint64(1), (*string)(nil), false, []int64{0, 0}
	entries := []*entry{{true, "x", 1}}
	mu.Watch("b", []string{"a", "c"}, func() Seen {
		peers := []progress{{2, 1}, {1, 0}}
		return Seen{Term: term, Vote: vote, Leader: isLeader, Commit: int32(0), Log: entries, Next: peers, Match: peers,
			Timer: timer}
	})
	name := "b"
	locked(&mu, func() { timer[1]++ })
	locked(&mu, func() { vote, isLeader = &name, true })
	expect(t, `"servers":3`, `"make","n":"b"`, `"term":1,"vote":-1`, `"log":[1,[[1,"x"]]]`, `"st","n":"b","timer":true`,
		`"vote":"b","role":"Leader","next":{"a":2,"c":1},"match":{"a":1,"c":0}`, `"fn":"locked"`, `!"applied"`, `!"setup"`)
}

func TestFieldsOfMessages(t *testing.T) {
	type header struct{ Term uint32 }
	type appendRequest struct {
		header
		To, From           int
		PreLogIdx, Base    int64
		BaseTerm           int `flotilla:"prevTerm"`
		Logs               []entry
		HighestCommitIndex int
	}
	type answer struct {
		ConflictTerm, FollowerTerm int
		IsBehind, Success          bool
	}
	var mu Watched
	mu.Watch(1, 3, func() Seen { return Seen{Term: 1, Commit: -1, Log: []entry{}, FromZero: true} })
	var reply *answer
	mu.Ask(2, "Push", appendRequest{header{4}, 2, 1, -1, 9, 3, []entry{{true, 7, 4}}, -1}, &reply, func() bool {
		reply = &answer{2, 5, false, true}
		return true
	})
	mu.Back(mu.Sent(3, "Heartbeat", map[string]interface{}{"term": 4.0, "leader_id": "b"}), struct{ Term, Status int }{4, 1})
	expect(t, `"commit":0`, `"type":"AppendEntries","msg":{"term":4,"from":1,"prevIndex":0,"prevTerm":3,"commit":0,`+
		`"count":1,"entries":[[4,"7"]]}`, `"reply":{"term":5,"yes":true,"other":"ConflictTerm 2, IsBehind false"}`,
		`"msg":{"term":4,"from":"b"}`, `"reply":{"term":4,"other":"Status 1"}`)
}

type voteArgs struct{ Term, LastLogIndex, LastLogTerm int }

func sendRequestVote(mu *Watched, args voteArgs) { mu.Sent(2, "RequestVote", args) }

func askForVote(mu *Watched, args voteArgs, done chan bool) {
	sendRequestVote(mu, args)
	close(done)
}

func TestNegativeValuesAndCallers(t *testing.T) {
	var mu Watched
	mu.Watch(1, 3, func() Seen { return Seen{Term: 1, Commit: -1, FromZero: true} })
	done := make(chan bool)
	go askForVote(&mu, voteArgs{1, -3, -1}, done)
	<-done
	expect(t, `"fromZero":true`, `"fn":"askForVote"`, `"callers":"TestNegativeValuesAndCallers (recorder_test.go:`,
		`"lastIndex":-2,"lastTerm":-1`)
}

// The race detector has the last word in this test.
func TestWatchAnywhere(t *testing.T) {
	for place, position := range []string{"top", "locked", "end"} {
		var mu Watched
		var entries []entry
		term, running := 0, sync.WaitGroup{}
		getTerm := func() int { mu.RLock(); defer mu.RUnlock(); return term }
		watch := func(here string) {
			if here == position {
				mu.Watch(place, 3, func() Seen { return Seen{Term: getTerm(), Log: entries[1:]} })
			}
		}
		watch("top")
		locked(&mu, func() { entries = []entry{{}}; watch("locked") })
		tick := func() {
			for i := 0; i < 50; i++ {
				locked(&mu, func() { term++ })
				mu.Note("%d", getTerm())
			}
			running.Done()
		}
		running.Add(1)
		go tick()
		for getTerm() == 0 {
		}
		watch("end")
		running.Wait()
	}
	expect(t, `"make","n":0`, `"term":0`, `"term":50`, `"make","n":1`, `"term":0`, `"term":50`, `"make","n":2`, `"late":true`,
		`!"setup"`)
}

func TestReadersShareTheLock(t *testing.T) {
	var mu Watched
	mu.Watch(0, 3, func() Seen { return Seen{Term: 1} })
	mu.RLock()
	mu.RLock()
	other := make(chan bool)
	go func() { mu.RLocker().Lock(); mu.RUnlock(); other <- mu.TryLock() }()
	if <-other {
		t.Fatal("a writer got the lock of readers")
	}
	mu.RUnlock()
	mu.RUnlock()
	if !mu.TryLock() {
		t.Fatal("the lock is not free")
	}
}

func TestWriterKeepsNewReadersOut(t *testing.T) {
	var mu Watched
	order := make(chan string, 2)
	mu.RLock()
	go locked(&mu, func() { order <- "writer" })
	for mu.readers.queue.TryLock() {
		mu.readers.queue.Unlock()
		runtime.Gosched()
	}
	go func() { mu.RLock(); order <- "reader"; mu.RUnlock() }()
	mu.RUnlock()
	if first := <-order; first != "writer" {
		t.Fatal("a reader has overtaken the writer")
	}
}

func TestMutexItself(t *testing.T) {
	mu, term := Watched{Mutex: sync.Mutex{}}, 1
	mu.Watch(0, 3, func() Seen { return Seen{Term: term} })
	var plain *sync.Mutex = &mu.Mutex
	mu.RLock()
	if plain.TryLock() {
		t.Fatal("the Mutex is free under RLock")
	}
	mu.RUnlock()
	changed := sync.NewCond(plain)
	mu.Lock()
	go locked(&mu, func() { term = 2; changed.Signal() })
	changed.Wait()
	term = 3
	mu.Unlock()
	expect(t, `"term":2,"fn":"locked"`, `"term":3,"fn":"TestMutexItself"`)
}

// A network may call the handler in the goroutine of the sender.
func TestSlowHandlerInsideACall(t *testing.T) {
	var sender, receiver Watched
	sender.Watch(0, 2, func() Seen { return Seen{Term: 1} })
	receiver.Watch(1, 2, func() Seen { return Seen{Term: 1} })
	isReported := func() bool {
		content, _ := ioutil.ReadFile(filepath.Join(os.Getenv("FLOTILLA"), t.Name()+".raft"))
		return strings.Contains(string(content), `"ev":"held"`)
	}
	sender.Ask(1, "Ping", nil, nil, func() bool {
		locked(&receiver, func() {
			for !isReported() {
				time.Sleep(10 * time.Millisecond)
			}
		})
		return false
	})
	expect(t, `"held"`, `"fn":"locked"`, `!"blocked":"returned"`, `!"blocked":"call"`)
}

func TestFieldsBesideTheIndex(t *testing.T) {
	var mu Watched
	mu.Watch(0, 3, func() Seen { return Seen{Term: 1} })
	mu.Sent(1, "InstallSnapshot", struct {
		Term, LastIncludedIndex, LastIncludedTerm, LastIncludedSize int
		LastIncludedCmd                                             interface{}
	}{2, 9, 1, 5, 77})
	mu.Sent(1, "AppendEntries", struct{ Term, PrevIndex, PrevTerm, PrevHash, Commit int }{2, 9, 1, 77, 3})
	expect(t, `"lastIndex":9,"lastTerm":1`, `"prevIndex":9,"prevTerm":1`, `!"setup"`)
}

func TestTimerSet(t *testing.T) {
	var mu Watched
	mu.Watch(0, 3, func() Seen { return Seen{Term: 1} })
	locked(&mu, mu.TimerSet)
	expect(t, `"st","n":0,"timer":true,"fn":"locked"`)
}

func TestMistakesAreTold(t *testing.T) {
	type oddVote struct{ Term, Length int }
	var struck, dummy, nameless, broken Watched
	struck.Watch(0, 4, func() Seen { return Seen{Term: 1, Log: entry{}, Timer: time.NewTimer(time.Hour)} })
	struck.Got(&oddVote{}, oddVote{})
	dummy.Watch(1, 4, func() Seen { return Seen{Term: 0, Log: []entry{{}}} })
	nameless.Watch(2, 4, func() Seen { return Seen{Term: 1, Log: []struct{ Epoch int }{{1}}} })
	entries := []entry{{}}
	broken.Watch(3, 4, func() Seen { return Seen{Term: 1, Log: entries[1:]} })
	locked(&broken, func() { entries = nil })
	expect(t, `"what":"log","text":"Log is a raft.entry`, `"what":"timer"`, `"what":"msg","text":"The field for lastIndex`,
		`"what":"reply"`, `"what":"log","text":"Log begins with your dummy`, `"what":"entryTerm"`, `"what":"state"`)
}

func TestClustersAreKeptApart(t *testing.T) {
	for _, term := range []int{0, 1, 0} { // the second one is a restart
		var mu Watched
		mu.Watch(0, 1, func() Seen { return Seen{Term: term} })
		mu.Killed()
	}
	content, _ := ioutil.ReadFile(filepath.Join(os.Getenv("FLOTILLA"), t.Name()+"-2.raft"))
	if strings.Count(string(content), `"make"`) != 1 {
		t.Fatalf("the second cluster is recorded as\n%s", content)
	}
	expect(t, `"term":0`, `"kill"`, `"term":1`)
}

// record.py runs this test alone, and looks for its last words in the recording.
func TestEndsBadly(t *testing.T) {
	var mu Watched
	mu.Watch(0, 1, func() Seen { return Seen{Term: 0} })
	switch os.Getenv("ENDING") {
	case "log.Fatal":
		log.Fatal("last words")
	case "panic":
		panic("last words")
	case "hang": // behind more goroutines than a recording has room for
		never := make(chan bool)
		for i := 0; i < 200; i++ {
			go idle(never)
		}
		go func() { Start(make(chan bool)) }()
		time.Sleep(time.Hour)
	}
}
