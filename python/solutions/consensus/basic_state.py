from dataclasses import dataclass
from typing import Literal

from consensus.messages import LogEntry


# ANCHOR: raft-state
@dataclass
class PersistentState:
    """Figure 2's "persistent state": what must be on disk before a response is sent."""

    current_term: int
    """The latest term this node has seen."""
    voted_for: str | None
    """The candidate that got this node's vote in this term."""
    log: list[LogEntry]


@dataclass
class VolatileState:
    """Figure 2's "volatile state": what a node can lose in a crash, because it can be rebuilt."""

    state: Literal["follower", "candidate", "leader"]
    commit_index: int
    """The index of the last entry that's known to be committed."""
    last_applied: int
    """The index of the last entry that was applied to the state machine."""


# ANCHOR_END: raft-state
