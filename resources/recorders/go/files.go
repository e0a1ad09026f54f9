package raft

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/ioutil"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	flotillaSort "sort"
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

// flotillaOpen joins one of Test.raft, Test-2.raft and so on, or creates a file. Stale recordings make room for it.
func flotillaOpen(folder string, header flotillaHeader, me string, isFresh bool) (*flotillaRun, error) {
	title := func(number int) string {
		if number == 1 {
			return header.Test
		}
		return header.Test + "-" + strconv.Itoa(number)
	}
	pathOf := func(number int) string { return filepath.Join(folder, title(number)+".raft") }
	var stale []int
	number := 1
	for ; ; number++ {
		path := pathOf(number)
		if flotillaRuns.opened[path] {
			continue
		}
		if info, err := os.Stat(path); err != nil || info.Mode().IsRegular() && info.Size() == 0 {
			break
		}
		old := flotillaHeaderOf(path)
		isStale, joins := old.Began == 0 || header.Session != "" && old.Session != header.Session, false
		if old.Schema != header.Schema || isStale && old.Host == header.Host && flotillaIsSessionRunning(old.Session) {
			continue
		}
		if !isStale && (header.Cluster != "" || old.Cluster != "" || old.Host != header.Host) {
			joins = old.Cluster == header.Cluster && old.Host == header.Host
		} else if !isStale {
			isNewest := flotillaHeaderOf(pathOf(number+1)).Began < old.Began
			isStale, joins = flotillaJudgeFile(path, me, !isFresh && isNewest)
			isStale = isStale && header.Session == ""
		}
		if joins {
			return flotillaOpenRun(path, old.Began, "\n") // a process that was killed may have left half a line
		}
		if isStale {
			stale = append(stale, number)
		}
	}
	if len(stale) > 0 {
		earlier, serial := filepath.Join(folder, "earlier"), 1
		for _, kept := range flotillaKeptIn(earlier) {
			if kept.serial >= serial {
				serial = kept.serial + 1
			}
		}
		// A gap in the numbers would hide the later files from the search above.
		for i := len(stale) - 1; i >= 0; i-- {
			old := stale[i]
			if (old == number-1 || i == 0) && flotillaKeep(pathOf(old), filepath.Join(earlier, title(old)), serial) {
				number = old
			}
		}
		flotillaTrim(earlier, serial)
	}
	first := header
	first.Test, first.Began = title(number), time.Now().UnixNano()/1000
	text, _ := json.Marshal(first)
	run, err := flotillaOpenRun(pathOf(number), first.Began, string(text)+"\n")
	if err == nil {
		flotillaAnnounce(header.Test, pathOf(number))
	}
	return run, err
}

// flotillaOpenRun opens or creates the recording path, and appends start. began is the time in its header.
func flotillaOpenRun(path string, began int64, start string) (*flotillaRun, error) {
	flotillaRuns.opened[path] = true
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0666)
	if err != nil {
		return nil, err
	}
	_, err = file.WriteString(start)
	now := time.Now() // has the monotonic clock
	begun := now.Add(time.Duration(began*1000 - now.UnixNano()))
	return &flotillaRun{file: file, begun: begun, current: map[string]*flotillaServer{}}, err
}

// flotillaIsSessionRunning returns true if the go test of session is running. Its recordings must keep their paths,
// because it appends the results by path.
func flotillaIsSessionRunning(session string) bool {
	pid := 0
	_, err := fmt.Sscanf(session, flotillaSession, &pid)
	return err == nil && flotillaIsRunning(pid)
}

// Limits of the folder "earlier".
const flotillaMostKept, flotillaMostKeptBytes = 1000, 1 << 30

// flotillaKept is a recording in the folder "earlier".
type flotillaKept struct {
	os.FileInfo
	hasFailed bool
	serial    int // Higher for a recording that was moved later.
}

// flotillaKeptIn returns the files in the folder earlier that flotillaKeep has named.
func flotillaKeptIn(earlier string) (found []flotillaKept) {
	ending := regexp.MustCompile(`\.(kept|failed)-([0-9]{1,9})\.raft\.old$`)
	files, _ := ioutil.ReadDir(earlier)
	for _, file := range files {
		if tag := ending.FindStringSubmatch(file.Name()); tag != nil && file.Mode().IsRegular() {
			serial, _ := strconv.Atoi(tag[2])
			found = append(found, flotillaKept{file, tag[1] == "failed", serial})
		}
	}
	return found
}

// flotillaKeep moves the recording path to STEM.kept-SERIAL.raft.old, or STEM.failed-SERIAL.raft.old. It returns true
// on success.
func flotillaKeep(path, stem string, serial int) bool {
	content, _ := ioutil.ReadFile(path)
	tag := "kept"
	if bytes.Contains(content, []byte("\n"+`{"ev":"end","failed":true`)) {
		tag = "failed"
	}
	target := fmt.Sprintf("%s.%s-%d.raft.old", stem, tag, serial)
	_ = os.Mkdir(filepath.Dir(target), 0777)
	if _, err := os.Lstat(target); err != nil && os.Rename(path, target) == nil {
		return true
	}
	fmt.Fprintln(os.Stderr, "Flotilla cannot move", path,
		`to the folder "earlier". Move it yourself, or check reports it again.`)
	return false
}

// flotillaTrim deletes recordings until the folder earlier is within its limits: the oldest first, and failed tests
// last. Those just moved, with serial, stay.
func flotillaTrim(earlier string, serial int) {
	files := flotillaKeptIn(earlier)
	flotillaSort.SliceStable(files, func(i, j int) bool {
		if files[i].hasFailed != files[j].hasFailed {
			return files[j].hasFailed
		}
		return files[i].serial < files[j].serial
	})
	count, size := len(files), int64(0)
	for _, kept := range files {
		size += kept.Size()
	}
	for _, kept := range files {
		if kept.serial < serial && (count > flotillaMostKept || size > flotillaMostKeptBytes) {
			count, size = count-1, size-kept.Size()
			_ = os.Remove(filepath.Join(earlier, kept.Name()))
		}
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

// flotillaJudgeFile tells by its processes whether a recording is stale or to be joined. A whole cluster in one
// process that has ended is stale. A server joins if it is not running there, and others are or it continues.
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
