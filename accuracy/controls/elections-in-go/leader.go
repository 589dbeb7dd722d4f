package main

import "time"

// becomeLeader takes over after a won election, and says so at once.
func (n *Node) becomeLeader() {
	n.role, n.leader = leader, n.id
	// Each peer gets a full election timeout for its first response.
	n.heardFrom = map[string]time.Time{}
	for peer := range n.peers {
		n.heardFrom[peer] = time.Now()
	}
	n.sendHeartbeats()
}

// lead does whatever is due for a leader.
func (n *Node) lead() {
	if !n.hearsMajority() {
		n.stepDown()
	} else if time.Now().After(n.heartbeatDue) {
		n.sendHeartbeats()
	}
}

// sendHeartbeats tells all peers that this node leads. In session 8, leaders
// don't replicate, so a heartbeat names index 0, which fits every log.
func (n *Node) sendHeartbeats() {
	n.heartbeatDue = time.Now().Add(n.heartbeat)
	data := object{"prevLogIndex": 0, "prevLogTerm": 0, "entries": []Entry{}, "leaderCommit": 0}
	n.broadcast(appendEntries, data, func(peer string, res Response) {
		n.heardFrom[peer] = time.Now()
	})
}

// hearsMajority says whether a majority has responded within an election timeout.
func (n *Node) hearsMajority() bool {
	count := 1 // the leader itself
	for _, at := range n.heardFrom {
		if time.Since(at) < n.electionMax {
			count++
		}
	}
	return n.isMajority(count)
}
