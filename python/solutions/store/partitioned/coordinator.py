from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass
from functools import reduce
from typing import Any

from shared.http_error import HttpError
from shared.json_body import any_field, string_field
from store.gather import gather
from store.partitioned.entry import Change, Entry, parse_entry
from store.partitioned.membership import Membership
from store.partitioned.merge import resolve
from store.partitioned.messages import Message, Network
from store.partitioned.replica import Replica
from store.partitioned.settings import Mode, StoreSettings
from store.partitioned.unavailable import ring_is_changing, unavailable


@dataclass(slots=True)
class _Replies:
    """How the owners of a key responded when they were asked for it."""

    owners: Sequence[str]
    reachable: Sequence[str]
    """The ones that responded."""
    entries: Sequence[Entry]
    """What they hold. An owner that has never heard of the key holds nothing."""


# ANCHOR: can-serve
def can_serve(reachable: int, owners: int, mode: Mode) -> bool:
    """Whether a request can be served. `cp` would rather refuse than be wrong: any two requests that it serves must
    have an owner in common. `ap` would rather be wrong than refuse. Neither refuses more often than it has to.

    Args:
        reachable: How many of the key's owners have responded.
        owners: How many owners the key has.
    """
    # @exercise 3 can-serve
    return reachable > owners / 2 if mode == "cp" else reachable > 0


# ANCHOR_END: can-serve


