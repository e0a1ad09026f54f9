package raft

import (
	"os"
	"time"
)

// init leaves the file "starved" if the computer holds up a goroutine for about an election timeout.
// The servers then miss their times whatever their code is, so recorded.py runs fewer clusters at once.
func init() {
	go func() {
		for {
			before := time.Now()
			if time.Sleep(heartbeat); time.Since(before) > 10*heartbeat {
				if err := os.WriteFile("starved", nil, 0o600); err != nil {
					panic(err)
				}
				return
			}
		}
	}()
}
