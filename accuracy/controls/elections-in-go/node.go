package main

import (
	"log"
	"sync"
	"time"
)

// The roles that a node can have.
const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

// Node is one member of the cluster.
type Node struct {
	config
	started time.Time

	mu       sync.Mutex // guards everything below
	role     string
	term     int64
	votedFor string // empty if the node hasn't voted in this term
	leader   string // empty if the node knows no leader in this term
	log      []Entry

	electionDue  time.Time            // when the election timer fires
	heartbeatDue time.Time            // leader: when the next heartbeats are sent
	votes        map[string]bool      // candidate: who voted for it in this term
	heardFrom    map[string]time.Time // leader: when each peer last responded
}

// newNode returns a follower that remembers what it had saved.
func newNode(cfg config) (*Node, error) {
	saved, err := loadState(cfg.dataDir)
	if err != nil {
		return nil, err
	}
	n := &Node{config: cfg, started: time.Now(), role: follower}
	n.term, n.votedFor, n.log = saved.Term, saved.VotedFor, saved.Log
	n.restartElectionTimer()
	return n, nil
}

// observeTerm enters the term as a follower, if it's later than the node's own.
func (n *Node) observeTerm(term int64) {
	if term > n.term {
		n.term, n.votedFor = term, ""
		n.stepDown()
		n.save()
	}
}

// stepDown makes the node a follower that knows no leader.
func (n *Node) stepDown() {
	if n.role == leader {
		n.restartElectionTimer() // It didn't run while the node led.
	}
	n.role, n.leader = follower, ""
}

// lastEntry returns the end of the log, which is index 0 and term 0 if it's empty.
func (n *Node) lastEntry() Entry {
	if len(n.log) == 0 {
		return Entry{}
	}
	return n.log[len(n.log)-1]
}

// save puts the term, the vote, and the log on disk. Callers hold n.mu, so
// nobody sees a change before it's safe. A node that can't save must not go on.
func (n *Node) save() {
	state := durableState{Term: n.term, VotedFor: n.votedFor, Log: n.log}
	if err := saveState(n.dataDir, state); err != nil {
		log.Fatalf("saving the state: %v", err)
	}
}

// isMajority says whether count is more than half of all nodes, this one included.
func (n *Node) isMajority(count int) bool {
	return 2*count > len(n.peers)+1
}
