package raft

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"time"
)

// ---- Lines

// flotillaLine is a JSON object.
type flotillaLine struct{ buffer []byte }

func flotillaObject() *flotillaLine { return &flotillaLine{append(make([]byte, 0, 256), '{')} }

func flotillaQuoted(text string) string {
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

func (l *flotillaLine) value(key, value string) *flotillaLine {
	if len(l.buffer) > 1 {
		l.buffer = append(l.buffer, ',')
	}
	l.buffer = append(l.buffer, `"`+key+`":`...)
	l.buffer = append(l.buffer, value...)
	return l
}

func (l *flotillaLine) integer(key string, value int64) *flotillaLine {
	return l.value(key, strconv.FormatInt(value, 10))
}

func (l *flotillaLine) text(key, value string) *flotillaLine {
	return l.value(key, flotillaQuoted(value))
}

func (l *flotillaLine) place(stack flotillaStack) *flotillaLine {
	place := stack.place()
	return l.text("fn", place.function).text("at", place.line)
}

func (l *flotillaLine) close() string { return string(l.buffer) + "}" }

func (s *flotillaServer) line(event string) *flotillaLine {
	return flotillaObject().value("ev", `"`+event+`"`).value("n", s.id)
}

// write writes a line at once and in one piece: the program may end at any time, and other processes write too.
func (s *flotillaServer) write(line *flotillaLine) {
	if s.isKilled() {
		return
	}
	s.run.Lock()
	defer s.run.Unlock()
	s.wroteAt = time.Now()
	if _, err := s.run.file.Write(append(line.integer("t", s.run.micros(s.wroteAt)).buffer, "}\n"...)); err != nil {
		s.run.failed.Do(func() { fmt.Fprintln(os.Stderr, "Flotilla: the recording is incomplete:", err) })
	}
}
