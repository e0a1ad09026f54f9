package raft

// Flotilla's recorder for a Raft in Go. It lets the mutex of your Raft write down what changes under it:
//
//	FLOTILLA=runs go test -run 2B    records each test into the folder runs
//	flotilla-cli check runs          names the broken rules, with the lines of your source
//
// Without FLOTILLA it is a plain mutex. How to use it: "Debug your own Raft" in Flotilla's manual.
// Standard library only, Go 1.15 or later. Every name of this package begins with flotilla, but for
// Watched and Seen.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Seen is the state of a server (Figure 2), whatever your fields are called.
type Seen struct {
	Term, Vote        int
	Leader, Candidate bool
	Commit, Applied   int
	Log               interface{} // a slice of your entries, without a dummy. An entry has a field Term
	First             int         // index of the first of these entries, if a snapshot has replaced some
	Next, Match       interface{} // []int or map[int]int
	Timer             time.Time   // when the election timer was set, or when it expires. May be left out
}

// Watched is a mutex that records what has changed when it is unlocked.
type Watched struct {
	sync.Mutex
	run    *flotillaRun // nil: nothing is recorded
	me     int
	look   func() Seen
	dead   int32
	begun  bool
	last   Seen // what was written last; its Log, Next and Match are in the fields below
	role   string
	terms  []int // of the log, by index. Guarded by run
	first  int
	head   uintptr // where the log's entries are
	next   []int
	match  []int
	method string // of the request that this locked section handles; "": it handles none
	args   interface{}
	reply  interface{}
	call   flotillaCall // whose reply this locked section handles
	calls  sync.Map     // by goroutine: the flotillaCall that has returned and is not handled yet
	open   int32        // how many these are
}

// flotillaCall is a call that has returned. id: 0: none.
type flotillaCall struct {
	id   int64
	term int // of the reply
}

// Watch begins to record. Call it at the end of Make, when the state has been read from the disk. peers: the
// servers' ends of the network, or their number.
func (w *Watched) Watch(me int, peers interface{}, look func() Seen) {
	if os.Getenv("FLOTILLA") == "" {
		return
	}
	run := flotillaRunOf(peers, me)
	if run == nil {
		return
	}
	w.Mutex.Lock()
	defer w.Mutex.Unlock()
	w.me, w.look = me, look
	run.Lock()
	run.current[me] = w
	run.Unlock()
	w.run = run
	w.record("make")
}

// Got tells that this locked section handles a request. Call it in each handler, after Lock.
func (w *Watched) Got(args, reply interface{}) {
	if w.run == nil {
		return
	}
	w.args, w.reply, w.method = args, reply, "?"
	if pc, _, _, ok := runtime.Caller(1); ok {
		name := runtime.FuncForPC(pc).Name()
		w.method = name[strings.LastIndex(name, ".")+1:]
	}
}

// Call is end.Call, and records the request and its reply. to: the number of the server behind that end.
func (w *Watched) Call(end interface {
	Call(string, interface{}, interface{}) bool
}, to int, method string, args, reply interface{}) bool {
	return w.Ask(to, method, args, reply, func() bool { return end.Call(method, args, reply) })
}

// Ask is Call for any other network. send sends the request and returns true if reply is filled in.
func (w *Watched) Ask(to int, method string, args, reply interface{}, send func() bool) bool {
	if w.run == nil || atomic.LoadInt32(&w.dead) != 0 {
		return send()
	}
	id := atomic.AddInt64(&w.run.calls, 1)
	line := w.line("call").integer("id", id).integer("to", int64(to)).text("at", flotillaSource())
	line.text("type", method[strings.LastIndex(method, ".")+1:])
	w.run.Lock()
	line.message("msg", args, w)
	w.run.Unlock()
	w.write(line, false)
	ok := send()
	line = w.line("back").integer("id", id)
	if ok {
		line.message("reply", reply, nil)
		me := flotillaGoroutine()
		if _, had := w.calls.Load(me); !had {
			atomic.AddInt32(&w.open, 1)
		}
		w.calls.Store(me, flotillaCall{id, flotillaTerm(reflect.ValueOf(reply))})
	}
	w.write(line, false)
	return ok
}

