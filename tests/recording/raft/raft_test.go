package raft

import (
	"math/rand"
	"os"
	"strconv"
	"testing"
	"time"
)

// cluster makes servers suffer: partitions, crashes, loss and delay.
type cluster struct {
	network *Network
	servers []*Raft
	disks   []*Disk
	bug     string
}

func (c *cluster) start(number int) {
	c.servers[number] = Make(c.network.ends(number), number, c.disks[number], c.bug)
	c.network.connect(number, c.servers[number])
}

// crash takes the server from the network, copies its disk, and only then ends it, as the labs do.
func (c *cluster) crash(number int) {
	c.network.connect(number, nil)
	rf := c.servers[number]
	rf.mu.Lock()
	disk := *rf.disk
	rf.mu.Unlock()
	rf.Kill()
	c.disks[number] = &disk
}

func (c *cluster) command(text string) {
	for _, server := range c.servers {
		for i := 0; i < 8; i++ {
			server.Start(text + strconv.Itoa(i))
		}
	}
}

func suffer(seed int64, bug string) {
	servers := 5
	if bug == right {
		servers = 3 + 2*int(seed%2)
	}
	random := rand.New(rand.NewSource(seed))
	c := &cluster{newNetwork(servers, seed), make([]*Raft, servers), make([]*Disk, servers), bug}
	for i := range c.servers {
		c.disks[i] = &Disk{}
		c.start(i)
	}
	time.Sleep(heartbeat * 15)
	for round := 0; round < 16; round++ {
		c.command(strconv.Itoa(round) + ".")
		one := random.Intn(servers)
		switch round % 4 {
		case 0:
			c.network.setUnstable(random.Intn(2) == 0 || bug == truncates)
			c.network.split(func(server int) int { return (server + one) % servers / (servers/2 + 1) })
		case 1:
			c.crash(one)
			time.Sleep(heartbeat)
			c.start(one)
		case 2:
			c.network.split(func(int) int { return 0 })
		case 3:
			c.servers[one].Snapshot()
		}
		time.Sleep(heartbeat * time.Duration(7+random.Intn(8)))
		c.command(strconv.Itoa(round) + "+")
	}
	for _, server := range c.servers {
		server.Kill()
	}
}

// record lets some clusters suffer at once. Each has a recording of its own, named after the test.
func record(t *testing.T, clusters int, suffer func(seed int64)) {
	t.Parallel()
	for i := 0; i < clusters; i++ {
		seed := time.Now().UnixNano()
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			t.Parallel()
			suffer(seed)
		})
	}
}

func TestRight(t *testing.T) {
	clusters, err := strconv.Atoi(os.Getenv("CLUSTERS"))
	if err != nil {
		clusters = 1
	}
	record(t, clusters, func(seed int64) { suffer(seed, right) })
}

func TestForgetsVote(t *testing.T) { record(t, 2, func(seed int64) { suffer(seed, forgetsVote) }) }
func TestVotesTwice(t *testing.T)  { record(t, 2, func(seed int64) { suffer(seed, votesTwice) }) }
func TestVotesForAll(t *testing.T) { record(t, 2, func(seed int64) { suffer(seed, votesForAll) }) }
func TestWins(t *testing.T)        { record(t, 2, func(seed int64) { suffer(seed, wins) }) }
func TestObeysOldLeader(t *testing.T) {
	record(t, 2, func(seed int64) { suffer(seed, obeysOldLeader) })
}
func TestLeavesHoles(t *testing.T) { record(t, 2, func(seed int64) { suffer(seed, leavesHoles) }) }
func TestTruncates(t *testing.T)   { record(t, 2, func(seed int64) { suffer(seed, truncates) }) }
func TestCommitsTooMuch(t *testing.T) {
	record(t, 2, func(seed int64) { suffer(seed, commitsTooMuch) })
}
func TestCommitsOld(t *testing.T) { record(t, 2, func(seed int64) { suffer(seed, commitsOld) }) }
func TestSetsTimerTooOften(t *testing.T) {
	record(t, 2, func(seed int64) { suffer(seed, setsTimerTooOften) })
}
func TestIgnoresNewerTerm(t *testing.T) {
	record(t, 2, func(seed int64) { suffer(seed, ignoresNewerTerm) })
}
