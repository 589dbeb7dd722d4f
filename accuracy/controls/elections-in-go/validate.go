package main

import (
	"encoding/json"
	"errors"
	"fmt"
)

// maxNumber is the largest term or index: 2^53 - 1.
const maxNumber = 1<<53 - 1

// dataFields lists the required fields in the data of each type of request.
var dataFields = map[string][]string{
	requestVote:   {"lastLogIndex", "lastLogTerm"},
	appendEntries: {"prevLogIndex", "prevLogTerm", "entries", "leaderCommit"},
}

// parseRequest decodes a request, or says what's wrong with it.
func parseRequest(body []byte) (req Request, err error) {
	if err := json.Unmarshal(body, &req); err != nil {
		return req, err
	}
	if err := requireFields(body, "type", "term", "from", "to", "data"); err != nil {
		return req, err
	}
	fields, known := dataFields[req.Type]
	if !known {
		return req, errors.New("type must be RequestVote or AppendEntries")
	}
	var raw Message[json.RawMessage]
	if err := json.Unmarshal(body, &raw); err != nil {
		return req, err
	}
	if err := requireFields(raw.Data, fields...); err != nil {
		return req, err
	}
	return req, checkValues(req)
}

// requireFields finds missing and null fields, which Go would decode as zero.
func requireFields(body []byte, names ...string) error {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(body, &fields); err != nil {
		return err
	}
	for _, name := range names {
		if value, ok := fields[name]; !ok || string(value) == "null" {
			return fmt.Errorf("%s is missing", name)
		}
	}
	return nil
}

// checkValues finds numbers that are out of range, and malformed entries.
func checkValues(req Request) error {
	data := req.Data
	for name, value := range map[string]int64{
		"term":         req.Term,
		"lastLogIndex": data.LastLogIndex,
		"lastLogTerm":  data.LastLogTerm,
		"prevLogIndex": data.PrevLogIndex,
		"prevLogTerm":  data.PrevLogTerm,
		"leaderCommit": data.LeaderCommit,
	} {
		if value < 0 || value > maxNumber {
			return fmt.Errorf("%s must be between 0 and 2^53 - 1", name)
		}
	}
	for i, entry := range data.Entries {
		index := data.PrevLogIndex + int64(i) + 1
		if entry.Index != index || entry.Term < 1 || entry.Term > maxNumber || entry.Command == nil {
			return fmt.Errorf("entries[%d] needs the index %d, a term, and a command", i, index)
		}
	}
	return nil
}
