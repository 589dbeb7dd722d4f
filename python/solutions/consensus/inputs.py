from dataclasses import dataclass

from consensus.messages import Command, RaftMessage


# ANCHOR: raft-input
@dataclass(slots=True)
class ElectionTimeout:
    """The election timer fired. A leader uses it to check that its followers still respond."""


@dataclass(slots=True)
class HeartbeatTimeout:
    """It's time for the leader's next heartbeat."""


@dataclass(slots=True)
class Request:
    """A request from another node arrived."""

    message: RaftMessage


@dataclass(slots=True)
class Response:
    """A response to one of this node's requests arrived."""

    sent: RaftMessage
    message: RaftMessage


@dataclass(slots=True)
class Propose:
    """A client has sent a command."""

    command: Command


@dataclass(slots=True)
class Read:
    """A client wants to read. The id identifies the read in the effects."""

    id: int


# What can happen to a node.
Input = ElectionTimeout | HeartbeatTimeout | Request | Response | Propose | Read
# ANCHOR_END: raft-input
