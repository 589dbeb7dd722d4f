package main

import (
	"math/rand/v2"
	"time"
)

// tick is how often a node looks at its deadlines.
const tick = 5 * time.Millisecond

// runTimers does whatever is due, for as long as the node runs.
func (n *Node) runTimers() {
	for range time.Tick(tick) {
		n.mu.Lock()
		if n.role == leader {
			n.lead()
		} else if time.Now().After(n.electionDue) {
			n.startElection()
		}
		n.mu.Unlock()
	}
}

// restartElectionTimer picks a new random timeout, so that split votes don't repeat.
func (n *Node) restartElectionTimer() {
	timeout := n.electionMin + rand.N(max(n.electionMax-n.electionMin, 1))
	n.electionDue = time.Now().Add(timeout)
}

// startElection enters the next term as a candidate, and asks for votes.
func (n *Node) startElection() {
	n.term, n.votedFor = n.term+1, n.id
	n.role, n.leader = candidate, ""
	n.save()
	n.restartElectionTimer()

	n.votes = map[string]bool{}
	n.countVote(n.id)
	last := n.lastEntry()
	data := object{"lastLogIndex": last.Index, "lastLogTerm": last.Term}
	n.broadcast(requestVote, data, func(peer string, res Response) {
		if n.role == candidate && res.Data.VoteGranted {
			n.countVote(peer)
		}
	})
}

// countVote records a vote, and makes the candidate the leader once it has enough.
func (n *Node) countVote(voter string) {
	n.votes[voter] = true
	if n.isMajority(len(n.votes)) {
		n.becomeLeader()
	}
}
