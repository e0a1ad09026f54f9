package raft

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"io/ioutil"
	"os"
	flotillaExec "os/exec"
	flotillaSignal "os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// ---- The test's result
//
// A test can end by log.Fatal, a panic or a timeout, so only another process can learn its result. With FLOTILLA, the
// test program therefore starts itself again, with -test.v and its output in a file, and follows that file.

const (
	flotillaOutput   = "FLOTILLA_OUTPUT"   // in the environment: that file
	flotillaFollowed = "FLOTILLA_FOLLOWED" // in the environment of the process that runs the tests
	flotillaMark     = "\x01flotilla\t"    // in the output: a test has a new recording
	flotillaSession  = "flotilla-%d-"      // The output file's name begins so, with the pid of its follower.
	flotillaMostText = 12000               // bytes of a test's output in its recording
)

func init() {
	if os.Getenv("FLOTILLA") == "" {
		return
	}
	flotillaIsOn = 1
	program := strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe")
	if os.Getenv(flotillaFollowed) != "" {
		_ = os.Unsetenv(flotillaFollowed)
		go func(follower io.Reader) { // ends the tests if the first process is killed
			_, _ = io.Copy(ioutil.Discard, follower)
			os.Exit(1)
		}(os.Stdin)
	} else if _, isSet := os.LookupEnv(flotillaOutput); !isSet && strings.HasSuffix(program, ".test") &&
		!strings.Contains(program, "debug") {
		if code, err := flotillaRunTests(); err != nil {
			fmt.Fprintln(os.Stderr, "Flotilla cannot record whether the tests pass:", err)
		} else {
			os.Exit(code)
		}
	}
}

// flotillaRunTests runs this program again and returns its exit code.
func flotillaRunTests() (int, error) {
	program, err := os.Executable()
	if err != nil {
		return 0, err
	}
	reader, err := ioutil.TempFile("", fmt.Sprintf(flotillaSession, os.Getpid()))
	if err != nil {
		return 0, err
	}
	defer os.Remove(reader.Name())
	defer reader.Close()
	writer, err := os.OpenFile(reader.Name(), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return 0, err
	}
	defer writer.Close()
	results := &flotillaResults{tests: map[string]*flotillaTest{}}
	tests := flotillaExec.Command(program, "-test.v=true")
	for _, arg := range os.Args[1:] {
		if arg != "-test.v=false" {
			tests.Args = append(tests.Args, arg)
			results.isVerbose = results.isVerbose || arg == "-test.v" || strings.HasPrefix(arg, "-test.v=")
		}
	}
	folder, _ := filepath.Abs(os.Getenv("FLOTILLA"))
	tests.Env = append(os.Environ(), "FLOTILLA="+folder, flotillaOutput+"="+reader.Name(), flotillaFollowed+"=1")
	tests.Stdout, tests.Stderr = writer, writer
	if _, err = tests.StdinPipe(); err != nil {
		return 0, err
	}
	if err = tests.Start(); err != nil {
		return 0, err
	}
	signals, ended := make(chan os.Signal, 1), make(chan error, 1)
	flotillaSignal.Notify(signals, os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT)
	go func() { ended <- tests.Wait() }()
	lines, rest := bufio.NewReader(reader), ""
	for isRunning := true; isRunning; {
		select {
		case received := <-signals:
			_ = tests.Process.Signal(received)
		case err = <-ended:
			isRunning = false
		case <-time.After(10 * time.Millisecond):
		}
		for {
			text, atEnd := lines.ReadString('\n')
			if rest += text; atEnd != nil {
				break
			}
			results.take(rest)
			rest = ""
		}
	}
	code := tests.ProcessState.ExitCode()
	if code < 0 {
		code, rest = 1, rest+fmt.Sprintln(err)
	}
	results.take(rest)
	for name := range results.tests {
		if code == 0 || results.tests[name].hasBegun { // otherwise it is unknown which test has failed
			results.finish(name, code != 0)
		}
	}
	return code, nil
}

// flotillaResults reads the output of go test -v.
type flotillaResults struct {
	isVerbose bool
	tests     map[string]*flotillaTest // that have not ended
	current   string                   // whose output follows
	hasFailed bool                     // the current one has ended so; its panic may follow
}

type flotillaTest struct {
	hasBegun   bool
	recordings []string
	cause      []byte // the output from the first panic or data race on
	tail       []byte
	goroutine  []byte // the stack that is being printed
	callers    []byte // the test's own stacks that cause has no room for: they show calls that hang
}

var flotillaTestLine = regexp.MustCompile(`(?:=== (RUN|CONT|NAME|PAUSE) +|--- (PASS|FAIL|SKIP): )([^\s/]*)(/?)`)

func (r *flotillaResults) test(name string) *flotillaTest {
	if r.tests[name] == nil {
		r.tests[name] = &flotillaTest{}
	}
	return r.tests[name]
}

func (r *flotillaResults) take(line string) {
	if at := strings.Index(line, flotillaMark); at >= 0 {
		if parts := strings.SplitN(strings.TrimSpace(line[at+len(flotillaMark):]), "\t", 2); len(parts) == 2 {
			r.test(parts[0]).recordings = append(r.test(parts[0]).recordings, parts[1])
		}
		line = line[:at]
	}
	verb, name, isSubtest := "", "", false
	if flotillaHas(line, "=== ", "--- ") {
		if found := flotillaTestLine.FindStringSubmatch(line); found != nil {
			verb, name, isSubtest = found[1]+found[2], found[3], found[4] != ""
		}
	}
	isResult := verb == "PASS" || verb == "FAIL" || verb == "SKIP"
	if r.isVerbose || verb == "" || verb == "FAIL" {
		_, _ = os.Stdout.WriteString(line)
	}
	if name != "" && !(isResult && isSubtest) {
		if r.hasFailed {
			r.finish(r.current, true)
		}
		r.current, r.hasFailed = name, verb == "FAIL"
		r.test(name).hasBegun = true
	}
	if verb == "" || verb == "FAIL" {
		r.test(r.current).add(line)
	} else if isResult && !isSubtest {
		r.finish(name, false)
	}
}