// Killed tells that the server is down from now on. Call it in Kill.
func (w *Watched) Killed() {
	if w.run != nil && atomic.CompareAndSwapInt32(&w.dead, 0, 1) {
		w.write(w.line("kill"), true)
	}
}

// Note records a text of yours, which Flotilla shows among the events. Format as in fmt.Printf.
func (w *Watched) Note(format string, values ...interface{}) {
	if w.run == nil {
		return
	}
	if len(values) > 0 {
		format = fmt.Sprintf(format, values...)
	}
	w.write(w.line("note").text("at", flotillaSource()).text("text", format), false)
}

// Lock locks the mutex.
func (w *Watched) Lock() {
	call := flotillaCall{}
	if w.run != nil && atomic.LoadInt32(&w.open) > 0 {
		me := flotillaGoroutine()
		if id, has := w.calls.Load(me); has {
			w.calls.Delete(me)
			atomic.AddInt32(&w.open, -1)
			call = id.(flotillaCall)
		}
	}
	w.Mutex.Lock()
	if w.run != nil {
		w.call = call
	}
}

// Unlock records what has changed, and unlocks the mutex.
func (w *Watched) Unlock() {
	if w.run != nil {
		w.record("st")
		w.method, w.args, w.reply, w.call = "", nil, nil, flotillaCall{}
	}
	w.Mutex.Unlock()
}

// RLock is Lock, for programs that had a sync.RWMutex.
func (w *Watched) RLock() { w.Lock() }

// RUnlock is Unlock.
func (w *Watched) RUnlock() { w.Unlock() }

func (w *Watched) record(event string) {
	if atomic.LoadInt32(&w.dead) != 0 {
		return
	}
	now, all := w.look(), event == "make"
	if w.method != "" {
		event = "got"
	}
	line := w.line(event)
	empty := len(line.buffer)
	number := func(key string, now int, last *int) {
		if all || now != *last {
			line.integer(key, int64(now))
			*last = now
		}
	}
	number("term", now.Term, &w.last.Term)
	number("vote", now.Vote, &w.last.Vote)
	role := "Follower"
	if now.Leader {
		role = "Leader"
	} else if now.Candidate {
		role = "Candidate"
	}
	if role != w.role {
		line.text("role", role)
		w.next, w.match = nil, nil
		w.role = role
	}
	number("commit", now.Commit, &w.last.Commit)
	number("applied", now.Applied, &w.last.Applied)
	if now.Leader {
		w.next = line.indexes("next", now.Next, w.next)
		w.match = line.indexes("match", now.Match, w.match)
	}
	w.run.Lock()
	w.recordLog(line, now, all)
	w.run.Unlock()
	if !now.Timer.Equal(w.last.Timer) && (role == "Follower" || len(line.buffer) > empty) {
		line.key("timer").raw("true")
	}
	w.last.Timer = now.Timer
	if w.method != "" {
		line.text("type", w.method).message("msg", w.args, nil).message("reply", w.reply, nil)
	} else if len(line.buffer) == empty && w.call.term <= now.Term {
		return
	}
	if w.call.id != 0 {
		line.integer("re", w.call.id)
	}
	w.write(line.text("at", flotillaSource()), false)
}

// recordLog writes the entries from the first one that has changed. Entries below First are in a snapshot.
func (w *Watched) recordLog(line *flotillaLine, now Seen, all bool) {
	log, first := reflect.ValueOf(now.Log), now.First
	if first == 0 {
		first = 1
	}
	if all || first != w.first {
		line.integer("snap", int64(first-1))
	}
	length := 0
	head := uintptr(0)
	if log.Kind() == reflect.Slice {
		length, head = log.Len(), log.Pointer()
	}
	end := first + length // behind the last entry
	if !all && w.method == "" && first == w.first && head == w.head && end == len(w.terms) {
		return // only a request changes a log in its middle
	}
	w.first, w.head = first, head
	same := first
	for same < end && same < len(w.terms) && w.terms[same] == flotillaTerm(log.Index(same-first)) {
		same++
	}
	if !all && same == end && end == len(w.terms) {
		return
	}
	for len(w.terms) < same {
		w.terms = append(w.terms, 0)
	}
	w.terms = w.terms[:same]
	line.key("log").raw("[").raw(strconv.Itoa(same)).raw(",[")
	for at := same; at < end; at++ {
		entry := log.Index(at - first)
		w.terms = append(w.terms, flotillaTerm(entry))
		line.entry(entry, at > same)
	}
	line.raw("]]")
}

