from collections.abc import Awaitable, Callable
from typing import Any

from shared.http_error import HttpError
from store.replicated.messages import Sync, SyncResponse
from store.replicated.protocol import ReplicationProtocol
from store.replicated.replica import Replica
from store.replicated.rpc import RpcMessage
from store.replicated.unavailable import no_leader

# Handles a message, and returns the data for the response. Raises HttpError.
_Handler = Callable[[int, str, Any], Awaitable[Any]]


class Dispatcher:
    """Passes each message from another node to the method that handles it."""

    def __init__(self, replica: Replica, protocol: ReplicationProtocol) -> None:
        self._replica = replica
        self._protocol = protocol
        # The last term that's known to be on disk.
        self._term_on_disk = replica.state.term
        self._handlers: dict[str, _Handler] = {
            "RequestVote": protocol.on_request_vote,
            "Heartbeat": protocol.on_heartbeat,
            "Replicate": protocol.on_replicate,
            "Sync": lambda _term, _from, data: self._on_sync(data),
            "LastLogIndex": lambda _term, _from, _data: protocol.on_last_log_index(),  # @since 5
        }

    async def receive(self, message: RpcMessage) -> RpcMessage:
        """Receives a message that `parse_rpc` has checked, and returns the response. Raises HttpError."""
        state = self._replica.state
        handle = self._handlers.get(message.type)
        if handle is None:
            raise HttpError(400, "bad_request", f'There\'s no message type "{message.type}".')
        self._protocol.on_term(message.term)
        data = await handle(message.term, message.from_, message.data)
        # The response has this node's term, so that must be on disk.
        while self._term_on_disk < state.term:
            current = state.term
            await state.sync()
            self._term_on_disk = current
        return RpcMessage(f"{message.type}Response", state.term, message.to, message.from_, data)

    async def _on_sync(self, data: Sync) -> SyncResponse:
        """Message `Sync`: a follower asks for what it's missing."""
        state = self._replica.state
        if state.role != "leader":
            raise no_leader(f"{state.node_id} doesn't lead.")
        entries = self._replica.log.batch_from(data["from"])
        return {"entries": entries, "commitIndex": self._replica.key_values.commit_index}
