package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
)

// broadcast sends a request of the current term to all peers, without waiting
// for any of them. It calls onResponse, with n.mu held, for each response that
// arrives in the same term. The caller holds n.mu.
func (n *Node) broadcast(kind string, data object, onResponse func(peer string, res Response)) {
	for peer := range n.peers {
		req := Message[object]{Type: kind, Term: n.term, From: n.id, To: peer, Data: data}
		go func() {
			res, err := n.call(req)
			if err != nil {
				return // The next heartbeat or election tries again.
			}
			n.mu.Lock()
			defer n.mu.Unlock()
			n.observeTerm(res.Term)
			if n.term == req.Term {
				onResponse(peer, res)
			}
		}()
	}
}

// call sends one request, and waits for its response until RPC_TIMEOUT_MS is over.
func (n *Node) call(req Message[object]) (res Response, err error) {
	body, err := json.Marshal(req)
	if err != nil {
		return res, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), n.rpcTimeout)
	defer cancel()
	post, err := http.NewRequestWithContext(ctx, http.MethodPost, n.peers[req.To]+"/raft", bytes.NewReader(body))
	if err != nil {
		return res, err
	}
	post.Header.Set("Content-Type", "application/json")
	post.Header.Set("X-Cluster-Id", n.clusterID)
	post.Header.Set("X-Message-Id", fmt.Sprintf("%016x", rand.Uint64()))
	post.Header.Set("X-Message-From", n.id)

	reply, err := http.DefaultClient.Do(post)
	if err != nil {
		return res, err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return res, fmt.Errorf("%s responded with %s", req.To, reply.Status)
	}
	err = json.NewDecoder(reply.Body).Decode(&res)
	return res, err
}
