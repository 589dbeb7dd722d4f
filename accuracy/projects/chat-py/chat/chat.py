"""A chat on several servers. Each room's sequencer numbers and stores its messages, and the others keep copies."""

import asyncio
import time
from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from chat.context import ChatContext, Every
from chat.frames import FrameError, ServerFrame, to_text
from chat.journal import JournalRecord
from chat.message import (
    ChatMessage,
    Draft,
    Excerpt,
    Presence,
    RoomSummary,
    message_to_wire,
    new_message,
    presence_to_wire,
)
from chat.web_socket import HEARTBEAT_TIMEOUT, SLOW_READER, Socket
from shared.background import in_background
from shared.config import wall_clock
from shared.rpc_client import NoAnswer

LATEST_MESSAGES = 50
BATCH_SIZE = 100
RETRY_AFTER_MS = 1000


@dataclass(eq=False)
class Client:
    """One of a user's connections."""

    socket: Socket
    last_seen: int
    """The last ping, in epoch ms."""
    heard_at: float
    """The same moment, by the monotonic clock."""
    rooms: dict[str, "Room"] = field(default_factory=dict)


@dataclass
class Subscriber:
    """Another server that wants a room's new messages."""

    server: str
    delivered: int
    """The number of the last message that it has, or will fetch itself."""
    is_delivering: bool = False


@dataclass
class PeerPresence:
    """The last list of users from another server."""

    version: int
    heard_at: float
    by_room: dict[str, list[Presence]]


@dataclass(eq=False)
class Room:
    id: str
    sequencer: str
    members: list[Client] = field(default_factory=list)
    messages: list[ChatMessage] = field(default_factory=list)
    """The messages that are on the sequencer's disk, from number 1 on."""
    is_renewing: bool = False

    # Only at the sequencer:
    unsynced: deque[ChatMessage] = field(default_factory=deque)
    numbered: dict[tuple[str, str], ChatMessage] = field(default_factory=dict)
    """All messages, synced or not, by user and `client_message_id`."""
    subscribers: dict[str, Subscriber] = field(default_factory=dict)

    @property
    def last_number(self) -> int:
        return len(self.messages)

    def history(self, after: int | None, limit: int | None = None) -> list[ChatMessage]:
        if after is None:
            return self.messages[-LATEST_MESSAGES:]
        return self.messages[after : None if limit is None else after + limit]

    def local_users(self) -> dict[str, Presence]:
        by_age = sorted(self.members, key=lambda client: client.heard_at)
        return {c.socket.user_id: Presence(c.socket.user_id, self.id, "online", c.last_seen) for c in by_age}


def unavailable(room: Room) -> FrameError:
    return FrameError("room_unavailable", f"Can't reach {room.sequencer}.", {"retryAfterMs": RETRY_AFTER_MS})


