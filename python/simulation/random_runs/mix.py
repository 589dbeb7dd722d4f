"""What happens in a run, and how often."""

import random

# The nodes' settings, in ms.
HEARTBEAT_MS = 100
ELECTION_MIN_MS = 300
ELECTION_MAX_MS = 600
REQUEST_TIMEOUT_MS = 1200

# Long enough for an election or two, in ms.
LONG_MS = 3 * ELECTION_MAX_MS

FAULTS = ["kill", "restart", "isolate", "partition", "cut"]


class Mix:
    """Each run has its own mix, and leaves some faults out, because one kind can hide the bugs that another would
    show. See Groce et al., "Swarm Testing" (2012). Numbers below 1 are probabilities.
    """

    def __init__(self, chance: random.Random) -> None:
        one_of = chance.choice
        self.size = one_of([2, 3, 3, 3, 3, 4, 4, 5, 5])
        # Indexes and terms should also pass from 9 to 10, and from 99 to 100.
        self.log_length = one_of([0, 0, 3, 3, 7, 7, 8, 9, 98])
        self.first_term = one_of([1, 6])
        # Clients and faults take this many turns, about one for each heartbeat.
        self.turns = 6 if self.log_length > 9 else 50
        self.max_entries = one_of([1, 2, 3, 64])
        self.rpc_timeout_ms = one_of([ELECTION_MIN_MS, ELECTION_MIN_MS, 2 * LONG_MS])
        self.latency_ms = one_of([2, 10, 50])
        self.losses = one_of([0, 0, 0.05, 0.25])
        self.delays = one_of([0, 0.05, 0.3])
        # If a request for a vote is slow, several nodes become candidates in the same term.
        self.slow_votes = one_of([0, 0, 0.8])
        # Of a response that arrives only when its receiver has a new role or term.
        self.holds = one_of([0, 0.2])
        self.duplicates = one_of([0, 0.3])
        self.slow_syncs = one_of([0, 0.1, 0.5])
        self.writes = one_of([0.05, 0.3, 0.5])
        self.reads = one_of([0.05, 0.3])
        self.faults = chance.sample(FAULTS, chance.randint(1, len(FAULTS)))
        self.longest_fault_ms = one_of([LONG_MS, LONG_MS, 3 * LONG_MS])
        self.random_faults = one_of([0.05, 0.15])
        self.aimed_faults = one_of([0, 0.3, 0.6])
        # Whether each new leader soon ends up in a minority, and earlier leaders are the likeliest to follow it.
        self.has_comebacks = self.log_length <= 9 and chance.random() < 0.35
        if self.has_comebacks:
            # Other faults would keep a node from leading twice with the same memory.
            self.losses = self.delays = self.random_faults = self.aimed_faults = self.slow_votes = 0
            self.size = one_of([3, 5, 5])
            self.writes = 0.5
            self.max_entries = 64
            self.rpc_timeout_ms = 2 * LONG_MS
        # What becomes of the minority in the end. A dead node refuses connections at once, but the others are silent.
        self.minority = one_of(["dead", "cut off", "cut off"]) if self.rpc_timeout_ms < LONG_MS else "dead"
        # How long the last leader has to stay.
        self.quiet_ms = 0 if self.minority == "dead" else one_of([0, LONG_MS])
