package main

// handle acts on another node's request, and returns the response.
func (n *Node) handle(req Request) Message[object] {
	n.mu.Lock()
	defer n.mu.Unlock()

	n.observeTerm(req.Term)
	var data object
	switch req.Type {
	case requestVote:
		data = object{"voteGranted": n.vote(req)}
	case appendEntries:
		success, matchIndex := n.follow(req)
		data = object{"success": success, "matchIndex": matchIndex}
	}
	return Message[object]{Type: req.Type + "Response", Term: n.term, From: n.id, To: req.From, Data: data}
}

// vote gives the candidate this term's vote, if it may have it.
func (n *Node) vote(req Request) bool {
	if req.Term < n.term {
		return false
	}
	if n.votedFor != "" && n.votedFor != req.From {
		return false
	}
	// The candidate's log must be at least as up to date as ours.
	last := n.lastEntry()
	if req.Data.LastLogTerm < last.Term ||
		req.Data.LastLogTerm == last.Term && req.Data.LastLogIndex < last.Index {
		return false
	}
	n.votedFor = req.From
	n.save()
	n.restartElectionTimer()
	return true
}

// follow accepts the sender as the leader, and adds its entries to the log.
// In session 8, entries always continue the log.
func (n *Node) follow(req Request) (success bool, matchIndex int64) {
	if req.Term < n.term {
		return false, 0
	}
	n.role, n.leader = follower, req.From
	if len(req.Data.Entries) > 0 {
		n.log = append(n.log, req.Data.Entries...)
		n.save()
	}
	n.restartElectionTimer()
	return true, req.Data.PrevLogIndex + int64(len(req.Data.Entries))
}
