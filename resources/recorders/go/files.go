package raft

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/ioutil"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"sync"
	"syscall"
	"time"
)

// ---- Files

// flotillaRun is the recording of one cluster. Its servers may be in several processes, which append to one file.
type flotillaRun struct {
	sync.Mutex
	file    *os.File
	begun   time.Time
	failed  sync.Once
	current map[string]*flotillaServer // those of this process, by id. Guarded by flotillaRuns
}

func (r *flotillaRun) micros(when time.Time) int64 { return when.Sub(r.begun).Microseconds() }

// flotillaHeader is the first line of a recording.
type flotillaHeader struct {
	Schema  string `json:"schema"`
	Test    string `json:"test"`
	Servers int    `json:"servers"`
	Began   int64  `json:"began"` // Unix time in microseconds
	Host    string `json:"host"`
	Session string `json:"session,omitempty"` // the same for all tests of one go test
	Cluster string `json:"cluster,omitempty"` // the same for all processes of a cluster, if that is known
}

var flotillaRuns = struct {
	sync.Mutex
	of     map[interface{}][]*flotillaRun // by network, or by test
	opened map[string]bool
}{of: map[interface{}][]*flotillaRun{}, opened: map[string]bool{}}

// flotillaJoin adds a server to the recording of its cluster. isFresh: it has no state from an earlier start.
func flotillaJoin(me, peers interface{}, isFresh bool, stack flotillaStack) *flotillaServer {
	s := &flotillaServer{id: flotillaID(reflect.ValueOf(me)), maker: stack.place().qualified,
		killed: make(chan bool), applying: make(chan bool, 1), threads: map[uint64]*flotillaThread{},
		told: map[string]bool{}, last: map[string]string{}}
	header := flotillaHeader{Schema: "flotilla-raft/1", Test: flotillaTestName(stack)}
	header.Servers, s.peers = flotillaPeers(reflect.ValueOf(me), flotillaDirect(reflect.ValueOf(peers)))
	header.Host, _ = os.Hostname()
	if output := os.Getenv(flotillaOutput); output != "" {
		header.Session = filepath.Base(output)
	}
	header.Cluster = flotillaLabCluster(s.id, header.Servers)
	var key interface{} = header.Test
	network := flotillaNetwork(reflect.ValueOf(peers))
	if network != 0 {
		key = network
	}
	flotillaRuns.Lock()
	defer flotillaRuns.Unlock()
	for _, run := range flotillaRuns.of[key] {
		old, isOver := run.current[s.id], true
		for _, other := range run.current {
			isOver = isOver && other.isKilled()
		}
		isNextTest := isOver && isFresh && network == 0
		if (old == nil || old.isKilled()) && !isNextTest {
			s.run = run
			break
		}
	}
	if s.run == nil {
		folder := os.Getenv("FLOTILLA")
		defer flotillaLockFolder(folder)()
		run, err := flotillaOpen(folder, header, s.id, isFresh)
		if err != nil {
			fmt.Fprintln(os.Stderr, "Flotilla cannot record the test:", err)
			return nil
		}
		s.run, flotillaRuns.of[key] = run, append([]*flotillaRun{run}, flotillaRuns.of[key]...)
	}
	s.run.current[s.id] = s
	s.lastID = s.run.micros(time.Now()) // above all numbers from before a restart
	s.write(s.line("join").integer("pid", int64(os.Getpid())))
	return s
}

