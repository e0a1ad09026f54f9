package raft

import (
	"os"
	"path/filepath"
	flotillaSort "sort"
	"strings"
	"time"
)

// ---- Long sections

const (
	flotillaLong   = 500 * time.Millisecond // a section is reported at this age, and whenever its age has doubled
	flotillaSilent = 200 * time.Millisecond // a server that has written nothing for so long says that it is alive
)

// patrol tells a server that is blocked from a process that has ended.
func (w *Watched) patrol(s *flotillaServer) {
	ticker, output := time.NewTicker(flotillaSilent/2), os.Getenv(flotillaOutput)
	defer ticker.Stop()
	for {
		select {
		case <-s.killed:
			return
		case <-ticker.C:
		}
		if _, err := os.Stat(output); output != "" && os.IsNotExist(err) {
			w.Killed() // go test has ended, and has left this process behind
		}
		w.guard.Lock()
		if len(w.holders) > 0 && s.isBegun {
			oldest := w.holders[0]
			if age := time.Since(oldest.since); age >= flotillaLong && age >= 2*oldest.reported {
				oldest.reported = age
				s.write(w.held(s, oldest))
			}
		}
		if s.isBegun && time.Since(s.wroteAt) >= flotillaSilent {
			s.write(s.line("alive"))
		}
		w.guard.Unlock()
	}
}

// held describes a long section: where its goroutine is, and which calls of Lock wait for it.
func (w *Watched) held(s *flotillaServer, section *flotillaSection) *flotillaLine {
	lock := section.stack.place()
	line := s.line("held").integer("since", s.run.micros(section.since))
	line.text("fn", lock.function).text("lock", lock.line)
	if section.isRead {
		line.value("shared", "true")
	}
	blocked, frames := flotillaFramesOf(section.goroutine)
	counts := map[flotillaPlace]int64{}
	for waiting := range w.waiting {
		counts[waiting.stack.place()]++
		if waiting.goroutine == section.goroutine {
			blocked = "lock"
		}
	}
	isInside, folder := false, filepath.Dir(flotillaOwnFile)
	for i := len(frames) - 1; i >= 0; i-- {
		isInside = isInside || flotillaShort(frames[i].Function) == lock.function
		// An Ask further out belongs to the sender, if the network calls handlers directly.
		if isInside && frames[i].File == flotillaOwnFile && flotillaShort(frames[i].Function) == "Ask" {
			blocked, frames = "call", frames[i:]
			break
		}
	}
	for _, frame := range frames {
		if isInside && filepath.Dir(frame.File) == folder && !flotillaIsHelper(frame) {
			place := flotillaPlaceOf(frame)
			line.text("in", place.function).text("at", place.line)
			break
		}
	}
	if !isInside && blocked != "" {
		blocked = "returned"
	}
	if blocked != "" {
		line.text("blocked", blocked)
	}
	var all []string
	for place, count := range counts {
		all = append(all, flotillaObject().text("fn", place.function).text("lock", place.line).
			integer("count", count).close())
	}
	flotillaSort.Strings(all)
	return line.value("waiting", "["+strings.Join(all, ",")+"]")
}