func (t *flotillaTest) add(line string) {
	isCause := len(t.cause) > 0 || flotillaHas(line, "panic: ", "fatal error: ", "DATA RACE", "SIGQUIT: ")
	if isCause {
		t.keepCaller(line)
	}
	if isCause && len(t.cause)+len(line) < flotillaMostText/2 && !bytes.HasSuffix(t.cause, []byte("...\n")) {
		t.cause = append(t.cause, line...)
		return
	}
	if isCause {
		t.cause = append(bytes.TrimSuffix(t.cause, []byte("...\n")), "...\n"...)
		if !strings.Contains(line, "--- FAIL") {
			return
		}
		t.cause = append(t.cause, line+"...\n"...)
		return
	}
	if t.tail = append(t.tail, line...); len(t.tail) > 2*flotillaMostText {
		t.tail = append(t.tail[:0], t.tail[len(t.tail)-flotillaMostText:]...)
	}
}

// keepCaller takes the lines of a dump of all goroutines.
func (t *flotillaTest) keepCaller(line string) {
	if strings.HasPrefix(line, "goroutine ") || len(t.goroutine) > 0 && len(t.goroutine) < flotillaMostText {
		t.goroutine = append(t.goroutine, line...)
	}
	if strings.TrimSpace(line) != "" {
		return
	}
	frames := bytes.SplitN(t.goroutine, []byte("\ncreated by "), 2)[0]
	if bytes.Contains(frames, []byte("_test.go:")) && !bytes.Contains(frames, []byte("[sleep")) &&
		!bytes.Contains(t.cause, frames) && len(t.callers)+len(t.goroutine) < flotillaMostText {
		t.callers = append(t.callers, t.goroutine...)
	}
	t.goroutine = nil
}

// finish writes the result of a test into its recordings.
func (r *flotillaResults) finish(name string, hasFailed bool) {
	test := r.test(name)
	delete(r.tests, name)
	test.keepCaller("\n")
	if over := len(test.tail) + len(test.cause) - flotillaMostText; over > 0 && over < len(test.tail) {
		test.tail = test.tail[over+bytes.IndexByte(test.tail[over:], '\n')+1:]
	}
	for _, path := range test.recordings {
		line := flotillaObject().text("ev", "end").value("failed", strconv.FormatBool(hasFailed))
		line.integer("t", time.Now().UnixNano()/1000-flotillaHeaderOf(path).Began)
		if hasFailed {
			line.text("output", string(test.tail)+string(test.cause)+string(test.callers))
		}
		flotillaAppend(path, "\n"+line.close()+"\n")
	}
}

func flotillaAppend(path, text string) {
	if file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0); err == nil {
		_, _ = file.WriteString(text)
		_ = file.Close()
	}
}

// flotillaAnnounce tells the process that follows the output which test a new recording belongs to.
func flotillaAnnounce(test, path string) {
	if os.Getenv("FLOTILLA_TEST") != "" {
		test = flotillaRunningTest()
	}
	path, _ = filepath.Abs(path)
	flotillaAppend(os.Getenv(flotillaOutput), flotillaMark+test+"\t"+path+"\n")
}

// flotillaTestName returns the name for a recording.
func flotillaTestName(stack flotillaStack) string {
	name := os.Getenv("FLOTILLA_TEST")
	if name != "" {
		return regexp.MustCompile(`[^\pL\pN_.-]`).ReplaceAllString(name, "_")
	}
	for _, address := range stack {
		function := flotillaPlaceAt(address).qualified
		if at := strings.LastIndex(function, ".Test"); at >= 0 && !strings.HasSuffix(function, ".TestMain") {
			name = strings.SplitN(function[at+1:], ".", 2)[0]
		}
	}
	if name == "" {
		name = flotillaRunningTest()
	}
	if name == "" {
		return "run"
	}
	return name
}

// flotillaRunningTest returns the test that is running, also in a process that the test has started. It returns ""
// if several tests run in parallel.
func flotillaRunningTest() (name string) {
	file, err := os.Open(os.Getenv(flotillaOutput))
	if err != nil {
		return ""
	}
	defer file.Close()
	const step, overlap = 1 << 16, 1 << 10
	size, _ := file.Seek(0, io.SeekEnd)
	part := make([]byte, step+overlap)
	for from := size - size%step; from >= 0; from -= step {
		length, _ := file.ReadAt(part, from)
		for at := length; at > 0; {
			if at = bytes.LastIndex(part[:at], []byte("=== ")); at < 0 || at >= step {
				continue
			}
			found := flotillaTestLine.FindStringSubmatch(string(bytes.SplitN(part[at:length], []byte("\n"), 2)[0]))
			if found == nil || found[3] == "" {
				continue
			}
			if name != "" && found[3] != name {
				return ""
			}
			if name = found[3]; found[1] == "RUN" && found[4] == "" {
				return name
			}
		}
	}
	return ""
}
