package main

import (
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
	"time"
)

// config holds the node's settings, which never change while it runs.
type config struct {
	id        string
	clusterID string
	addr      string
	dataDir   string
	peers     map[string]string // the other nodes' URLs, by id

	heartbeat   time.Duration
	electionMin time.Duration
	electionMax time.Duration
	rpcTimeout  time.Duration
}

// readConfig reads the environment, and exits if a setting is missing or malformed.
func readConfig() config {
	return config{
		id:          required("NODE_ID"),
		clusterID:   os.Getenv("CLUSTER_ID"),
		addr:        net.JoinHostPort(required("HOST"), required("PORT")),
		dataDir:     required("DATA_DIR"),
		peers:       readPeers(),
		heartbeat:   duration("HEARTBEAT_MS", 100),
		electionMin: duration("ELECTION_MIN_MS", 500),
		electionMax: duration("ELECTION_MAX_MS", 1000),
		rpcTimeout:  duration("RPC_TIMEOUT_MS", 500),
	}
}

func required(name string) string {
	value := os.Getenv(name)
	if value == "" {
		badSetting(name, "is missing")
	}
	return value
}

func duration(name string, defaultMs int) time.Duration {
	ms := defaultMs
	if value := os.Getenv(name); value != "" {
		var err error
		if ms, err = strconv.Atoi(value); err != nil || ms < 1 {
			badSetting(name, "must be a whole number, 1 or higher")
		}
	}
	return time.Duration(ms) * time.Millisecond
}

func readPeers() map[string]string {
	peers := map[string]string{}
	if os.Getenv("PEERS") == "" {
		return peers
	}
	for peer := range strings.SplitSeq(os.Getenv("PEERS"), ",") {
		id, url, _ := strings.Cut(peer, "=")
		if id == "" || url == "" {
			badSetting("PEERS", "must look like node2=http://node2:8080,node3=http://node3:8080")
		}
		peers[id] = url
	}
	return peers
}

func badSetting(name, problem string) {
	fmt.Fprintln(os.Stderr, name, problem)
	os.Exit(2)
}
