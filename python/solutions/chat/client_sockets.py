import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from typing import Any, cast
from urllib.parse import parse_qs, urlsplit

from aiohttp import web
from websockets.asyncio.server import Server, ServerConnection, broadcast, serve
from websockets.exceptions import ConnectionClosed
from websockets.http11 import Request, Response
from websockets.server import ServerProtocol

from chat.web_socket import SERVER_STOPPING, Socket
from shared.config import Config
from shared.http_server import is_for_cluster, is_from_other_site

# The maximum size of a frame, in bytes.
MAX_FRAME_BYTES = 64 * 1024
# The maximum number of a client's frames in progress. Beyond that, the server stops reading from it.
MAX_FRAMES_AT_WORK = 100
# How long a client has to respond when the server closes its connection, in ms.
GOODBYE_MS = 5000
# The same, but when the server is stopping.
LAST_GOODBYE_MS = 500
# What a request for a WebSocket starts with.
WEBSOCKET_REQUESTS = (b"GET /ws?", b"GET /ws ")


@dataclass(slots=True)
class Listener:
    """Handles a client's frames."""

    on_frame: Callable[[bytes, bool], Coroutine[Any, Any, None]]
    """Called when a frame arrives, with its data and whether it's binary. Never raises."""
    on_close: Callable[[], None]
    """Called when the connection has ended."""


class ClientSockets:
    """Turns HTTP connections into WebSockets (RFC 6455), and serves them."""

    def __init__(self, accept: Callable[[Socket], Listener | None]) -> None:
        """
        Args:
            accept: Called for each new client; may close the socket at once and ignore its frames.
        """
        self._accept = accept
        self._server: Server | None = None

    async def listen(self, config: Config, http: web.Server) -> int:
        """Listens for both WebSockets and HTTP, and returns the port. Raises OSError if the port is taken."""

        def refuse_strangers(connection: ServerConnection, request: Request) -> Response | None:
            if is_from_other_site(config, request.headers):
                return connection.respond(HTTPStatus.FORBIDDEN, "")
            if not is_for_cluster(config, request.headers):
                return connection.respond(HTTPStatus.MISDIRECTED_REQUEST, "")
            return None

        self._server = await serve(
            self._serve,
            config.host,
            config.port,
            process_request=refuse_strangers,
            create_connection=cast(type[ServerConnection], partial(_SharedPort, http)),
            compression=None,
            max_size=MAX_FRAME_BYTES,
            ping_interval=None,
            close_timeout=GOODBYE_MS / 1000,
            # This makes `send` return only when everything has left this process.
            write_limit=0,
        )
        bound: int = self._server.sockets[0].getsockname()[1]
        return bound

    async def close(self) -> None:
        """Closes all connections, and returns when the last one is gone."""
        if self._server is None:
            return
        clients = list(self._server.all_connections)
        self._server.close(code=SERVER_STOPPING, reason="the server is stopping")
        waiting = [asyncio.create_task(client.wait_closed()) for client in clients]
        if waiting:
            await asyncio.wait(waiting, timeout=LAST_GOODBYE_MS / 1000)
        for client in clients:
            client.transport.abort()

    async def _serve(self, connection: ServerConnection) -> None:
        path = connection.request.path if connection.request else ""
        user_id = parse_qs(urlsplit(path).query).get("userId", [""])[0]
        socket = _ClientSocket(user_id, connection)
        listener = self._accept(socket)
        if listener is None:
            await connection.wait_closed()
            return
        slots = asyncio.Semaphore(MAX_FRAMES_AT_WORK)
        at_work: set[asyncio.Task[None]] = set()

        def done(task: asyncio.Task[None]) -> None:
            at_work.discard(task)
            slots.release()

        try:
            async for data in connection:
                await slots.acquire()
                is_binary = isinstance(data, bytes)
                frame = data if isinstance(data, bytes) else data.encode()
                task = asyncio.create_task(listener.on_frame(frame, is_binary))
                at_work.add(task)
                task.add_done_callback(done)
        except ConnectionClosed:
            # If a frame violates the protocol or is too large, the library closes the connection by itself.
            pass
        finally:
            socket.is_open = False
            listener.on_close()


class _ClientSocket:
    """Implements Socket."""

    def __init__(self, user_id: str, connection: ServerConnection) -> None:
        self.user_id = user_id
        self.is_open = True
        self._connection = connection
        self._bytes_since_history = 0  # @since 7

    def buffered_bytes(self) -> int:
        # @since 7
        return min(self._connection.transport.get_write_buffer_size(), self._bytes_since_history)
        # ~ return self._connection.transport.get_write_buffer_size()
        # @end

    def send(self, text: str) -> None:
        self._bytes_since_history += len(text.encode())  # @since 7
        broadcast([self._connection], text)

    # @since 7
    async def send_and_wait(self, text: str) -> None:
        self._bytes_since_history = 0
        try:
            await self._connection.send(text)
        except ConnectionClosed:
            pass

    # @end
    def close(self, code: int, reason: str) -> None:
        self.is_open = False
        self._goodbye = asyncio.create_task(self._connection.close(code, reason))
        asyncio.get_running_loop().call_later(GOODBYE_MS / 1000, self._connection.transport.abort)


class _SharedPort(ServerConnection):
    """A connection to the port that WebSockets and HTTP share. Its first bytes show which one it uses."""

    def __init__(self, http: web.Server, protocol: ServerProtocol, server: Server, **options: Any) -> None:
        super().__init__(protocol, server, **options)
        self._http = http
        self._fresh: asyncio.Transport
        self._first_bytes = b""
        self._is_websocket = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._fresh = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        if self._is_websocket:
            super().data_received(data)
            return
        self._first_bytes += data
        if self._first_bytes.startswith(WEBSOCKET_REQUESTS):
            self._is_websocket = True
            super().connection_made(self._fresh)
            super().data_received(self._first_bytes)
        elif not any(start.startswith(self._first_bytes) for start in WEBSOCKET_REQUESTS):
            protocol = self._http()
            self._fresh.set_protocol(protocol)
            protocol.connection_made(self._fresh)
            protocol.data_received(self._first_bytes)

    def eof_received(self) -> None:
        if self._is_websocket:
            super().eof_received()

    def connection_lost(self, exc: Exception | None) -> None:
        if self._is_websocket:
            super().connection_lost(exc)