class Coordinator:
    """Reads and writes a key on all of its owners. Any of them can do that; there's no leader."""

    def __init__(
        self,
        network: Network,
        settings: StoreSettings,
        membership: Membership,
        replica: Replica,
        timestamp: Callable[[], int],
    ) -> None:
        """`timestamp` returns the wall-clock time for a write, in epoch ms."""
        self._network = network
        self._settings = settings
        self._membership = membership
        self._replica = replica
        self._timestamp = timestamp

    # ANCHOR: quorum-read
    async def read(self, key: str) -> Entry | None:
        """Reads a key, and returns the best entry that its owners have, even if it's a deletion. Changes nothing.

        Returns:
            None if the owners that respond have never heard of the key.

        Raises:
            HttpError: 503 `no_quorum` if too few owners respond.
        """
        replies = await self._ask_owners(key)
        # @exercise 3 can-serve
        if not can_serve(len(replies.reachable), len(replies.owners), self._settings.mode):
            raise _no_quorum(key, replies)
        # ~ if len(replies.owners) > 1:
        # ~     raise NotImplementedError("not implemented: can-serve")
        # @end
        return self._best(replies.entries)

    # ANCHOR_END: quorum-read

    # ANCHOR: quorum-write
    async def write(self, key: str, change: Change) -> Entry:
        """Writes a key: asks the owners for the highest version, and then sends them the next one.

        Returns:
            The new entry, once enough owners for the mode have it on disk.

        Raises:
            HttpError: 503 `no_quorum` if too few owners respond or the ring is changing, in which case none got
                the write; 504 `timeout` if too few confirmed it, in which case those that got it keep it.
        """
        replies = await self._ask_owners(key)
        # @exercise 3 can-serve
        owners = replies.owners
        if not can_serve(len(replies.reachable), len(owners), self._settings.mode):
            raise _no_quorum(key, replies)
        entry = self._next_entry(key, change, replies)
        confirmed = await self._tell_owners(entry, replies)
        # By now, an owner has the write, so the response can't promise that nothing happened.
        if not can_serve(confirmed, len(owners), self._settings.mode):
            raise _unconfirmed(key, confirmed, owners)
        # ~ if len(replies.owners) > 1:
        # ~     raise NotImplementedError("not implemented: can-serve")
        # ~ entry = self._next_entry(key, change, replies)
        # ~ await self._tell_owners(entry, replies)
        # @end
        return entry

    # ANCHOR_END: quorum-write

    def serves(self, key: str) -> bool:
        """Whether this node owns the key."""
        return self._network.node_id in self._membership.owners_of(key)

    async def server_of(self, key: str) -> str:
        """The first owner that responds. Raises HttpError 503 `no_quorum` if none does."""
        owners = self._membership.owners_of(key)
        answers = await gather(owners, lambda owner: self._ask(owner, key), lambda count: count > 0)
        for first in answers:
            return first
        raise _no_quorum(key, _Replies(owners, reachable=[], entries=[]))

    async def on_read(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `read`: what this owner has for a key. It must be on disk first, because a crash must not undo it."""
        key = string_field(data, "key")
        self._require_owned(key)
        entry = self._replica.get(key)
        await self._replica.sync()
        return {"entry": None if entry is None else asdict(entry)}

    async def on_write(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `write`: this owner stores the entry."""
        entry = parse_entry(any_field(data, "entry"))
        self._require_owned(entry.key)
        self._require_settled_ring()
        self._replica.store(entry)
        await self._replica.sync()
        return {}

    async def _ask_owners(self, key: str) -> _Replies:
        """Asks all owners of a key. Mode `ap` waits for all of them, and `cp` only for a majority."""
        # Its new owners may already have switched, and accepted newer writes.
        if self._membership.is_moving(key):
            self._require_settled_ring()
        owners = self._membership.owners_of(key)
        enough = self._enough(len(owners), len(owners))
        answers = await gather(owners, lambda owner: self._ask(owner, key), enough)
        entries = [entry for entry in answers.values() if entry is not None]
        return _Replies(owners, list(answers), entries)

    async def _ask(self, owner: str, key: str) -> Entry | None:
        message = Message("read", {"key": key})
        reply = await self._network.send(owner, message, self._settings.replica_timeout_ms)
        return None if reply["entry"] is None else Entry(**reply["entry"])

    def _next_entry(self, key: str, change: Change, replies: _Replies) -> Entry:
        """Creates an entry that's newer than everything the owners reported."""
        # This node may have received another write since it asked the owners.
        mine = self._replica.get(key)
        known = replies.entries if mine is None else [*replies.entries, mine]
        version = 1 + max((entry.version for entry in known), default=0)
        seen: dict[str, int] = {}
        for entry in known:
            for node, highest in entry.seen.items():
                seen[node] = max(seen.get(node, 0), highest)
        seen[self._network.node_id] = version
        return Entry(
            key=key,
            value=change.value,
            deleted=change.deleted,
            version=version,
            timestamp=self._timestamp(),
            writer=self._network.node_id,
            seen=seen,
        )

    async def _tell_owners(self, entry: Entry, replies: _Replies) -> int:
        """Sends the entry to all owners, including those that didn't respond before. Returns how many have it on
        disk.
        """
        self._require_settled_ring()
        # The ring may have changed since the owners were asked.
        if self._membership.owners_of(entry.key) != replies.owners:
            raise unavailable("The key has just moved.")
        # Write it to this node's own disk first. A writer that forgets what it told the others
        # could use the same version twice.
        self._replica.store(entry)
        await self._replica.sync()
        message = Message("write", {"entry": asdict(entry)})

        async def tell(owner: str) -> None:
            if owner != self._network.node_id:
                await self._network.send(owner, message, self._settings.replica_timeout_ms)

        enough = self._enough(len(replies.owners), len(replies.reachable))
        return len(await gather(replies.owners, tell, enough))

    def _enough(self, owners: int, most: int) -> Callable[[int], bool]:
        """Whether to stop waiting: after `most` responses, or in mode `cp` as soon as can_serve returns true."""
        mode = self._settings.mode
        return lambda answers: answers >= most or (mode == "cp" and can_serve(answers, owners, mode))

    def _best(self, entries: Sequence[Entry]) -> Entry | None:
        if not entries:
            return None
        return reduce(lambda best, entry: resolve(best, entry, self._settings.mode), entries)

    def _require_owned(self, key: str) -> None:
        """Raises HttpError 503 `no_quorum` if this node doesn't own the key. Nodes can briefly disagree about
        the ring.
        """
        if self.serves(key):
            return
        epoch = self._membership.ring.epoch
        raise unavailable(f'{self._network.node_id} doesn\'t own "{key}" on its ring (epoch {epoch}).')

    def _require_settled_ring(self) -> None:
        """Raises HttpError 503 `no_quorum` while keys are being moved."""
        if self._membership.pending is not None:
            raise ring_is_changing(self._membership.pending.started_by)


def _no_quorum(key: str, replies: _Replies) -> HttpError:
    who = f"only {', '.join(replies.reachable)}" if replies.reachable else "none"
    return unavailable(f'Of the owners of "{key}" ({", ".join(replies.owners)}), {who} can be reached.')


def _unconfirmed(key: str, confirmed: int, owners: Sequence[str]) -> HttpError:
    message = f'Only {confirmed} of {len(owners)} owners confirmed "{key}". It may have been written.'
    return HttpError(504, "timeout", message)
