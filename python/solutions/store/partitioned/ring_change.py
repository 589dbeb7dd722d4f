import uuid
from collections.abc import Sequence
from typing import Any

from shared.http_error import HttpError
from shared.json_body import string_field
from shared.rpc_client import NoAnswer
from store.gather import everyone, gather
from store.partitioned.entry import Entry
from store.partitioned.journal import PendingChange, change_to_wire
from store.partitioned.membership import Membership, parse_change
from store.partitioned.messages import Message, Network
from store.partitioned.reconciler import Reconciler
from store.partitioned.replica import Replica
from store.partitioned.ring import RingState
from store.partitioned.unavailable import ring_is_changing, unavailable


class RingChange:
    """Lets nodes join and leave the ring, without losing a write. Each step begins once all nodes have finished the
    one before. (Two-phase commit, in which `copy` is the vote.)

    1. `prepare`: each node stops accepting writes, and stops dropping keys.
    2. `copy`: each node copies the keys that move to all of their owners on the new ring.
    3. `switch`: each node switches to the new ring, and drops what it no longer owns.
    """

    def __init__(
        self,
        network: Network,
        membership: Membership,
        replica: Replica,
        reconciler: Reconciler,
        timeout_ms: float,
    ) -> None:
        """`timeout_ms` is how long a node can take for one step."""
        self._network = network
        self._membership = membership
        self._replica = replica
        self._reconciler = reconciler
        self._timeout_ms = timeout_ms

    # ANCHOR: ring-change
    async def change(self, nodes: list[str]) -> int:
        """Makes these the only nodes on the ring. All nodes that stay, join, or leave must take part, because
        a dead node may have keys that no other node has.

        Returns:
            How many keys went to a node that didn't own them before.

        Raises:
            HttpError: 503 `no_quorum` if a node doesn't take part, in which case the ring stays as it was;
                504 `timeout` if a node didn't confirm the new ring.
        """
        if self._membership.pending is not None:
            raise ring_is_changing(self._membership.pending.started_by)
        before = self._membership.ring
        ring = RingState(before.epoch + 1, nodes)
        change = PendingChange(str(uuid.uuid4()), self._network.node_id, ring)
        needed = list(dict.fromkeys([change.started_by, *before.nodes, *nodes]))
        await self._tell_or_cancel(needed, "prepare", change)
        copied = await self._tell_or_cancel(needed, "copy", change)
        await self._membership.commit(ring)
        all_nodes = [self._network.node_id, *self._network.peers]
        switched = await self._tell(all_nodes, "switch", change)
        late = [node for node in needed if node not in switched]
        if late:
            message = f"The ring has changed, but {', '.join(late)} may not know that yet."
            raise HttpError(504, "timeout", message)
        return sum(copied.values())

    # ANCHOR_END: ring-change

    async def on_ring(self, data: dict[str, Any]) -> dict[str, Any]:
        """Message `ring`: one step of a change that this node or another one started."""
        change = parse_change(data)
        step = string_field(data, "step")
        match step:
            case "prepare":
                if not self._membership.prepare(change):
                    raise unavailable("The ring has had another change.")
                await self._replica.sync()
                return {"moved": 0}
            case "copy":
                if self._membership.pending != change:
                    raise unavailable("This change is over.")
                return {"moved": await self._copy(change.ring)}
            case "switch":
                self._membership.adopt(change.ring)
                await self._reconciler.hand_over()
                return {"moved": 0}
            case "cancel":
                self._membership.cancel(change)
                await self._replica.sync()
                return {"moved": 0}
            case _:
                raise HttpError(400, "bad_request", f'"step" can\'t be "{step}".')

    async def _copy(self, ring: RingState) -> int:
        """Copies each key whose owners change to all of its owners on the new ring. Even an owner that stays may have
        missed a write, and a majority of the new owners needn't include any node that has it.

        Returns:
            How many keys get a new owner. Each key is counted only by the first of its owners.
        """
        owners_after = self._membership.owners_on(ring)
        copies: dict[str, list[Entry]] = {node: [] for node in ring.nodes}
        moved = 0
        for entry in self._replica.all():
            before = self._membership.owners_of(entry.key)
            after = owners_after(entry.key)
            if after == before:
                continue
            for owner in after:
                copies[owner].append(entry)
            has_new_owner = any(owner not in before for owner in after)
            if has_new_owner and before[0] == self._network.node_id and not entry.deleted:
                moved += 1
        for owner, entries in copies.items():
            await self._deliver(owner, entries)
        return moved

    async def _deliver(self, owner: str, entries: Sequence[Entry]) -> None:
        try:
            await self._reconciler.deliver(owner, entries)
        except NoAnswer:
            raise unavailable(f"{owner} didn't accept the keys that it would own.") from None

    async def _tell_or_cancel(self, nodes: Sequence[str], step: str, change: PendingChange) -> dict[str, int]:
        """Like `_tell`, but unless every node does the step, it cancels the change and raises HttpError 503."""
        try:
            done = await self._tell(nodes, step, change)
            silent = [node for node in nodes if node not in done]
            if not silent:
                return done
            why = f"{', '.join(silent)} may be unreachable, or waiting for another change to end"
            raise unavailable(f"The ring wasn't changed: {why}.")
        except Exception:
            await self._tell(nodes, "cancel", change)
            raise

    async def _tell(self, nodes: Sequence[str], step: str, change: PendingChange) -> dict[str, int]:
        """Asks these nodes to do one step. For each one that did it, returns how many keys it moved."""
        message = Message("ring", {"step": step, **change_to_wire(change)})

        async def tell(node: str) -> int:
            reply = await self._network.send(node, message, self._timeout_ms)
            moved: int = reply["moved"]
            return moved

        return await gather(nodes, tell, everyone)
