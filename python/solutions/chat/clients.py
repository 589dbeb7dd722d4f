import asyncio
import json
import sys
import traceback
from typing import Any

from chat.catch_up import catch_up
from chat.client_sockets import Listener
from chat.connection import HEARTBEAT_TIMEOUT, NO_USER_ID, SLOW_READER, Broadcast, Connection, Socket
from chat.frames import ClientFrame, FrameError, is_name, parse_frame
from chat.heartbeat import on_ping, sweep
from chat.message import ChatMessage, Draft, Presence, message_to_wire, presence_to_wire
from chat.on_close import on_close
from chat.presence import PresenceBoard
from chat.publish import publish
from chat.room_log import Excerpt
from chat.rooms import Rooms
from chat.settings import ChatSettings
from chat.topics import Topics
from shared.config import Config
from shared.trace import Trace


class Clients:
    """The clients of this server. Handles their frames, and sends them messages and presence updates."""

    def __init__(self, config: Config, settings: ChatSettings, trace: Trace) -> None:
        self._trace = trace
        self.rooms = Rooms()
        self.presence = PresenceBoard(config, self.rooms, self._tell_presence)
        # Set before the first client connects.
        self.topics: Topics
        self._settings = settings
        self._connections: set[Connection] = set()

    @property
    def count(self) -> int:
        return len(self._connections)

    def accept(self, user_id: str, socket: Socket) -> Listener | None:
        """Accepts a new client."""
        if not is_name(user_id):
            socket.close(NO_USER_ID, "say who you are: /ws?userId=...")
            return None
        connection = Connection(user_id, socket)
        self._connections.add(connection)
        return Listener(
            on_frame=lambda data, is_binary: self._on_frame(connection, data, is_binary),
            on_close=lambda: self._end(connection),
        )

    def tell(self, message: ChatMessage) -> None:
        """Sends a message to everyone in the room."""
        self._trace.say(
            f"delivers message {message.sequence_number} in {message.room_id}, from {message.user_id}"
        )
        text = _to_text({"type": "message", "message": message_to_wire(message)})
        # @since 7
        self._publish(message.room_id, Broadcast(text, message.room_id, message))
        # ~ self._publish(message.room_id, Broadcast(text))
        # @end

    def sweep(self) -> None:
        """Gives up on clients that have been silent for too long."""

        def give_up(silent: Connection) -> None:
            self._give_up(silent, HEARTBEAT_TIMEOUT, "no heartbeat")

        sweep(list(self._connections), self._settings.presence_timeout_ms, give_up)

    async def _on_frame(self, connection: Connection, data: bytes, is_binary: bool) -> None:
        frame: ClientFrame | None = None
        try:
            if is_binary:
                raise FrameError("bad_frame", "A frame must be text, not binary.")
            parsed = parse_frame(data)
            frame = parsed
            if parsed.type == "ping":
                on_ping(connection)
            else:
                await connection.in_turn(lambda: self._receive(connection, parsed))
        except Exception as error:
            connection.send(_error_frame(error, frame))
        # Replies can pile up just like broadcasts.
        if connection.buffered_bytes() > self._settings.max_buffer_bytes:
            self._give_up(connection, SLOW_READER, "too much unread data")

    async def _receive(self, connection: Connection, frame: ClientFrame) -> None:
        # The server may have given up on the client in the meantime.
        if connection not in self._connections:
            return
        room_id = frame.room_id or ""
        if frame.type == "join":
            await self._join(connection, room_id, frame.after)
            return
        if room_id not in connection.room_ids:
            raise FrameError("not_joined", f'You\'re not in the room "{room_id}".')
        if frame.type == "leave":
            self._leave(connection, room_id)
        else:
            draft = Draft(room_id, connection.user_id, frame.content, frame.client_message_id or "")
            await self._say(connection, draft)

    # @since 7
    async def _join(self, connection: Connection, room_id: str, after: int | None) -> None:
        was_member = room_id in connection.room_ids

        def register() -> None:
            if connection in self._connections:
                self._enter(connection, room_id)

        async def read_history() -> Excerpt:
            try:
                return await self.topics.read(room_id, after)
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

    # ~ async def _join(self, connection: Connection, room_id: str, _after: int | None) -> None:
    # ~     self._enter(connection, room_id)
    # ~     # Messages aren't stored, so a client that joins late has missed them.
    # ~     connection.send(self._joined(room_id, self.topics.last_number(room_id), []))
    # ~
    # @end
    def _joined(self, room_id: str, sequence_number: int, messages: list[dict[str, Any]]) -> dict[str, Any]:
        return {
            "type": "joined",
            "roomId": room_id,
            "sequenceNumber": sequence_number,
            "messages": messages,
            "presence": [presence_to_wire(each) for each in self.presence.everybody_in(room_id)],
        }

    def _leave(self, connection: Connection, room_id: str) -> None:
        self._exit(connection, room_id)
        connection.send({"type": "left", "roomId": room_id})

    async def _say(self, connection: Connection, draft: Draft) -> None:
        message = await self.topics.publish(draft)
        wire = message_to_wire(message)
        connection.send({"type": "ack", "clientMessageId": draft.client_message_id, "message": wire})

    def _enter(self, connection: Connection, room_id: str) -> None:
        if self.rooms.join(connection, room_id):
            self.presence.announce(connection.user_id, room_id)

    def _exit(self, connection: Connection, room_id: str) -> None:
        if self.rooms.leave(connection, room_id):
            self.presence.announce(connection.user_id, room_id)

    def _tell_presence(self, presence: Presence) -> None:
        self._trace.say(f"sees {presence.user_id} {presence.status} in {presence.room_id}")
        text = _to_text({"type": "presence", **presence_to_wire(presence)})
        # @since 7
        self._publish(presence.room_id, Broadcast(text, presence.room_id, None))
        # ~ self._publish(presence.room_id, Broadcast(text))
        # @end

    def _publish(self, room_id: str, broadcast: Broadcast) -> None:
        def give_up(slow: Connection) -> None:
            self._give_up(slow, SLOW_READER, "too much unread data")

        publish(self.rooms.members_of(room_id), broadcast, self._settings.max_buffer_bytes, give_up)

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
                self.rooms,
                lambda user_id, room_id: self.presence.announce(user_id, room_id, connection.silent_ms()),
            )
        except Exception as error:
            # There's no client left to tell.
            traceback.print_exception(error, file=sys.stderr)


def _to_text(frame: dict[str, Any]) -> str:
    return json.dumps(frame, separators=(",", ":"))


def _error_frame(error: Exception, frame: ClientFrame | None) -> dict[str, Any]:
    """
    Args:
        frame: What the client sent, if it could be read.
    """
    about = {}
    if frame is not None and frame.room_id is not None:
        about["roomId"] = frame.room_id
    if frame is not None and frame.client_message_id is not None:
        about["clientMessageId"] = frame.client_message_id
    if isinstance(error, FrameError):
        return {"type": "error", "code": error.code, "message": error.message, **about, **error.details}
    # A bug in the server's own code.
    traceback.print_exception(error, file=sys.stderr)
    return {"type": "error", "code": "internal", "message": str(error), **about}