// flotillaPeers returns the size of the cluster, and the peers' ids in their order if peers is a slice of ids.
func flotillaPeers(me, peers reflect.Value) (int, []string) {
	if count, ok := flotillaInteger(peers); ok {
		return int(count), nil
	}
	var elements []reflect.Value
	switch peers.Kind() {
	case reflect.Map:
		elements = peers.MapKeys()
	case reflect.Slice, reflect.Array:
		for i := 0; i < peers.Len(); i++ {
			elements = append(elements, peers.Index(i))
		}
	}
	var ids []string
	_, isNumbered := flotillaInteger(me)
	others := 0
	for _, element := range elements {
		if element.Kind() == reflect.Struct {
			element = flotillaFieldsOf(element).best("id", func(f flotillaField) int { return flotillaScore(f.name == "id", 1) })
		}
		if _, isNumber := flotillaInteger(element); isNumber != isNumbered || !isNumber && element.Kind() != reflect.String {
			return len(elements), nil
		}
		ids = append(ids, flotillaID(element))
		others += flotillaScore(flotillaID(element) != flotillaID(me), 1)
	}
	if peers.Kind() == reflect.Map {
		ids = nil
	}
	return others + 1, ids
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

// flotillaLabCluster knows the arguments of a server's process in the labs of 2026: its group, its number, the
// number of servers, the tester's socket, and a socket for each server. It returns "" for other programs.
func flotillaLabCluster(me string, servers int) string {
	if len(os.Args) <= 4+servers {
		return ""
	}
	args := os.Args[len(os.Args)-4-servers:]
	if _, err := strconv.Atoi(args[0]); err != nil || args[1] != me || args[2] != strconv.Itoa(servers) {
		return ""
	}
	return args[3] + "/" + args[0]
}

// flotillaLockFolder keeps other processes from choosing a file at the same time. It returns the unlock.
func flotillaLockFolder(folder string) func() {
	lock := filepath.Join(folder, ".lock")
	_ = os.MkdirAll(folder, 0777) // an error is told when the file cannot be made
	for tries := 0; os.IsExist(os.Mkdir(lock, 0777)) && tries < 500; tries++ {
		time.Sleep(2 * time.Millisecond) // not for ever: its owner may have been killed
	}
	return func() { _ = os.Remove(lock) }
}

// flotillaOpen goes through Test.raft, Test-2.raft and so on, up to a file that it can join, replace or create.
func flotillaOpen(folder string, header flotillaHeader, me string, isFresh bool) (*flotillaRun, error) {
	title := func(number int) string {
		if number == 1 {
			return header.Test
		}
		return header.Test + "-" + strconv.Itoa(number)
	}
	pathOf := func(number int) string { return filepath.Join(folder, title(number)+".raft") }
	for number := 1; ; number++ {
		path := pathOf(number)
		if flotillaRuns.opened[path] {
			continue
		}
		old := flotillaHeaderOf(path)
		isStale, joins := old.Began == 0 || header.Session != "" && old.Session != header.Session, false
		if !isStale && (header.Cluster != "" || old.Cluster != "" || old.Host != header.Host) {
			joins = old.Cluster == header.Cluster && old.Host == header.Host
		} else if !isStale {
			isNewest := flotillaHeaderOf(pathOf(number+1)).Began < old.Began
			isStale, joins = flotillaJudgeFile(path, me, !isFresh && isNewest)
			isStale = isStale && header.Session == ""
		}
		if !isStale && !joins {
			continue
		}
		flotillaRuns.opened[path] = true
		start := "\n" // a process that was killed may have left half a line
		if isStale {
			_ = os.Remove(path) // a process of an earlier run may still write to it
			old = header
			old.Test, old.Began = title(number), time.Now().UnixNano()/1000
			text, _ := json.Marshal(old)
			start = string(text) + "\n"
		}
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0666)
		if err != nil {
			return nil, err
		}
		if _, err = file.WriteString(start); err == nil && isStale {
			flotillaAnnounce(header.Test, path)
		}
		now := time.Now() // has the monotonic clock
		begun := now.Add(time.Duration(old.Began*1000 - now.UnixNano()))
		return &flotillaRun{file: file, begun: begun, current: map[string]*flotillaServer{}}, err
	}
}

// flotillaHeaderOf returns an empty header if there is no such recording.
func flotillaHeaderOf(path string) (header flotillaHeader) {
	if file, err := os.Open(path); err == nil {
		_ = json.NewDecoder(file).Decode(&header)
		_ = file.Close()
	}
	return header
}

// flotillaJudgeFile tells by its processes whether a recording is to be replaced or joined. A whole cluster in one
// process that has ended is replaced. A server joins if it is not running there, and others are or it continues.
func flotillaJudgeFile(path, me string, continues bool) (isStale, joins bool) {
	content, _ := ioutil.ReadFile(path)
	processes := map[string]int{} // the last one of each server
	for _, rest := range bytes.Split(content, []byte(`{"ev":"join","n":`))[1:] {
		if parts := bytes.SplitN(rest, []byte(`,"pid":`), 2); len(parts) == 2 {
			processes[string(parts[0])], _ = strconv.Atoi(string(bytes.SplitN(parts[1], []byte(","), 2)[0]))
		}
	}
	distinct, isRunning := map[int]bool{}, false
	for _, pid := range processes {
		distinct[pid] = true
		isRunning = isRunning || flotillaIsRunning(pid)
	}
	if len(distinct) == 1 && len(processes) > 1 {
		return !isRunning, false
	}
	return false, !flotillaIsRunning(processes[me]) && (isRunning || continues)
}

func flotillaIsRunning(pid int) bool {
	if pid <= 0 || pid == os.Getpid() {
		return false
	}
	if status, err := ioutil.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat"); err == nil {
		return !bytes.Contains(status, []byte(") Z ")) // ended, but its parent has not asked yet
	}
	process, err := os.FindProcess(pid)
	if err != nil {
		return false
	}
	defer process.Release()
	return runtime.GOOS == "windows" || process.Signal(syscall.Signal(0)) == nil
}
