from collections.abc import Sequence
from dataclasses import dataclass, field

from consensus.basic_state import PersistentState, VolatileState


@dataclass(slots=True)
class PendingRead:
    """A read that hasn't been served yet."""

    id: int
    read_index: int
    """The read must see every entry up to this index."""
    round: int
    """The first round whose responses can confirm that this node still leads."""


# ANCHOR: raft-node
@dataclass
class RaftNode(PersistentState, VolatileState):
    """Everything the core knows about its node and the others. Only `step` changes it."""

    id: str
    peers: Sequence[str]
    cluster_size: int
    """All nodes, including this one."""
    max_entries_per_append: int
    leader: str | None = None
    """The leader of this term, as far as this node knows."""
    votes: set[str] = field(default_factory=set)
    """For a candidate: the nodes that voted for it."""
    heard_from: set[str] = field(default_factory=set)
    """For a leader: the peers that have responded since its last election timeout."""
    next_index: dict[str, int] = field(default_factory=dict)
    """For a leader: the index of the next entry to send to each peer."""
    match_index: dict[str, int] = field(default_factory=dict)
    """For a leader: the last index where each peer's log is known to match this one."""
    in_flight: set[str] = field(default_factory=set)
    """For a leader: the peers that haven't responded yet to the last entries it sent them."""
    first_index_of_term: int = 0
    """For a leader: the index of the first entry that it wrote itself."""
    round: int = 0
    """For a leader: the number of its latest check that it still leads."""
    answered_round: dict[str, int] = field(default_factory=dict)
    """For a leader: the latest round that each peer has responded to."""
    reads: list[PendingRead] = field(default_factory=list)
    """For a leader: reads that can't be served yet."""


# ANCHOR_END: raft-node


def create_state(
    id: str,
    peers: Sequence[str],
    durable: PersistentState,
    max_entries_per_append: int = 64,
) -> RaftNode:
    """The state of a node when it starts: a follower that knows only what's on its disk. `peers` are the
    other nodes.
    """
    return RaftNode(
        id=id,
        peers=peers,
        cluster_size=len(peers) + 1,
        state="follower",
        current_term=durable.current_term,
        voted_for=durable.voted_for,
        log=list(durable.log),
        commit_index=0,
        last_applied=0,
        max_entries_per_append=max_entries_per_append,
    )