// has tells whether these entries are in the log as it was written last.
func (w *Watched) has(from int, entries reflect.Value) bool {
	if from < 1 || from < w.first || from+entries.Len() > len(w.terms) {
		return false
	}
	for i := 0; i < entries.Len(); i++ {
		if w.terms[from+i] != flotillaTerm(entries.Index(i)) {
			return false
		}
	}
	return true
}

func (w *Watched) line(event string) *flotillaLine {
	line := &flotillaLine{buffer: make([]byte, 0, 256)}
	return line.raw(`{"ev":"` + event + `","n":` + strconv.Itoa(w.me))
}

// write ends a line and writes it at once, since log.Fatal may end the program at any time.
func (w *Watched) write(line *flotillaLine, isLast bool) {
	w.run.Lock()
	defer w.run.Unlock()
	if w.run.current[w.me] != w || (atomic.LoadInt32(&w.dead) != 0 && !isLast) {
		return // a server that was killed may go on for a while
	}
	line.integer("t", time.Since(w.run.begun).Microseconds()).raw("}\n")
	_, _ = w.run.file.Write(line.buffer)
}

// flotillaRun is the recording of one cluster.
type flotillaRun struct {
	sync.Mutex
	file    *os.File
	begun   time.Time
	calls   int64
	current map[int]*Watched
}

var flotillaRuns = struct {
	sync.Mutex
	of    map[interface{}][]*flotillaRun // by network
	names map[string]int
}{of: map[interface{}][]*flotillaRun{}, names: map[string]int{}}

// flotillaRunOf finds the cluster by the network that its ends share, and names it after the test.
func flotillaRunOf(peers interface{}, me int) *flotillaRun {
	name := "run"
	frames := flotillaFrames(1)
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if at := strings.LastIndex(frame.Function, ".Test"); at >= 0 {
			name = strings.SplitN(frame.Function[at+1:], ".", 2)[0]
		}
	}
	var key interface{} = name
	ends, count := reflect.ValueOf(peers), 0
	if ends.Kind() == reflect.Int {
		count = int(ends.Int())
	} else {
		count = ends.Len()
		if network := flotillaNetwork(ends); network != 0 {
			key = network
		}
	}
	flotillaRuns.Lock()
	defer flotillaRuns.Unlock()
	for _, run := range flotillaRuns.of[key] {
		run.Lock()
		old := run.current[me]
		run.Unlock()
		if old == nil || atomic.LoadInt32(&old.dead) != 0 {
			return run
		} // else it is another cluster in the same network
	}
	flotillaRuns.names[name]++
	if n := flotillaRuns.names[name]; n > 1 {
		name += "-" + strconv.Itoa(n)
	}
	folder := os.Getenv("FLOTILLA")
	err := os.MkdirAll(folder, 0777)
	var file *os.File
	if err == nil {
		file, err = os.Create(filepath.Join(folder, name+".raft"))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "Flotilla cannot record the test:", err)
		return nil
	}
	fmt.Fprintf(file, "{\"schema\":\"flotilla-raft/1\",\"test\":%q,\"servers\":%d}\n", name, count)
	run := &flotillaRun{file: file, begun: time.Now(), current: map[int]*Watched{}}
	flotillaRuns.of[key] = append(flotillaRuns.of[key], run)
	return run
}

