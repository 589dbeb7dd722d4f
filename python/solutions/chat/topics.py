import asyncio
from collections.abc import Awaitable, Sequence
from typing import Protocol

from chat.context import ChatContext
from chat.frames import FrameError
from chat.message import ChatMessage, Draft, Excerpt
from chat.numbered_room import NumberedRoom
from chat.room_copy import RoomCopy
from chat.sequence import sequence
from chat.subscriber import BATCH, Subscriber
from shared.config import wall_clock
from shared.rpc_client import NoAnswer

# How long a client should wait before it tries again, in ms.
RETRY_AFTER_MS = 1000


class Audience(Protocol):
    """How topics reach the server's own clients."""

    # Whether the room has members.
    def is_in(self, room_id: str) -> bool: ...

    # Sends a message to everyone in the room.
    def send(self, message: ChatMessage) -> None: ...


class Topics:
    """The rooms as topics: a publisher doesn't know who has subscribed, or on which server."""

    def __init__(self, context: ChatContext, audience: Audience) -> None:
        self._config = context.config
        self._journal = context.journal
        self._servers = context.servers
        self._audience = audience
        self._numbered: dict[str, NumberedRoom] = {}
        self._copies: dict[str, RoomCopy] = {}
        # By room, then by server.
        self._subscribers: dict[str, dict[str, Subscriber]] = {}
        for record in context.records:
            self._numbered_room(record.message.room_id).remember(record)

    def sequencers(self) -> dict[str, str]:
        """For each room that this server knows about, the server that numbers its messages."""
        return {room_id: self._servers.sequencer_of(room_id) for room_id in self.rooms()}

    def rooms(self) -> dict[str, int]:
        """For each room that this server knows about, the number of the last message that it has."""
        known: list[tuple[str, NumberedRoom | RoomCopy]] = [*self._numbered.items(), *self._copies.items()]
        return {room_id: room.log.read().sequence_number for room_id, room in known}

    # ANCHOR: publish-topic
    async def publish(self, draft: Draft) -> ChatMessage:
        """Sends a message to a room. Raises FrameError `room_unavailable` if it might not have been sent."""
        sequencer = self._servers.sequencer_of(draft.room_id)
        if sequencer == self._config.node_id:
            return await self.on_publish(draft)
        return await _or_unavailable(self._servers.publish(sequencer, draft))

    async def on_publish(self, draft: Draft) -> ChatMessage:
        """Numbers a message from one of this server's clients, or from `POST /_publish`."""
        room = self._numbered_room(draft.room_id)
        message = await sequence(room, draft, wall_clock(self._config))
        for shown in room.log.show(message.sequence_number):
            self._audience.send(shown)
        for subscriber in self._subscribers_of(draft.room_id).values():
            subscriber.push()
        return message

    # ANCHOR_END: publish-topic

    async def read(self, room_id: str, after: int | None = None, limit: int | None = None) -> Excerpt:
        """The messages in a room so far.

        Args:
            after: The number of the last message that the reader has; None to get only the latest ones.

        Raises:
            FrameError: `room_unavailable` if the room's sequencer can't be reached.
        """
        if self._servers.sequencer_of(room_id) == self._config.node_id:
            room = self._numbered.get(room_id)
            return room.log.read(after, limit) if room else Excerpt([], 0)
        copy = self._copy(room_id)
        await _or_unavailable(copy.refresh())
        return copy.log.read(after, limit)

    def on_subscribe(self, room_id: str, server: str, after: int) -> Excerpt:
        """Handles `POST /_subscribe`: another server wants the messages after a given one, and all new ones."""
        log = self._numbered_room(room_id).log
        excerpt = log.read(after, BATCH)
        subscribers = self._subscribers_of(room_id)
        if server in subscribers:
            subscribers[server].end()
        subscribers[server] = Subscriber(server, log, after + len(excerpt.messages), self._servers)
        return excerpt

    def on_deliver(self, messages: Sequence[ChatMessage]) -> bool:
        """Handles `POST /_deliver`. Returns false if a room has no members on this server anymore."""
        by_room: dict[str, list[ChatMessage]] = {}
        for message in messages:
            by_room.setdefault(message.room_id, []).append(message)
        for room_id, of_room in by_room.items():
            if room_id in self._copies:
                self._copies[room_id].on_deliver(of_room)
        return all(self._audience.is_in(room_id) for room_id in by_room)

    async def renew(self) -> None:
        """Renews the subscriptions that are still needed, because a sequencer might have lost them."""
        wanted = [copy for room_id, copy in self._copies.items() if self._audience.is_in(room_id)]
        results = await asyncio.gather(*(copy.refresh() for copy in wanted), return_exceptions=True)
        for result in results:
            if isinstance(result, BaseException) and not isinstance(result, NoAnswer):
                raise result

    def _numbered_room(self, room_id: str) -> NumberedRoom:
        return self._numbered.setdefault(room_id, NumberedRoom(self._journal))

    def _copy(self, room_id: str) -> RoomCopy:
        if room_id not in self._copies:
            sequencer = self._servers.sequencer_of(room_id)
            self._copies[room_id] = RoomCopy(room_id, sequencer, self._servers, self._audience.send)
        return self._copies[room_id]

    def _subscribers_of(self, room_id: str) -> dict[str, Subscriber]:
        """The servers that still want the room's messages."""
        subscribers = self._subscribers.setdefault(room_id, {})
        for server in [name for name, subscriber in subscribers.items() if subscriber.ended]:
            del subscribers[server]
        return subscribers


async def _or_unavailable[Answer](asked: Awaitable[Answer]) -> Answer:
    try:
        return await asked
    except NoAnswer as error:
        message = f"The server that numbers this room's messages can't be reached: {error}."
        raise FrameError("room_unavailable", message, {"retryAfterMs": RETRY_AFTER_MS}) from None
