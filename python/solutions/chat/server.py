import asyncio
import inspect
import sys
import time
import traceback
from collections.abc import Callable
from typing import Any

from chat.client_api import client_routes
from chat.client_sockets import ClientSockets, Listener
from chat.clients import Clients
from chat.connection import Socket
from chat.journal import Journal
from chat.message import ChatMessage
from chat.message_api import message_routes
from chat.page_files import page_routes
from chat.server_api import server_routes
from chat.servers import Servers
from chat.settings import ChatSettings
from chat.topics import Topics
from shared.config import Config
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.trace import Trace


class ChatServer:
    """A chat server, with its HTTP and WebSocket interface."""

    def __init__(self, config: Config, settings: ChatSettings) -> None:
        self._config = config
        self._settings = settings
        self._trace = Trace(config)
        self._clients = Clients(config, settings, self._trace)
        # @since 7
        self._servers = Servers(config, self._trace, settings.publish_timeout_ms)
        self._clients.presence.connect(self._servers)
        self._journal: Journal | None = None
        # @end
        self._sockets = ClientSockets(self._accept)
        self._started_at = time.monotonic()
        self._timers: list[asyncio.Task[None]] = []
        self._server: HttpServer | None = None

    async def start(self) -> None:
        """Starts accepting clients, and starts everything else that the chat needs."""
        clients = self._clients
        # @since 7
        journal, records = Journal.open(self._config.data_dir)
        topics = Topics(self._config, journal, records, self._servers, self)
        self._journal = journal
        # ~ topics = Topics(self._config, self)
        # @end
        clients.topics = topics
        self._server = HttpServer(self._config, self._trace, self._routes(), self._sockets.listen)
        await self._server.start()
        self._trace.say("has started")
        self._every(self._settings.heartbeat_ms, clients.sweep)
        # @since 7
        timeout_ms = self._settings.presence_timeout_ms
        self._every(self._settings.heartbeat_ms, lambda: clients.presence.beat(timeout_ms))
        self._every(self._settings.subscribe_ms, topics.renew)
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

    def send(self, message: ChatMessage) -> None:
        """Sends a message to this server's clients in its room."""
        self._clients.tell(message)

    async def receive(self, client: Listener, data: bytes, is_binary: bool) -> None:
        """Receives a frame from a client, and passes it to that client's handler."""
        await client.on_frame(data, is_binary)

    def is_in(self, room_id: str) -> bool:
        """Whether the room has members on this server."""
        return len(self._clients.rooms.members_of(room_id)) > 0

    def health(self) -> dict[str, Any]:
        return {
            "id": self._config.node_id,
            "status": "ok",
            "role": "server",
            "connections": self._clients.count,
            "rooms": self._clients.topics.sequencers(),  # @since 7
            "uptimeMs": round((time.monotonic() - self._started_at) * 1000),
        }

    def _accept(self, user_id: str, socket: Socket) -> Listener | None:
        client = self._clients.accept(user_id, socket)
        if client is None:
            return None
        return Listener(lambda data, is_binary: self.receive(client, data, is_binary), client.on_close)

    def _routes(self) -> list[Route]:
        async def health(_: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, self.health())

        return [
            Route("GET", "/health", health),
            *page_routes(),
            *client_routes(self._clients),
            *message_routes(self._clients.topics),  # @since 7
            *server_routes(self._config, self._clients.topics, self._clients.presence),  # @since 7
        ]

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
