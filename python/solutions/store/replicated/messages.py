from typing import Any, TypedDict

from shared.json_body import any_field
from store.replicated.entry import ReplicationLogEntry, parse_entries, whole_number

Fields = dict[str, Any]


class RequestVote(TypedDict):
    """A candidate asks for a vote, and describes the last entry of its log: zeros if it's empty."""

    lastLogIndex: int
    lastLogTerm: int


class RequestVoteResponse(TypedDict):
    granted: bool


class Heartbeat(TypedDict):
    """A leader says that it's alive, how much of its log is committed, and where that log ends."""

    leader: str
    commitIndex: int
    lastLogIndex: int


class Replicate(TypedDict):
    """A leader sends the entries that follow the one at `prevIndex`, whose term is `prevTerm`."""

    prevIndex: int
    prevTerm: int
    entries: list[ReplicationLogEntry]
    commitIndex: int


class FollowerResponse(TypedDict):
    """Whether a node has accepted a `Heartbeat` or a `Replicate`, and where its own log ends."""

    ok: bool
    lastLogIndex: int


# A follower asks for the leader's log from an index on.
Sync = TypedDict("Sync", {"from": int})


class SyncResponse(TypedDict):
    entries: list[ReplicationLogEntry]
    commitIndex: int


class LastLogIndexResponse(TypedDict):
    """Where a node's log ends. The request, `LastLogIndex`, has no fields."""

    lastLogIndex: int


# By message type: the fields that hold an index or a term.
NUMBERS = {
    "RequestVote": ["lastLogIndex", "lastLogTerm"],
    "Heartbeat": ["commitIndex", "lastLogIndex"],
    "HeartbeatResponse": ["lastLogIndex"],
    "Replicate": ["prevIndex", "prevTerm", "commitIndex"],
    "ReplicateResponse": ["lastLogIndex"],
    "Sync": ["from"],
    "SyncResponse": ["commitIndex"],
    "LastLogIndexResponse": ["lastLogIndex"],
}


def parse_data(type: str, data: Fields) -> Fields:
    """Checks the indexes, terms, and entries in a message's data. Raises HttpError 400."""
    for name in NUMBERS.get(type, []):
        whole_number(data, name)
    if type not in ("Replicate", "SyncResponse"):
        return data
    return {**data, "entries": parse_entries(any_field(data, "entries"))}
