from collections.abc import Callable, Sequence
from dataclasses import asdict
from typing import Any

from shared.http_error import HttpError
from shared.json_body import any_field, number_field, object_body, string_field
from store.partitioned.journal import Journal, PendingChange, change_to_wire
from store.partitioned.ring import Point, RingState, build_ring, owners_of


class Membership:
    """What a node knows about the ring, and whether the ring is changing."""

    def __init__(self, journal: Journal, ring: RingState, vnodes: int, replicas: int) -> None:
        self._journal = journal
        self._ring = ring
        self.vnodes = vnodes
        self.replicas = replicas
        # Built when it's first needed.
        self._points: list[Point] | None = None
        self._pending: PendingChange | None = None

    @property
    def ring(self) -> RingState:
        return self._ring

    @property
    def points(self) -> Sequence[Point]:
        """The ring's points, clockwise."""
        if self._points is None:
            self._points = build_ring(self._ring.nodes, self.vnodes)
        return self._points

    def owners_of(self, key: str) -> list[str]:
        return owners_of(self.points, key, self.replicas)

    def owners_on(self, ring: RingState) -> Callable[[str], list[str]]:
        """Returns the owners that a key would have on another ring."""
        points = build_ring(ring.nodes, self.vnodes)
        return lambda key: owners_of(points, key, self.replicas)

    @property
    def pending(self) -> PendingChange | None:
        """The change that this node takes part in. While there is one, there must be no writes."""
        return self._pending

    def is_moving(self, key: str) -> bool:
        """Whether the pending change gives this key other owners."""
        if self._pending is None:
            return False
        return self.owners_on(self._pending.ring)(key) != self.owners_of(key)

    def prepare(self, change: PendingChange) -> bool:
        """Takes part in a change, until its ring is adopted or it's canceled. A timeout can't end it, because other
        nodes may have switched by then. Safe on disk only after the journal's next `sync`.

        Returns:
            False if its epoch isn't later than this node's, or another change is pending.
        """
        if change.ring.epoch <= self._ring.epoch or self._pending is not None:
            return False
        self._set_pending(change)
        return True

    def cancel(self, change: PendingChange) -> None:
        """Ends this change, if it's the pending one."""
        if self._pending == change:
            self._set_pending(None)

    async def commit(self, ring: RingState) -> None:
        """Decides on a new ring. It's on disk before any other node can hear of it, so a crash can't undo it."""
        self._journal.append({"ring": asdict(ring)})
        await self._journal.sync()
        self.adopt(ring)

    def adopt(self, ring: RingState) -> None:
        """Switches to this ring if it's newer. Safe on disk only after the journal's next `sync`."""
        if not _is_newer(ring, self._ring):
            return
        self._ring = ring
        self._points = None
        self._journal.append({"ring": asdict(ring)})
        if self._pending is not None and self._pending.ring.epoch <= ring.epoch:
            self._set_pending(None)

    def _set_pending(self, pending: PendingChange | None) -> None:
        self._pending = pending
        self._journal.append({"pending": change_to_wire(pending) if pending else None})


def _is_newer(ring: RingState, other: RingState) -> bool:
    """Whether a ring is newer than another. If their epochs are equal, the lists of nodes decide, so that all
    nodes agree.
    """
    if ring.epoch != other.epoch:
        return ring.epoch > other.epoch
    return ",".join(ring.nodes) > ",".join(other.nodes)


def parse_change(fields: dict[str, Any]) -> PendingChange:
    """Reads a change that another node sent. Raises HttpError 400."""
    ring = parse_ring(any_field(fields, "ring"))
    return PendingChange(string_field(fields, "id"), string_field(fields, "startedBy"), ring)


def parse_ring(body: Any) -> RingState:
    """Reads a ring that another node sent. Raises HttpError 400."""
    fields = object_body(body)
    return RingState(epoch=int(number_field(fields, "epoch")), nodes=parse_nodes(fields))


def parse_nodes(fields: dict[str, Any]) -> list[str]:
    """Reads the field `nodes`: at least one id, without duplicates. Raises HttpError 400."""
    nodes = any_field(fields, "nodes")
    valid = isinstance(nodes, list) and all(isinstance(node, str) and node for node in nodes)
    if not valid or not nodes or len(set(nodes)) < len(nodes):
        message = '"nodes" must be a list of at least one node id, without duplicates.'
        raise HttpError(400, "bad_request", message)
    return sorted(nodes)
