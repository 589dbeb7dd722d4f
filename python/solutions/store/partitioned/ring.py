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


# ANCHOR: hash
def hash32(text: str) -> int:
    """A number between 0 and 2^32 - 1 that looks random and is the same everywhere: the first 8 hex digits of
    SHA-256.
    """
    return int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)


# ANCHOR_END: hash


# ANCHOR: ring
def build_ring(nodes: Sequence[str], vnodes: int) -> list[Point]:
    """Puts every node on the ring at `vnodes` points: the hashes of `node1#0`, `node1#1`, and so
    on. A node's points don't depend on the other nodes.

    Returns:
        All points, clockwise.
    """
    # @exercise 3 build-ring
    points = [Point(hash32(f"{node}#{i}"), node) for node in nodes for i in range(vnodes)]
    return sorted(points, key=lambda point: point.hash)


# ANCHOR_END: ring


# ANCHOR: owners
def owners_of(ring: Sequence[Point], key: str, replicas: int) -> list[str]:
    """The nodes that own a key: the first `replicas` different nodes, clockwise from the key's position.

    Args:
        ring: The points, clockwise. They must stay as they are.

    Returns:
        The owners in clockwise order; fewer than `replicas` if there aren't enough nodes.
    """
    # @exercise 3 build-ring
    place = hash32(key)
    # After the last point, the ring starts over.
    start = next((i for i, point in enumerate(ring) if point.hash >= place), 0)
    owners: list[str] = []
    for point in [*ring[start:], *ring[:start]]:
        if point.node not in owners:
            owners.append(point.node)
        if len(owners) == replicas:
            break
    return owners


# ANCHOR_END: owners
