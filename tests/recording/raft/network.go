package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"
)

// Network carries requests between the servers of one cluster, with loss and delay.
type Network struct {
	mu       sync.Mutex
	random   *rand.Rand
	servers  []interface{} // nil: it is down
	cut      map[[2]int]bool
	unstable bool
}

// End is one server's way to another.
type End struct {
	network  *Network
	from, to int
}

func newNetwork(servers int, seed int64) *Network {
	return &Network{random: rand.New(rand.NewSource(seed)), servers: make([]interface{}, servers), cut: map[[2]int]bool{}}
}

func (n *Network) ends(from int) []*End {
	var ends []*End
	for to := range n.servers {
		ends = append(ends, &End{n, from, to})
	}
	return ends
}

// connect gives a server to the network, or takes it away with nil.
func (n *Network) connect(number int, server interface{}) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.servers[number] = server
}

// split lets only servers of the same group talk to each other.
func (n *Network) split(group func(server int) int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for a := range n.servers {
		for b := range n.servers {
			n.cut[[2]int{a, b}] = group(a) != group(b)
		}
	}
}

func (n *Network) setUnstable(unstable bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.unstable = unstable
}

// way returns the receiver, if a message gets there, and how long it takes.
func (n *Network) way(from, to int) (interface{}, time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delay := time.Duration(n.random.Intn(500)) * time.Microsecond
	if n.unstable {
		delay = time.Duration(n.random.Intn(30)) * time.Millisecond
		if n.random.Intn(10) == 0 {
			return nil, delay
		}
	}
	if n.cut[[2]int{from, to}] || n.servers[from] == nil {
		return nil, delay
	}
	return n.servers[to], delay
}

// Call sends a request and waits for the reply. It returns false if one of them is lost.
func (e *End) Call(method string, args, reply interface{}) bool {
	server, delay := e.network.way(e.from, e.to)
	time.Sleep(delay)
	if server == nil {
		return false
	}
	request := reflect.New(reflect.TypeOf(args).Elem())
	answer := reflect.New(reflect.TypeOf(reply).Elem())
	carry(args, request.Interface())
	name := method[strings.LastIndex(method, ".")+1:]
	reflect.ValueOf(server).MethodByName(name).Call([]reflect.Value{request, answer})
	_, delay = e.network.way(e.to, e.from)
	time.Sleep(delay)
	if back, _ := e.network.way(e.to, e.from); back == nil || !e.network.isConnected(e.to, server) {
		return false
	}
	carry(answer.Interface(), reply)
	return true
}

func (n *Network) isConnected(number int, server interface{}) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.servers[number] == server
}

// carry copies a message by way of bytes, so that no two servers share memory.
func carry(from, to interface{}) {
	var wire bytes.Buffer
	if err := gob.NewEncoder(&wire).Encode(from); err != nil {
		panic(err)
	}
	if err := gob.NewDecoder(&wire).Decode(to); err != nil {
		panic(err)
	}
}
