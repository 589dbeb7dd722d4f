package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
)

const stateFile = "state.json"

// durableState is what a node must still know after a crash.
type durableState struct {
	Term     int64   `json:"term"`
	VotedFor string  `json:"votedFor"`
	Log      []Entry `json:"log"`
}

// loadState reads the saved state. A new node gets the zero state.
func loadState(dir string) (durableState, error) {
	var state durableState
	data, err := os.ReadFile(filepath.Join(dir, stateFile))
	if errors.Is(err, os.ErrNotExist) {
		return state, os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return state, err
	}
	err = json.Unmarshal(data, &state)
	return state, err
}

// saveState replaces the file, so that a crash leaves the old state or the new one.
func saveState(dir string, state durableState) error {
	data, err := json.Marshal(state)
	if err != nil {
		return err
	}
	path := filepath.Join(dir, stateFile)
	if err := os.WriteFile(path+".tmp", data, 0o644); err != nil {
		return err
	}
	if err := fsync(path + ".tmp"); err != nil {
		return err
	}
	if err := os.Rename(path+".tmp", path); err != nil {
		return err
	}
	return fsync(dir)
}

// fsync forces a file or a folder to disk.
func fsync(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	return f.Sync()
}
