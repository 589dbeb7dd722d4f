"""What the cluster and the rules know about a node, in words that fit both Raft and the store.

lessons/random-runs/node.ts states each field's invariant.
"""

import collections
import math
import typing
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from simulation.random_runs.host import Host, Process
from simulation.random_runs.mix import Mix

# The keys of `RULES` in lessons/random-runs/texts.ts.
RuleName = Literal[
    "no-exception",
    "no-endless-loop",
    "no-flood",
    "responds",
    "remembers",
    "later-term",
    "earlier-term",
    "one-vote",
    "up-to-date",
    "true-position",
    "majority-votes",
    "one-leader",
    "only-the-leader",
    "follows",
    "names-leader",
    "keeps-trying",
    "steps-down",
    "elects",
    "keeps-leader",
    "logs-match",
    "fits",
    "keeps-entries",
    "entries-on-disk",
    "true-entries",
    "few-entries",
    "begins-at-the-end",
    "majority-commits",
    "own-term",
    "follower-commit",
    "commit-grows",
    "committed-stays",
    "applies",
    "commits",
    "acknowledges",
    "refusal-is-final",
    "new-leader-reads",
    "strong-reads",
    "quorum-reads",
    "session-reads",
    "fresh-reads",
    "serves-reads",
]


class Position(NamedTuple):
    index: int  # type: ignore[assignment]
    term: int


# A `Position`, or the system's own kind of entry. Both have an `index` and a `term`.
Entry = Any

BEFORE_THE_LOG = Position(0, 0)


class Status(NamedTuple):
    role: str
    term: int
    voted_for: str | None
    leader: str | None
    last_index: int
    commit_index: int


@dataclass(slots=True)
class Disk:
    """What survives a crash."""

    term: int
    voted_for: str | None
    log: list[Entry]
    commit_index: int = 0


@dataclass(slots=True)
class Request:
    kind: Literal["vote", "pre-vote", "heartbeat", "append", "other"]
    to: str
    term: int
    body: Any
    """The system's own message."""
    position: Position | None = None
    """For a vote, the end of the candidate's log. For an append, the entry before the new ones."""
    entries: Sequence[Entry] = ()
    commit_index: int = 0


@dataclass(slots=True)
class Response:
    term: int
    is_accepted: bool
    body: Any


OnEnd = Callable[[Response | None], object]


@dataclass(slots=True)
class Call:
    """A request on its way."""

    request: Request
    sender: Node
    on_end: OnEnd | None
    """None if no one waits for the response, as with a copy."""
    number: int
    """Later calls have higher numbers."""
    sent_at: float
    changed_at: float
    outcome: str = "waiting"
    faults: tuple[str, ...] = ()
    response: Response | None = None
    arrived_at: float = 0
    arrival_term: int = 0
    """The receiver's term when the request arrived."""
    arrival_end: Entry = BEFORE_THE_LOG
    """The receiver's last entry at that time."""
    stored: int = 0
    """How much of the sender's log the receiver had on its disk when it responded."""

    def describe(self, to_wire: Callable[[Any], Any]) -> dict[str, Any]:
        """As a `RunMessage` in src/verify/random-runs/random-runs.ts."""
        return {
            "type": "message",
            "at": self.sent_at,
            "from": self.sender.id,
            "to": self.request.to,
            "request": to_wire(self.request.body),
            "response": self.response and to_wire(self.response.body),
            "outcome": self.outcome,
            "changedAt": self.changed_at,
            "faults": self.faults,
        }


class Protocol(typing.Protocol):
    """The learner's code, running in one node."""

    def status(self) -> tuple[str, int, str | None, str | None, int, int]:
        """The fields of a `Status`."""

    def term_at(self, index: int) -> int | None: ...

    def entries_from(self, index: int) -> Sequence[Entry]: ...

    def has_applied(self, index: int) -> bool: ...

    def receive(self, call: Call) -> None:
        """Handles a request, and passes the result to `Network.respond`."""

    def write(self) -> None: ...

    def read(self) -> None: ...


@dataclass(slots=True)
class Peer:
    """What a node could know about a peer, from the responses that have reached it."""

    votes: set[int] = field(default_factory=set)
    """The terms in which the peer's vote has arrived."""
    stored: int = 0
    """How much of the log the peer has on its disk, in the last term that the node has led."""
    lowest_sent: float = math.inf
    """The lowest index after which the node has sent it entries in that term."""
    heard_at: float = 0
    answered: int = 0
    """The number of the latest call to which it has responded."""
    agreed: int = 0
    """The same, without a later term."""


class Node:
    """A node, from its start until it's killed."""

    protocol: Protocol
    """It's set in the process's first event."""

    def __init__(self, process: Process, disk: Disk, now: float) -> None:
        self.id = process.name
        self.process = process
        self.disk = disk
        # Its state and its log when the rules last looked.
        self.status = Status("follower", disk.term, disk.voted_for, None, len(disk.log), 0)
        self.log = list(disk.log)
        self.peers: dict[str, Peer] = collections.defaultdict(Peer)
        # The last term in which it has acted as the leader, its log's end before that, and when that began.
        self.led_term, self.led_after, self.led_at = 0, 0, 0.0
        # When it last had a reason to restart its election timer, and when its last slow sync ends.
        self.active_at, self.synced_at = now, 0.0
        # When its role, term, or leader last changed.
        self.changed_at = 0.0
        # The latest term that it has to be in by its next step.
        self.seen_term = 0
        self.served_reads = 0
        # How many requests are on their way to it.
        self.backlog = 0

    def follows(self, leader: str, term: int) -> bool:
        """Whether it names this leader in this term. A leader names itself."""
        return self.status.leader == leader and self.status.term == term


class Cluster(typing.Protocol):
    """What the network and the rules need from the cluster."""

    host: Host
    topic: str
    mix: Mix
    ids: list[str]
    majority: int
    nodes: dict[str, Node]
    disks: dict[str, Disk]
    events: list[Call | dict[str, Any]]
    phase: str

    def fail(
        self, rule: RuleName, node: str, seen: str, places: Sequence[object] = (), cause: int = 0
    ) -> None: ...

    def note(self, type: str, node: str, text: str, **fields: object) -> None: ...

    def happens(self, probability: float) -> bool: ...

    def up_to(self, limit: float) -> float: ...

    def on_transition(self, node: Node, transition: str) -> None: ...


def end_of(log: Sequence[Entry]) -> Entry:
    return log[-1] if log else BEFORE_THE_LOG


def has_entry(log: Sequence[Entry], entry: Entry) -> bool:
    if entry.index == 0:
        return bool(entry.term == 0)
    return bool(0 < entry.index <= len(log) and log[entry.index - 1].term == entry.term)


def is_behind(one: Entry, other: Entry) -> bool:
    """Whether a log that ends in `one` is behind a log that ends in `other` (Raft paper, section 5.4.1)."""
    return (one.term, one.index) < (other.term, other.index)


def is_pre_vote(type: str, fields: dict[str, Any]) -> bool:
    names = [type, *(name for name, value in fields.items() if value is True)]
    return any("prevote" in name.lower().replace("_", "") for name in names)
