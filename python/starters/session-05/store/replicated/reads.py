from collections.abc import Callable

from store.replicated.key_values import Held, KeyValues
from store.replicated.leadership import Leadership
from store.replicated.levels import Level
from store.replicated.quorum import Quorum
from store.replicated.settings import ReplicationSettings
from store.replicated.unavailable import no_quorum


class Reads:
    """Reads keys at the consistency level that the client asks for."""

    def __init__(
        self,
        key_values: KeyValues,
        quorum: Quorum,
        settings: ReplicationSettings,
        leadership: Callable[[], Leadership | None],
    ) -> None:
        """`leadership` returns this node's leadership while it leads."""
        self._key_values = key_values
        self._quorum = quorum
        self._settings = settings
        self._leadership = leadership

    async def read(self, key: str, level: Level, token: int) -> Held | None:
        """Reads a key.

        Args:
            token: The index of the last log entry that the client knows about; used only by level `session`.

        Returns:
            None if this node can't guarantee this level, but the leader might.

        Raises:
            HttpError: 503 if no node can, as far as this one knows.
        """
        match level:
            case "eventual":
                return await self.eventual(key)
            case "session":
                return await self.session(key, token)
            case "quorum":
                return await self.quorum(key)
            case "strong":
                return await self.strong(key)

    async def eventual(self, key: str) -> Held:
        """Whatever this node has applied, no matter how old it is. Asks no other node."""
        # TODO(session 5): Return what this node has applied: self._key_values has it.
        # Helpers: self._key_values.get(key) returns a Held.
        raise NotImplementedError("not implemented: weak-reads")

    async def session(self, key: str, token: int) -> Held | None:
        """Nothing older than what this client wrote or read. Waits a while for this node to catch up."""
        # TODO(session 5): The client has seen the log up to the index token, and must never get anything
        # older.
        # - This node serves the read if it has applied that much within self._settings.session_wait_ms.
        # - Otherwise, it returns None, which leaves the read to the leader.
        # Helpers: await self._key_values.applied.reaches(<index>, <timeout_ms>) says whether an index came in
        # time, and self._key_values.get(key) has the Held to return.
        raise NotImplementedError("not implemented: weak-reads")

    async def quorum(self, key: str) -> Held:
        """Nothing older than any write that was acknowledged before the read, without asking the
        leader. In any majority, at least one node has that write in its log, even if it hasn't
        applied it yet. (Charapko and others, Linearizable Quorum Reads in Paxos, 2019)
        """
        index = await self._quorum.last_log_index()
        if not await self._key_values.applied.reaches(index, self._settings.request_timeout_ms):
            raise no_quorum(f"A majority knows about entry {index}, but it wasn't committed here in time.")
        return self._key_values.get(key)

    async def strong(self, key: str) -> Held | None:
        """As if there were only one copy: nothing older than any write that was acknowledged before the read.
        What the leader found out before the read arrived proves nothing.
        """
        # TODO(session 5): The value includes every write that any leader acknowledged before the read
        # arrived.
        # - A node that doesn't lead returns None.
        # - A new leader might not know yet what earlier leaders acknowledged.
        # - A leader might have been replaced without noticing.
        # - A leader that can't rule out both raises no_quorum(message).
        # Helpers: self._leadership() returns this node's leadership, or None if it doesn't lead. await
        # leadership.confirm() and await leadership.is_ready() return True or False. self._key_values.get(key)
        # has the Held to return.
        raise NotImplementedError("not implemented: strong-read")