class Chat:
    def __init__(self, context: ChatContext) -> None:
        self._config = context.config
        self._settings = context.settings
        self._servers = context.servers
        self._journal = context.journal
        self._clients: dict[Socket, Client] = {}
        self._rooms: dict[str, Room] = {}
        self._peers: dict[str, PeerPresence] = {}
        self._presence_version = int(time.time() * 1000)
        for record in context.records:
            room = self._room(record.message.room_id)
            room.messages.append(record.message)
            room.numbered[record.message.user_id, record.client_message_id] = record.message

    def start(self, every: Every) -> None:
        every(self._settings.heartbeat_ms, self._close_silent_clients)
        every(self._settings.heartbeat_ms, self._expire_silent_peers)
        every(self._settings.heartbeat_ms, self._share_presence)
        every(self._settings.subscribe_ms, self._renew_subscriptions)

    # Clients

    def on_connect(self, socket: Socket) -> None:
        self._clients[socket] = Client(socket, wall_clock(self._config), time.monotonic())

    def on_ping(self, socket: Socket) -> None:
        client = self._clients[socket]
        client.last_seen = wall_clock(self._config)
        client.heard_at = time.monotonic()
        socket.send(to_text({"type": "pong"}))

    async def on_join(self, socket: Socket, room_id: str, after: int | None) -> None:
        client = self._clients[socket]
        room = self._room(room_id)
        await self._catch_up(room)
        if not socket.is_open:
            return
        if room_id not in client.rooms:
            self._add_member(room, client)
        joined = {
            "type": "joined",
            "roomId": room_id,
            "sequenceNumber": room.last_number,
            "messages": [message_to_wire(each) for each in room.history(after)],
            "presence": [presence_to_wire(each) for each in self._users(room).values()],
        }
        await socket.send_and_wait(to_text(joined))

    async def on_message(self, socket: Socket, draft: Draft) -> None:
        room = self._joined_room(socket, draft.room_id)
        if self._is_sequencer(room):
            message = await self.on_publish(draft)
        else:
            try:
                message = await self._servers.publish(room.sequencer, draft)
            except NoAnswer:
                raise unavailable(room) from None
        ack = {"type": "ack", "clientMessageId": draft.client_message_id, "message": message_to_wire(message)}
        socket.send(to_text(ack))

    def on_leave(self, socket: Socket, room_id: str) -> None:
        self._remove_member(self._joined_room(socket, room_id), self._clients[socket])
        socket.send(to_text({"type": "left", "roomId": room_id}))

    def on_close(self, socket: Socket) -> None:
        client = self._clients.pop(socket, None)
        if client is not None:
            for room in list(client.rooms.values()):
                self._remove_member(room, client)

    def after_frame(self, socket: Socket) -> None:
        self._close_if_slow(socket)

    def _close_if_slow(self, socket: Socket) -> None:
        if socket.is_open and socket.buffered_bytes() > self._settings.max_buffer_bytes:
            self._disconnect(socket, SLOW_READER, "You read too slowly.")

    def _close_silent_clients(self) -> None:
        cutoff = time.monotonic() - self._settings.presence_timeout_ms / 1000
        for client in list(self._clients.values()):
            if client.heard_at < cutoff:
                self._disconnect(client.socket, HEARTBEAT_TIMEOUT, "No ping for too long.")

    def _disconnect(self, socket: Socket, code: int, reason: str) -> None:
        socket.close(code, reason)
        asyncio.get_running_loop().call_soon(self.on_close, socket)

    # Rooms

    def _room(self, room_id: str) -> Room:
        if room_id not in self._rooms:
            self._rooms[room_id] = Room(room_id, self._servers.sequencer_of(room_id))
        return self._rooms[room_id]

    def _joined_room(self, socket: Socket, room_id: str) -> Room:
        room = self._clients[socket].rooms.get(room_id)
        if room is None:
            raise FrameError("not_joined", f"Join {room_id} first.")
        return room

    def _is_sequencer(self, room: Room) -> bool:
        return room.sequencer == self._config.node_id

    def _add_member(self, room: Room, client: Client) -> None:
        before = self._users(room)
        room.members.append(client)
        client.rooms[room.id] = room
        self._announce_changes(room, before)
        self._share_presence()

    def _remove_member(self, room: Room, client: Client) -> None:
        before = self._users(room)
        room.members.remove(client)
        del client.rooms[room.id]
        self._announce_changes(room, before)
        self._share_presence()

    def _add_if_next(self, room: Room, message: ChatMessage) -> None:
        if message.sequence_number == room.last_number + 1:
            room.messages.append(message)
            self._broadcast(room, {"type": "message", "message": message_to_wire(message)})

    def _broadcast(self, room: Room, frame: ServerFrame) -> None:
        text = to_text(frame)
        sockets = [client.socket for client in room.members]
        for socket in sockets:
            socket.send(text)
        for socket in sockets:
            self._close_if_slow(socket)

    # HTTP

    def list_rooms(self) -> list[RoomSummary]:
        return [
            RoomSummary(room.id, len(self._users(room)), room.last_number, room.sequencer)
            for room in self._rooms.values()
        ]

    def presence_in(self, room_id: str) -> list[Presence]:
        room = self._rooms.get(room_id)
        return list(self._users(room).values()) if room else []

    def health(self) -> dict[str, Any]:
        return {"connections": len(self._clients)}

    async def messages_in(self, room_id: str, after: int | None, limit: int) -> list[ChatMessage]:
        room = self._room(room_id)
        await self._catch_up(room)
        return room.history(after, limit)

    # Rooms that this server numbers

    async def on_publish(self, draft: Draft) -> ChatMessage:
        room = self._room(draft.room_id)
        key = (draft.user_id, draft.client_message_id)
        message = room.numbered.get(key)
        if message is None:
            message = new_message(draft, room.last_number + len(room.unsynced) + 1, wall_clock(self._config))
            self._journal.append(JournalRecord(message, draft.client_message_id))
            room.numbered[key] = message
            room.unsynced.append(message)
        if message.sequence_number > room.last_number:
            await self._journal.sync()
            self._commit(room, message.sequence_number)
        return message

    def on_subscribe(self, room_id: str, server: str, after: int) -> Excerpt:
        room = self._room(room_id)
        room.subscribers.setdefault(server, Subscriber(server, room.last_number))
        return Excerpt(room.history(after, BATCH_SIZE), room.last_number)

    def _commit(self, room: Room, up_to: int) -> None:
        """Shows everyone the messages that have reached the disk."""
        while room.last_number < up_to:
            self._add_if_next(room, room.unsynced.popleft())
        for subscriber in room.subscribers.values():
            if not subscriber.is_delivering:
                subscriber.is_delivering = True
                in_background(self._deliver(room, subscriber))

    async def _deliver(self, room: Room, subscriber: Subscriber) -> None:
        try:
            while batch := room.history(subscriber.delivered, BATCH_SIZE):
                await self._servers.deliver(subscriber.server, batch)
                subscriber.delivered = batch[-1].sequence_number
        except NoAnswer:
            del room.subscribers[subscriber.server]
        finally:
            subscriber.is_delivering = False

    # Copies of other servers' rooms

    def on_deliver(self, messages: list[ChatMessage]) -> bool:
        if not messages:
            return True
        room = self._room(messages[0].room_id)
        for message in messages:
            self._add_if_next(room, message)
        if not room.members:
            return False
        if room.last_number < messages[-1].sequence_number:
            self._start_renewal(room)
        return True

    async def _catch_up(self, room: Room) -> None:
        """Subscribes, and brings the copy up to date. Raises FrameError `room_unavailable`."""
        if self._is_sequencer(room):
            return
        while True:
            try:
                excerpt = await self._servers.subscribe(room.sequencer, room.id, room.last_number)
            except NoAnswer:
                raise unavailable(room) from None
            for message in excerpt.messages:
                self._add_if_next(room, message)
            if room.last_number >= excerpt.sequence_number:
                return

    def _renew_subscriptions(self) -> None:
        for room in self._rooms.values():
            if room.members and not self._is_sequencer(room):
                self._start_renewal(room)

    def _start_renewal(self, room: Room) -> None:
        if not room.is_renewing:
            room.is_renewing = True
            in_background(self._renew(room))

    async def _renew(self, room: Room) -> None:
        with suppress(FrameError):  # The next renewal tries again.
            await self._catch_up(room)
        room.is_renewing = False

    # Presence

    def on_presence(self, server: str, version: int, presence: list[Presence]) -> None:
        peer = self._peers.setdefault(server, PeerPresence(version=-1, heard_at=0, by_room={}))
        if version > peer.version:
            peer.version = version
            peer.heard_at = time.monotonic()
            self._replace_list(peer, presence)

    def _expire_silent_peers(self) -> None:
        cutoff = time.monotonic() - self._settings.presence_timeout_ms / 1000
        for peer in self._peers.values():
            if peer.heard_at < cutoff:
                self._replace_list(peer, [])

    def _replace_list(self, peer: PeerPresence, presence: list[Presence]) -> None:
        by_room: dict[str, list[Presence]] = {}
        for each in presence:
            by_room.setdefault(each.room_id, []).append(each)
        affected = [self._room(room_id) for room_id in peer.by_room | by_room]
        before = {room: self._users(room) for room in affected}
        peer.by_room = by_room
        for room in affected:
            self._announce_changes(room, before[room])

    def _users(self, room: Room) -> dict[str, Presence]:
        """Everyone who's in the room, at any server."""
        users = room.local_users()
        for peer in self._peers.values():
            for each in peer.by_room.get(room.id, []):
                if each.user_id not in users or each.last_seen > users[each.user_id].last_seen:
                    users[each.user_id] = each
        return users

    def _announce_changes(self, room: Room, before: dict[str, Presence]) -> None:
        now = self._users(room)
        came = [each for user, each in now.items() if user not in before]
        went = [replace(each, status="offline") for user, each in before.items() if user not in now]
        for each in came + went:
            self._broadcast(room, {"type": "presence", **presence_to_wire(each)})

    def _share_presence(self) -> None:
        self._presence_version += 1
        presence = [each for room in self._rooms.values() for each in room.local_users().values()]
        for server in self._servers.names:
            in_background(self._tell_presence(server, self._presence_version, presence))

    async def _tell_presence(self, server: str, version: int, presence: list[Presence]) -> None:
        with suppress(NoAnswer):  # The next heartbeat sends a newer list.
            await self._servers.tell_presence(server, version, presence)
