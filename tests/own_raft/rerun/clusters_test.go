package raft

import (
	"fmt"
	"io/ioutil"
	"os"
	"strings"
	"testing"
)

// TestClusters records one cluster for each word of CLUSTERS. In a "wrong" cluster, a server's term decreases, and
// the test fails. Then the test prints "ready", and reads the file INPUT, which may be a pipe.
func TestClusters(t *testing.T) {
	for _, word := range strings.Fields(os.Getenv("CLUSTERS")) {
		var first, second Watched
		term, terms := 0, []int{2, 3}
		if word == "wrong" {
			terms[1] = 1
			t.Fail()
		}
		first.Watch(0, 2, func() Seen { return Seen{Term: term} })
		second.Watch(1, 2, func() Seen { return Seen{Term: 0} })
		for _, next := range terms {
			first.Lock()
			term = next
			first.Unlock()
		}
		first.Killed()
		second.Killed()
	}
	fmt.Println("ready")
	_, _ = ioutil.ReadFile(os.Getenv("INPUT"))
}
