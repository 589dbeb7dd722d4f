package main

import (
	"encoding/json"
)

// The types of requests. A response's type is its request's plus "Response".
const (
	requestVote   = "RequestVote"
	appendEntries = "AppendEntries"
)

// Message is a request or a response between nodes.
type Message[D any] struct {
	Type string `json:"type"`
	Term int64  `json:"term"`
	From string `json:"from"`
	To   string `json:"to"`
	Data D      `json:"data"`
}

// RequestData is the data of a request.
type RequestData struct {
	// RequestVote
	LastLogIndex int64 `json:"lastLogIndex"`
	LastLogTerm  int64 `json:"lastLogTerm"`

	// AppendEntries
	PrevLogIndex int64   `json:"prevLogIndex"`
	PrevLogTerm  int64   `json:"prevLogTerm"`
	LeaderCommit int64   `json:"leaderCommit"`
	Entries      []Entry `json:"entries"`
}

// Entry is one entry of the log.
type Entry struct {
	Index   int64           `json:"index"`
	Term    int64           `json:"term"`
	Command json.RawMessage `json:"command"`
}

// Request is a message that another node has sent to this one.
type Request = Message[RequestData]

// ResponseData is what a node reads in the data of a response.
type ResponseData struct {
	VoteGranted bool `json:"voteGranted"`
}

// Response is another node's response to this one.
type Response = Message[ResponseData]
