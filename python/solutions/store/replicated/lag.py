import time
from dataclasses import dataclass
from typing import Any

from store.replicated.replica import Replica


@dataclass(slots=True)
class Lag:
    """How far behind a node is."""

    id: str
    role: str
    last_log_index: int
    """How long this node's log is, how far it's known to be committed, and how far it's applied."""
    commit_index: int
    applied_index: int
    leader_last_log_index: int
    """How long the leader's log was when this node last heard from it."""
    behind: int
    """How many of the leader's entries this node hasn't applied."""
    silent_ms: int | None
    """Time since this node last heard from the leader: None if it never did, 0 on the leader."""


def measure_lag(replica: Replica) -> Lag:
    """Measures how far behind a node is, as far as it can tell. An isolated node doesn't know what it's missing."""
    leads = replica.state.role == "leader"
    leader_last_log_index = replica.log.last_index if leads else replica.state.leader_last_log_index
    heard_at = replica.state.leader_heard_at
    silent_ms = None if heard_at is None else round((time.monotonic() - heard_at) * 1000)
    commit_index = replica.key_values.commit_index
    return Lag(
        id=replica.state.node_id,
        role=replica.state.role,
        last_log_index=replica.log.last_index,
        commit_index=commit_index,
        applied_index=commit_index,
        leader_last_log_index=leader_last_log_index,
        behind=max(0, leader_last_log_index - commit_index),
        silent_ms=0 if leads else silent_ms,
    )


def lag_to_wire(lag: Lag) -> dict[str, Any]:
    return {
        "id": lag.id,
        "role": lag.role,
        "lastLogIndex": lag.last_log_index,
        "commitIndex": lag.commit_index,
        "appliedIndex": lag.applied_index,
        "leaderLastLogIndex": lag.leader_last_log_index,
        "behind": lag.behind,
        "silentMs": lag.silent_ms,
    }
