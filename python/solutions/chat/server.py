import asyncio
import inspect
import sys
import time
import traceback
from collections.abc import Callable
from typing import Any
from weakref import WeakKeyDictionary

from chat.chat import Chat
from chat.client_api import client_routes
from chat.client_sockets import ClientSockets, Listener
from chat.context import ChatContext
from chat.frames import ClientFrame, FrameError, ServerFrame, error_frame, is_name, parse_frame, to_text
from chat.journal import Journal
from chat.message import Draft
from chat.message_api import message_routes
from chat.page_files import page_routes
from chat.server_api import server_routes
from chat.servers import Servers
from chat.settings import ChatSettings
from chat.web_socket import NO_USER_ID, Socket
from shared.config import Config
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.trace import Trace


class ChatServer:
    """A chat server, with its HTTP and WebSocket interface."""

    def __init__(self, config: Config, settings: ChatSettings) -> None:
        self._config = config
        self._settings = settings
        self._trace = Trace(config)
        # Set before the first client connects.
        self._chat: Chat
        # A client's lock is held while one of its frames is being handled.
        self._turns: WeakKeyDictionary[Socket, asyncio.Lock] = WeakKeyDictionary()
        self._journal: Journal | None = None  # @since 7
        self._sockets = ClientSockets(self._accept)
        self._started_at = time.monotonic()
        self._timers: list[asyncio.Task[None]] = []
        self._server: HttpServer | None = None

    async def start(self) -> None:
        """Starts accepting clients, and starts everything else that the chat needs."""
        self._journal, records = Journal.open(self._config.data_dir)  # @since 7
        context = ChatContext(
            config=self._config,
            settings=self._settings,
            trace=self._trace,
            # @since 7
            servers=Servers(self._config, self._trace, self._settings.publish_timeout_ms),
            journal=self._journal,
            records=records,
            # @end
        )
        self._chat = Chat(context)
        routes = [
            Route("GET", "/health", self._get_health),
            *page_routes(),
            *client_routes(self._chat),
            *message_routes(self._chat),  # @since 7
            *server_routes(context, self._chat),  # @since 7
        ]
        self._server = HttpServer(self._config, self._trace, routes, self._sockets.listen)
        await self._server.start()
        self._trace.say("has started")
        self._chat.start(self._every)
        # @since 7
        self._trace.event("state", {"status": "started", "messages": len(records)})
        # ~ self._trace.event("state", {"status": "started"})
        # @end

    async def stop(self) -> None:
        """Closes the clients' connections, finishes the open requests, and releases everything."""
        for timer in self._timers:
            timer.cancel()
        await self._sockets.close()
        if self._server is not None:
            await self._server.stop()
        # @since 7
        if self._journal is not None:
            await self._journal.close()
        # @end

    def send(self, socket: Socket, frame: ServerFrame) -> None:
        """Sends a frame to a client."""
        socket.send(to_text(frame))

    async def receive(self, socket: Socket, data: bytes, is_binary: bool) -> None:
        """Reads a client's frame, and passes it to the chat. If either step fails, the client gets an `error`."""
        frame: ClientFrame | None = None
        try:
            if is_binary:
                raise FrameError("bad_frame", "A frame must be text, not binary.")
            frame = parse_frame(data)
            self._trace_frame(socket, frame)
            if frame.type == "ping":
                await self._handle(socket, frame)
            else:
                await self._handle_in_turn(socket, frame)
        except Exception as error:
            self.send(socket, error_frame(error, frame))
        if socket.is_open:
            self._chat.after_frame(socket)

    def health(self) -> dict[str, Any]:
        return {
            "id": self._config.node_id,
            "status": "ok",
            "role": "server",
            **self._chat.health(),
            "uptimeMs": round((time.monotonic() - self._started_at) * 1000),
        }

    async def _get_health(self, _: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, self.health())

    def _accept(self, socket: Socket) -> Listener | None:
        if not is_name(socket.user_id):
            socket.close(NO_USER_ID, "say who you are: /ws?userId=...")
            return None
        self._turns[socket] = asyncio.Lock()
        self._chat.on_connect(socket)
        return Listener(
            on_frame=lambda data, is_binary: self.receive(socket, data, is_binary),
            on_close=lambda: self._chat.on_close(socket),
        )

    def _trace_frame(self, socket: Socket, frame: ClientFrame) -> None:
        if not self._config.traces_clients or frame.type == "ping":
            return
        content = f": {frame.content}" if frame.type == "message" else ""
        self._trace.client(frame.type, f"by {socket.user_id} in {frame.room_id}{content}")

    async def _handle_in_turn(self, socket: Socket, frame: ClientFrame) -> None:
        """Handles a client's frames one at a time, in the order they arrived."""
        async with self._turns[socket]:
            await self._handle(socket, frame)

    async def _handle(self, socket: Socket, frame: ClientFrame) -> None:
        if not socket.is_open:
            return
        room_id = frame.room_id or ""
        match frame.type:
            case "ping":
                self._chat.on_ping(socket)
            case "join":
                await self._chat.on_join(socket, room_id, frame.after)
            case "leave":
                self._chat.on_leave(socket, room_id)
            case "message":
                draft = Draft(room_id, socket.user_id, frame.content, frame.client_message_id or "")
                await self._chat.on_message(socket, draft)

    def _every(self, ms: float, work: Callable[[], Any]) -> None:
        """Does something at regular intervals. Errors are reported, and don't stop the server."""

        async def repeat() -> None:
            while True:
                await asyncio.sleep(ms / 1000)
                try:
                    result = work()
                    if inspect.isawaitable(result):
                        await result
                except Exception as error:
                    traceback.print_exception(error, file=sys.stderr)

        self._timers.append(asyncio.create_task(repeat()))
