from collections.abc import Iterable, Sequence

from store.partitioned.entry import Entry, stamp_of
from store.partitioned.membership import Membership
from store.partitioned.messages import Network
from store.partitioned.replica import Replica
from store.partitioned.ring import RingState, hash32

# For comparisons, the ring is divided into this many arcs of equal length.
ARCS = 64

# The hash of each entry in an arc, by key.
Arc = dict[str, int]


class Arcs:
    """Groups this node's entries by the peers that share them, and by arc. Hashing is slow, so it looks at an
    entry again only if that entry or the ring has changed.
    """

    def __init__(self, network: Network, membership: Membership, replica: Replica) -> None:
        self._node_id = network.node_id
        self._membership = membership
        self._replica = replica
        # By peer: the entries that both nodes should hold.
        self._shared: dict[str, list[Arc]] = {peer: [{} for _ in range(ARCS)] for peer in network.peers}
        # The keys that this node holds but doesn't own.
        self._strays: set[str] = set()
        # The ring that the groups are based on.
        self._ring: RingState | None = None

    def sums_with(self, peer: str) -> list[int]:
        """For each arc, the sum of the hashes of the shared entries. Their order doesn't matter."""
        return [sum(arc.values()) % 2**32 for arc in self._arcs_of(peer)]

    def shared_with(self, peer: str, numbers: Sequence[int]) -> list[Entry]:
        """The entries in the arcs with these numbers that both this node and the peer should hold."""
        arcs = [arc for number, arc in enumerate(self._arcs_of(peer)) if number in numbers]
        return [entry for arc in arcs for entry in self._entries_of(arc)]

    def strays(self) -> list[Entry]:
        """The entries that this node holds but doesn't own."""
        self._refresh()
        return self._entries_of(sorted(self._strays))

    def _arcs_of(self, peer: str) -> list[Arc]:
        self._refresh()
        return self._shared.get(peer, [])

    def _entries_of(self, keys: Iterable[str]) -> list[Entry]:
        return [entry for key in keys if (entry := self._replica.get(key))]

    def _refresh(self) -> None:
        for key in self._replica.take_changed_keys():
            self._place(key)
        if self._ring is self._membership.ring:
            return
        for entry in self._replica.all():
            self._place(entry.key)
        self._ring = self._membership.ring

    def _place(self, key: str) -> None:
        number = hash32(key) // (2**32 // ARCS)
        self._strays.discard(key)
        for arcs in self._shared.values():
            arcs[number].pop(key, None)
        entry = self._replica.get(key)
        if entry is None:
            return
        owners = self._membership.owners_of(key)
        if self._node_id not in owners:
            self._strays.add(key)
            return
        hash = hash32(f"{key} {stamp_of(entry)}")
        for peer, arcs in self._shared.items():
            if peer in owners:
                arcs[number][key] = hash
