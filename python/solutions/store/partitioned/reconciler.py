import asyncio
import contextlib
import json
import traceback
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import asdict
from typing import Any

from shared.http_error import HttpError
from shared.json_body import any_field, string_field
from shared.rpc_client import NoAnswer
from store.partitioned.arcs import Arcs
from store.partitioned.entry import Entry, parse_entry, stamp_of
from store.partitioned.membership import Membership, parse_ring
from store.partitioned.messages import Message, Network
from store.partitioned.replica import Replica
from store.partitioned.ring import RingState
from store.partitioned.settings import StoreSettings

# How many stamps fit in one message.
STAMPS_AT_ONCE = 500
# How many bytes of entries fit in one message, unless a single entry is larger.
BYTES_AT_ONCE = 256 * 1024


class Reconciler:
    """Keeps owners up to date: regularly compares this node's entries with those of the other nodes, and
    sends them what they missed. (Anti-entropy.)
    """

    def __init__(
        self, network: Network, settings: StoreSettings, membership: Membership, replica: Replica
    ) -> None:
        self._network = network
        self._settings = settings
        self._membership = membership
        self._replica = replica
        self._stopping = asyncio.Event()
        self._arcs = Arcs(network, membership, replica)

    async def run(self) -> None:
        """Keeps comparing until it's stopped."""
        while not self._stopping.is_set():
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._stopping.wait(), self._settings.reconcile_ms / 1000)
            if self._stopping.is_set():
                return
            try:
                await asyncio.gather(*(self._compare_with(peer) for peer in self._network.peers))
                await self.hand_over()
            except Exception:
                # There's no request to respond to. The next round tries again.
                traceback.print_exc()

    def stop(self) -> None:
        self._stopping.set()

    # ANCHOR: reconcile
    async def _compare_with(self, peer: str) -> None:
        """Sends the peer the entries that it should have but missed. In its own round, the peer sends what
        this node missed.
        """
        # The peer isn't responding. A later round will try again.
        with contextlib.suppress(NoAnswer):
            arcs = await self._exchange_sums(peer)
            entries = self._arcs.shared_with(peer, arcs)
            for some in _in_batches(entries, STAMPS_AT_ONCE, lambda _: 1):
                stamps = [[entry.key, stamp_of(entry)] for entry in some]
                wanted = (await self._call(peer, "stamps", {"stamps": stamps}))["wanted"]
                await self.deliver(peer, [entry for entry in some if entry.key in wanted])

    # ANCHOR_END: reconcile

    async def _exchange_sums(self, peer: str) -> list[int]:
        """Finds the arcs in which a peer's entries differ. It's also how a node learns of a step that it missed."""
        pending = self._membership.pending
        sums = self._arcs.sums_with(peer)
        mine = {"from": self._network.node_id, "ring": asdict(self._membership.ring), "sums": sums}
        reply = await self._call(peer, "sums", mine)
        self._membership.adopt(RingState(**reply["ring"]))
        if pending is not None and pending.started_by == peer and reply["pending"] != pending.id:
            self._membership.cancel(pending)
        arcs: list[int] = reply["arcs"]
        return arcs

    async def on_sums(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `sums`: finds the arcs in which this node's entries differ from the sender's."""
        sender = string_field(data, "from")
        theirs = any_field(data, "sums")
        if not isinstance(theirs, list):
            raise HttpError(400, "bad_request", '"sums" must be a list.')
        self._membership.adopt(parse_ring(any_field(data, "ring")))
        mine = self._arcs.sums_with(sender)
        arcs = [arc for arc, sum in enumerate(mine) if theirs[arc : arc + 1] != [sum]]
        await self._replica.sync()
        ring, pending = self._membership.ring, self._membership.pending
        return {"ring": asdict(ring), "pending": pending.id if pending else None, "arcs": arcs}

    async def on_stamps(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `stamps`: finds the keys for which this node has a different version, or none."""
        stamps = any_field(data, "stamps")
        if not isinstance(stamps, list) or not all(_is_pair(stamp) for stamp in stamps):
            raise HttpError(400, "bad_request", '"stamps" must be a list of pairs.')
        wanted: list[str] = []
        for key, stamp in stamps:
            mine = self._replica.get(key)
            if mine is None or stamp_of(mine) != stamp:
                wanted.append(key)
        return {"wanted": wanted}

    async def on_copy(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `copy`: stores entries that other owners already have."""
        entries = any_field(data, "entries")
        if not isinstance(entries, list):
            raise HttpError(400, "bad_request", '"entries" must be a list.')
        for entry in [parse_entry(each) for each in entries]:
            self._replica.store(entry)
        await self._replica.sync()
        return {}

    async def deliver(self, to: str, entries: Sequence[Entry]) -> None:
        """Sends entries to another node, and returns when it has all of them on disk. Raises NoAnswer."""
        wire = [asdict(entry) for entry in entries]
        for some in _in_batches(wire, BYTES_AT_ONCE, lambda entry: len(json.dumps(entry))):
            await self._call(to, "copy", {"entries": some})

    async def hand_over(self) -> None:
        """Hands over the entries that this node holds but doesn't own, and drops them once all owners have them."""
        ring = self._membership.ring
        # During a change, these may be the very entries that this node is about to own.
        if self._membership.pending is not None:
            return
        strays = self._arcs.strays()
        unreached: list[str] = []
        for owner in ring.nodes:
            theirs = [entry for entry in strays if self._is_owner(owner, entry.key)]
            try:
                await self.deliver(owner, theirs)
            except NoAnswer:
                unreached.append(owner)
        # If anything changed in the meantime, the next round will take care of it.
        if ring is not self._membership.ring or self._membership.pending is not None:
            return
        for stray in strays:
            safe = not any(self._is_owner(owner, stray.key) for owner in unreached)
            if safe and self._replica.get(stray.key) is stray:
                self._replica.drop(stray.key)
        # This also puts a ring that was just adopted on disk.
        await self._replica.sync()

    def _is_owner(self, node: str, key: str) -> bool:
        return node in self._membership.owners_of(key)

    async def _call(self, to: str, type: str, data: dict[str, Any]) -> Any:
        return await self._network.send(to, Message(type, data), self._settings.replica_timeout_ms)


def _is_pair(stamp: Any) -> bool:
    return isinstance(stamp, list) and len(stamp) == 2 and isinstance(stamp[0], str)


def _in_batches[T](items: Iterable[T], most: int, size: Callable[[T], int]) -> Iterator[list[T]]:
    """Splits a list into batches of at most this total size, unless a single item is larger."""
    batch: list[T] = []
    total = 0
    for item in items:
        more = size(item)
        if batch and total + more > most:
            yield batch
            batch = []
            total = 0
        batch.append(item)
        total += more
    if batch:
        yield batch
