import asyncio
import sys
import traceback
from typing import Any

from chat.catch_up import catch_up
from chat.connection import Broadcast, Connection
from chat.context import ChatContext, Every
from chat.frames import FrameError, to_text
from chat.heartbeat import on_ping, sweep
from chat.message import ChatMessage, Draft, Excerpt, Presence, RoomSummary, message_to_wire, presence_to_wire
from chat.on_close import on_close
from chat.presence import PresenceBoard
from chat.publish import publish
from chat.rooms import Rooms
from chat.topics import Topics
from chat.web_socket import HEARTBEAT_TIMEOUT, SLOW_READER, Socket


class Chat:
    """Handles the frames and requests that reach this server, and sends its clients messages and presence updates."""

    def __init__(self, context: ChatContext) -> None:
        self._context = context
        self._rooms = Rooms()
        self._presence = PresenceBoard(context.config, self._rooms, self._tell_presence)
        self._presence.connect(context.servers)  # @since 7
        self._topics = Topics(context, self)
        self._by_socket: dict[Socket, Connection] = {}
        # The connections that haven't ended, and that this server hasn't given up on.
        self._connections: set[Connection] = set()

    def start(self, every: Every) -> None:
        """Starts the timers."""
        settings = self._context.settings
        every(settings.heartbeat_ms, self._sweep)
        every(settings.heartbeat_ms, lambda: self._presence.beat(settings.presence_timeout_ms))  # @since 7
        every(settings.subscribe_ms, self._topics.renew)  # @since 7

    def on_connect(self, socket: Socket) -> None:
        connection = Connection(socket.user_id, socket)
        self._by_socket[socket] = connection
        self._connections.add(connection)

    def on_ping(self, socket: Socket) -> None:
        on_ping(self._by_socket[socket])

    async def on_join(self, socket: Socket, room_id: str, after: int | None) -> None:
        connection = self._by_socket[socket]
        # @since 7
        was_member = room_id in connection.room_ids

        def register() -> None:
            if connection in self._connections:
                self._enter(connection, room_id)

        async def read_history() -> Excerpt:
            try:
                return await self._topics.read(room_id, after)
            except FrameError:
                if not was_member:
                    connection.discard(room_id)
                raise

        async def send_history(history: Excerpt) -> None:
            messages = [message_to_wire(message) for message in history.messages]
            await connection.send_history(self._joined(room_id, history.sequence_number, messages))

        try:
            await catch_up(connection, room_id, register, read_history, send_history)
        except Exception:
            if not was_member and room_id in connection.room_ids:
                self._exit(connection, room_id)
            raise
        # ~ self._enter(connection, room_id)
        # ~ # Messages aren't stored, so a client that joins late has missed them.
        # ~ connection.send(self._joined(room_id, self._topics.last_number(room_id), []))
        # @end

    async def on_message(self, socket: Socket, draft: Draft) -> None:
        connection = self._by_socket[socket]
        _check_joined(connection, draft.room_id)
        message = await self._topics.publish(draft)
        wire = message_to_wire(message)
        connection.send({"type": "ack", "clientMessageId": draft.client_message_id, "message": wire})

    def on_leave(self, socket: Socket, room_id: str) -> None:
        connection = self._by_socket[socket]
        _check_joined(connection, room_id)
        self._exit(connection, room_id)
        connection.send({"type": "left", "roomId": room_id})

    def after_frame(self, socket: Socket) -> None:
        """Responses can pile up just like broadcasts."""
        connection = self._by_socket[socket]
        if connection.buffered_bytes() > self._context.settings.max_buffer_bytes:
            self._give_up(connection, SLOW_READER, "too much unread data")

    def on_close(self, socket: Socket) -> None:
        self._end(self._by_socket.pop(socket))

    def health(self) -> dict[str, Any]:
        return {
            "connections": len(self._connections),
            "rooms": self._topics.sequencers(),  # @since 7
        }

    def list_rooms(self) -> list[RoomSummary]:
        """This server's rooms, sorted by name."""
        room_ids = set(self._rooms.room_ids)
        known = self._topics.rooms()  # @since 7
        room_ids.update(known)  # @since 7
        return [
            RoomSummary(
                room_id=room_id,
                users=len(self.presence_in(room_id)),
                sequence_number=known.get(room_id, 0),  # @since 7
                sequencer=self._context.servers.sequencer_of(room_id),  # @since 7
            )
            for room_id in sorted(room_ids)
        ]

    def presence_in(self, room_id: str) -> list[Presence]:
        return self._presence.everybody_in(room_id)

    # @since 7
    async def messages_in(self, room_id: str, after: int | None, limit: int) -> list[ChatMessage]:
        excerpt = await self._topics.read(room_id, after, limit)
        return excerpt.messages

    async def on_publish(self, draft: Draft) -> ChatMessage:
        return await self._topics.on_publish(draft)

    def on_subscribe(self, room_id: str, server: str, after: int) -> Excerpt:
        return self._topics.on_subscribe(room_id, server, after)

    def on_deliver(self, messages: list[ChatMessage]) -> bool:
        return self._topics.on_deliver(messages)

    def on_presence(self, server: str, version: int, presence: list[Presence]) -> None:
        self._presence.on_presence(server, version, presence)

    def is_in(self, room_id: str) -> bool:
        """Whether the room has members on this server."""
        return len(self._rooms.members_of(room_id)) > 0

    # @end
    def send(self, message: ChatMessage) -> None:
        """Sends a message to everyone in the room."""
        self._context.trace.say(
            f"delivers message {message.sequence_number} in {message.room_id}, from {message.user_id}"
        )
        text = to_text({"type": "message", "message": message_to_wire(message)})
        # @since 7
        self._publish(message.room_id, Broadcast(text, message.room_id, message))
        # ~ self._publish(message.room_id, Broadcast(text))
        # @end

    def _sweep(self) -> None:
        """Gives up on clients that have been silent for too long."""

        def give_up(silent: Connection) -> None:
            self._give_up(silent, HEARTBEAT_TIMEOUT, "no heartbeat")

        sweep(list(self._connections), self._context.settings.presence_timeout_ms, give_up)

    def _joined(self, room_id: str, sequence_number: int, messages: list[dict[str, Any]]) -> dict[str, Any]:
        return {
            "type": "joined",
            "roomId": room_id,
            "sequenceNumber": sequence_number,
            "messages": messages,
            "presence": [presence_to_wire(each) for each in self.presence_in(room_id)],
        }

    def _enter(self, connection: Connection, room_id: str) -> None:
        if self._rooms.join(connection, room_id):
            self._presence.announce(connection.user_id, room_id)

    def _exit(self, connection: Connection, room_id: str) -> None:
        if self._rooms.leave(connection, room_id):
            self._presence.announce(connection.user_id, room_id)

    def _tell_presence(self, presence: Presence) -> None:
        self._context.trace.say(f"sees {presence.user_id} {presence.status} in {presence.room_id}")
        text = to_text({"type": "presence", **presence_to_wire(presence)})
        # @since 7
        self._publish(presence.room_id, Broadcast(text, presence.room_id, None))
        # ~ self._publish(presence.room_id, Broadcast(text))
        # @end

    def _publish(self, room_id: str, broadcast: Broadcast) -> None:
        def give_up(slow: Connection) -> None:
            self._give_up(slow, SLOW_READER, "too much unread data")

        publish(self._rooms.members_of(room_id), broadcast, self._context.settings.max_buffer_bytes, give_up)

    def _give_up(self, connection: Connection, code: int, reason: str) -> None:
        # A connection that has ended is still in its rooms for a moment.
        if connection not in self._connections:
            return
        connection.close(code, reason)
        self._end(connection)

    def _end(self, connection: Connection) -> None:
        """A connection has ended: its client closed it, it broke, or this server gave up on it."""
        if connection not in self._connections:
            return
        self._connections.discard(connection)
        # Announcing this can reveal more slow readers. Giving up on them right here would nest hundreds of
        # calls.
        asyncio.get_running_loop().call_soon(self._remove_from_rooms, connection)

    def _remove_from_rooms(self, connection: Connection) -> None:
        try:
            on_close(
                connection,
                self._rooms,
                lambda user_id, room_id: self._presence.announce(user_id, room_id, connection.silent_ms()),
            )
        except Exception as error:
            # There's no client left to tell.
            traceback.print_exception(error, file=sys.stderr)


def _check_joined(connection: Connection, room_id: str) -> None:
    """Raises FrameError `not_joined` unless the connection is in the room."""
    if room_id not in connection.room_ids:
        raise FrameError("not_joined", f'You\'re not in the room "{room_id}".')
