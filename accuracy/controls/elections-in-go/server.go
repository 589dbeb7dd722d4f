package main

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"time"
)

// maxMessageBytes limits the body of POST /raft.
const maxMessageBytes = 256 << 20

// object is a JSON object in a response.
type object = map[string]any

// ServeHTTP hands a request to the handler for its path.
func (n *Node) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if ids := r.Header.Values("X-Cluster-Id"); len(ids) > 0 && ids[0] != n.clusterID {
		refuse(w, http.StatusMisdirectedRequest, "wrong_cluster", "This node is in another cluster.")
		return
	}
	switch r.URL.Path {
	case "/health":
		only(http.MethodGet, n.serveHealth, w, r)
	case "/status":
		only(http.MethodGet, n.serveStatus, w, r)
	case "/raft":
		only(http.MethodPost, n.serveRaft, w, r)
	default:
		refuse(w, http.StatusNotFound, "not_found", "There's nothing here.")
	}
}

// only calls the handler if the request has the right method.
func only(method string, handler http.HandlerFunc, w http.ResponseWriter, r *http.Request) {
	if r.Method != method {
		w.Header().Set("Allow", method)
		refuse(w, http.StatusMethodNotAllowed, "method_not_allowed", "Use "+method+".")
		return
	}
	handler(w, r)
}

func (n *Node) serveHealth(w http.ResponseWriter, r *http.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	respond(w, http.StatusOK, object{
		"id":           n.id,
		"status":       "ok",
		"role":         n.role,
		"term":         n.term,
		"leader":       orNull(n.leader),
		"commitIndex":  0,
		"lastLogIndex": n.lastEntry().Index,
		"uptimeMs":     time.Since(n.started).Milliseconds(),
	})
}

func (n *Node) serveStatus(w http.ResponseWriter, r *http.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	respond(w, http.StatusOK, object{
		"id":           n.id,
		"state":        n.role,
		"currentTerm":  n.term,
		"votedFor":     orNull(n.votedFor),
		"leader":       orNull(n.leader),
		"commitIndex":  0,
		"lastApplied":  0,
		"lastLogIndex": n.lastEntry().Index,
		"lastLogTerm":  n.lastEntry().Term,
	})
}

func (n *Node) serveRaft(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxMessageBytes))
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		refuse(w, http.StatusRequestEntityTooLarge, "too_large", "The body is over the limit.")
		return
	}
	if err != nil || !json.Valid(body) {
		refuse(w, http.StatusBadRequest, "bad_json", "The body isn't JSON.")
		return
	}

	req, err := parseRequest(body)
	switch {
	case err != nil:
		refuse(w, http.StatusBadRequest, "bad_request", err.Error())
	case req.To != n.id:
		refuse(w, http.StatusBadRequest, "wrong_node", "This is "+n.id+".")
	case n.peers[req.From] == "":
		refuse(w, http.StatusBadRequest, "bad_request", "from must be a node in PEERS.")
	default:
		respond(w, http.StatusOK, n.handle(req))
	}
}

// orNull turns an empty id into JSON's null.
func orNull(id string) any {
	if id == "" {
		return nil
	}
	return id
}

func respond(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body) // If this fails, the client has hung up.
}

func refuse(w http.ResponseWriter, status int, code, message string) {
	respond(w, status, object{"error": code, "message": message})
}