// flotillaNetwork returns the address of what all ends share, such as a channel; 0 if there is nothing.
func flotillaNetwork(ends reflect.Value) uintptr {
	if ends.Kind() != reflect.Slice || ends.Len() < 2 {
		return 0
	}
	one, other := reflect.Indirect(ends.Index(0)), reflect.Indirect(ends.Index(1))
	if one.Kind() != reflect.Struct || other.Kind() != reflect.Struct {
		return 0
	}
	for i := 0; i < one.NumField(); i++ {
		if kind := one.Field(i).Kind(); kind == reflect.Chan || kind == reflect.Ptr {
			if at := one.Field(i).Pointer(); at != 0 && at == other.Field(i).Pointer() {
				return at
			}
		}
	}
	return 0
}

// flotillaLine is a line of the recording, a JSON object.
type flotillaLine struct{ buffer []byte }

func (l *flotillaLine) raw(text string) *flotillaLine {
	l.buffer = append(l.buffer, text...)
	return l
}

func (l *flotillaLine) key(name string) *flotillaLine {
	if l.buffer[len(l.buffer)-1] != '{' {
		l.raw(",")
	}
	return l.raw(`"`).raw(name).raw(`":`)
}

func (l *flotillaLine) integer(name string, value int64) *flotillaLine {
	l.key(name).buffer = strconv.AppendInt(l.buffer, value, 10)
	return l
}

func (l *flotillaLine) text(name, value string) *flotillaLine {
	text, _ := json.Marshal(value)
	return l.key(name).raw(string(text))
}

// indexes writes those of nextIndex or matchIndex that have changed, and returns all.
func (l *flotillaLine) indexes(name string, of interface{}, last []int) []int {
	var now []int
	value := reflect.ValueOf(of)
	switch value.Kind() {
	case reflect.Slice:
		for i := 0; i < value.Len(); i++ {
			now = append(now, int(flotillaInteger(value.Index(i))))
		}
	case reflect.Map:
		for _, key := range value.MapKeys() {
			for int(flotillaInteger(key)) >= len(now) {
				now = append(now, 0)
			}
			now[flotillaInteger(key)] = int(flotillaInteger(value.MapIndex(key)))
		}
	}
	begin := len(l.buffer)
	l.key(name).raw("{")
	empty := len(l.buffer)
	for i, index := range now {
		if i >= len(last) || index != last[i] {
			l.integer(strconv.Itoa(i), int64(index))
		}
	}
	if len(l.buffer) == empty {
		l.buffer = l.buffer[:begin]
		return now
	}
	l.raw("}")
	return now
}

// entry writes [term,"command"]. A long command is cut, and still differs from others.
func (l *flotillaLine) entry(entry reflect.Value, isNext bool) {
	if isNext {
		l.raw(",")
	}
	l.raw("[").raw(strconv.Itoa(flotillaTerm(entry))).raw(",")
	text := flotillaCommand(reflect.Indirect(entry))
	if len(text) > 60 {
		hash := fnv.New32a()
		_, _ = hash.Write([]byte(text))
		text = strings.ToValidUTF8(text[:48], "") + fmt.Sprintf("..%08x", hash.Sum32())
	}
	quoted, _ := json.Marshal(text)
	l.raw(string(quoted)).raw("]")
}

