from collections.abc import Sequence
from typing import Any

from chat.message import (
    ChatMessage,
    Draft,
    Excerpt,
    Presence,
    draft_to_wire,
    message_from_wire,
    message_to_wire,
    presence_to_wire,
)
from chat.ring import build_ring, sequencer_of
from shared.config import Config
from shared.rpc_client import NoAnswer, RpcClient
from shared.trace import Trace


class Servers:
    """The other servers, and what this one can request from them. Each request raises NoAnswer if the other
    server refuses or doesn't respond.
    """

    def __init__(self, config: Config, trace: Trace, timeout_ms: float) -> None:
        """
        Args:
            timeout_ms: How long to wait for a response.
        """
        self.names: Sequence[str] = list(config.peers)
        self._node_id = config.node_id
        self._ring = build_ring([config.node_id, *self.names])
        self._client = RpcClient(config, trace)
        self._timeout_ms = timeout_ms

    def sequencer_of(self, room_id: str) -> str:
        """The server that numbers the room's messages, which can be this one."""
        return sequencer_of(self._ring, room_id)

    async def publish(self, to: str, draft: Draft) -> ChatMessage:
        """Asks another server to number a message. Even after a NoAnswer, it might have done that."""
        answer = await self._call(to, "/_publish", draft_to_wire(draft))
        return message_from_wire(answer["message"])

    async def subscribe(self, to: str, room_id: str, after: int) -> Excerpt:
        """Asks for a room's messages after a given one, and subscribes to all new ones."""
        body = {"roomId": room_id, "server": self._node_id, "after": after}
        answer = await self._call(to, "/_subscribe", body)
        return Excerpt([message_from_wire(each) for each in answer["messages"]], answer["sequenceNumber"])

    async def deliver(self, to: str, messages: Sequence[ChatMessage]) -> None:
        """Delivers messages from a room, in order."""
        await self._call(to, "/_deliver", {"messages": [message_to_wire(each) for each in messages]})

    async def tell_presence(self, to: str, version: int, presence: Sequence[Presence]) -> None:
        """Tells another server who is in which room here.

        Args:
            version: Higher for each new list, so that an older one can't replace it.
        """
        present = [presence_to_wire(each) for each in presence]
        await self._call(to, "/_presence", {"server": self._node_id, "version": version, "presence": present})

    async def _call(self, to: str, path: str, body: Any) -> Any:
        answer = await self._client.post(to, path, body, self._timeout_ms)
        if answer.status == 200:
            return answer.body
        raise NoAnswer(f"{to} responded with {answer.status}: {answer.body}")
