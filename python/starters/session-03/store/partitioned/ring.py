import hashlib
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(slots=True)
class Point:
    """A place on the ring that belongs to a node."""

    hash: int
    """0 to 2^32 - 1, clockwise."""
    node: str


@dataclass(slots=True)
class RingState:
    """Which nodes are on the ring."""

    epoch: int
    """Incremented with each change. The highest one counts."""
    nodes: list[str]
    """In order of their ids."""


def hash32(text: str) -> int:
    """A number between 0 and 2^32 - 1 that looks random and is the same everywhere: the first 8 hex digits of
    SHA-256.
    """
    return int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)


def build_ring(nodes: Sequence[str], vnodes: int) -> list[Point]:
    """Puts every node on the ring at `vnodes` points: the hashes of `node1#0`, `node1#1`, and so
    on. A node's points don't depend on the other nodes.

    Returns:
        All points, clockwise.
    """
    # TODO(session 3): The ring has vnodes points for each node, clockwise, which means from the lowest hash
    # to the highest.
    # Helpers: hash32(<text>). Return a list of Point, with the fields hash and node.
    raise NotImplementedError("not implemented: build-ring")


def owners_of(ring: Sequence[Point], key: str, replicas: int) -> list[str]:
    """The nodes that own a key: the first `replicas` different nodes, clockwise from the key's position.

    Args:
        ring: The points, clockwise. They must stay as they are.

    Returns:
        The owners in clockwise order; fewer than `replicas` if there aren't enough nodes.
    """
    # TODO(session 3): A key belongs to the first replicas different nodes that you meet clockwise from its
    # hash. A point exactly at that hash counts, and a ring has no end.
    # Helpers: hash32(key). Return the names of the nodes.
    raise NotImplementedError("not implemented: build-ring")