// message writes the fields of Figure 2, found by their names. sender: whose log may have the entries.
func (l *flotillaLine) message(name string, of interface{}, sender *Watched) *flotillaLine {
	value := reflect.Indirect(reflect.ValueOf(of))
	l.key(name).raw("{")
	if value.Kind() != reflect.Struct {
		return l.raw("}")
	}
	written := map[string]bool{}
	integer := func(key string, value int64) {
		if !written[key] {
			written[key] = true
			l.integer(key, value)
		}
	}
	if term := value.FieldByName("Term"); flotillaIsInteger(term) {
		integer("term", flotillaInteger(term))
	}
	prev, entries := int64(-1), reflect.Value{}
	for i := 0; i < value.NumField(); i++ {
		field, name := value.Field(i), strings.ToLower(value.Type().Field(i).Name)
		has := func(word string) bool { return strings.Contains(name, word) }
		switch {
		case field.Kind() == reflect.Bool:
			refuses := has("conflict") || has("fail") || has("reject") || has("retry") || has("stale")
			if !written["yes"] && !refuses {
				written["yes"] = true
				l.key("yes").raw(strconv.FormatBool(field.Bool()))
			}
		case field.Kind() == reflect.Slice && has("entr") || field.Kind() == reflect.Slice && has("log"):
			integer("count", int64(field.Len()))
			entries = field
		case !flotillaIsInteger(field) || has("conflict") || name[0] == 'x':
		case has("prev") && has("term"):
			integer("prevTerm", flotillaInteger(field))
		case has("prev"):
			prev = flotillaInteger(field)
			integer("prevIndex", prev)
		case has("last") && has("term"):
			integer("lastTerm", flotillaInteger(field))
		case has("last"):
			integer("lastIndex", flotillaInteger(field))
		case has("commit"):
			integer("commit", flotillaInteger(field))
		case has("term"):
			integer("term", flotillaInteger(field))
		case has("id") || has("leader") || has("candidate") || has("from") || name == "me":
			integer("from", flotillaInteger(field))
		}
	}
	if sender != nil && entries.IsValid() && entries.Len() > 0 && !sender.has(int(prev)+1, entries) {
		l.key("entries").raw("[")
		for i := 0; i < entries.Len(); i++ {
			l.entry(entries.Index(i), i > 0)
		}
		l.raw("]")
	}
	return l.raw("}")
}

func flotillaIsInteger(value reflect.Value) bool {
	return value.IsValid() && value.Kind() >= reflect.Int && value.Kind() <= reflect.Uint64
}

func flotillaInteger(value reflect.Value) int64 {
	if value.Kind() >= reflect.Uint {
		return int64(value.Uint())
	}
	return value.Int()
}

func flotillaTerm(entry reflect.Value) int {
	entry = reflect.Indirect(entry)
	for _, name := range []string{"Term", "term"} {
		if term := entry.FieldByName(name); flotillaIsInteger(term) {
			return int(flotillaInteger(term))
		}
	}
	return 0
}

// flotillaCommand returns the same text on all servers: no addresses, and nil for what gob made nil.
func flotillaCommand(entry reflect.Value) string {
	for i := 0; i < entry.NumField(); i++ {
		field, name := entry.Field(i), strings.ToLower(entry.Type().Field(i).Name)
		if flotillaIsInteger(field) && (strings.Contains(name, "term") || strings.Contains(name, "index")) {
			continue
		}
		if !field.CanInterface() {
			return fmt.Sprint(field)
		}
		switch command := field.Interface().(type) {
		case nil:
			return ""
		case string:
			return command
		case []byte:
			return string(command)
		default:
			text, err := json.Marshal(command)
			if err != nil {
				return fmt.Sprintf("%+v", command)
			}
			return strings.NewReplacer("[]", "null", "{}", "null").Replace(string(text))
		}
	}
	return ""
}

func flotillaFrames(skip int) *runtime.Frames {
	callers := make([]uintptr, 64)
	return runtime.CallersFrames(callers[:runtime.Callers(skip+1, callers)])
}

// flotillaSource returns the line that uses the mutex: of the function that calls a helper such as rf.unlock.
func flotillaSource() string {
	frames := flotillaFrames(2)
	_, own, _, _ := runtime.Caller(0)
	for {
		frame, more := frames.Next()
		function := strings.ToLower(frame.Function[strings.LastIndex(frame.Function, ".")+1:])
		isHelper := strings.Contains(function, "unlock") || strings.HasPrefix(frame.Function, "sync.")
		if (frame.File != own && !isHelper) || !more {
			return filepath.Base(frame.File) + ":" + strconv.Itoa(frame.Line)
		}
	}
}

// flotillaGoroutine returns the number of the running goroutine, which is only in the first line of its stack.
func flotillaGoroutine() uint64 {
	var stack [40]byte
	words := bytes.Fields(stack[:runtime.Stack(stack[:], false)])
	id, _ := strconv.ParseUint(string(words[1]), 10, 64)
	return id
}
