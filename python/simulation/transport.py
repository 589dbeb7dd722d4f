"""Connections and listening sockets, as asyncio programs see them."""

import asyncio
import errno
import os
import socket
from asyncio.trsock import TransportSocket
from collections.abc import Callable
from typing import Any

from simulation.channel import Channel
from simulation.unsimulated import Guard, refuse_the_rest

HOST = "127.0.0.1"
# How many bytes a transport buffers before it tells its protocol to wait, as in asyncio.
HIGH_WATER = 64 * 1024


def network_error(name: str) -> OSError:
    """The exception for a network error with a name like "ECONNREFUSED"."""
    number = getattr(errno, name)
    return OSError(number, os.strerror(number))


class Transport(asyncio.Transport):
    """One end of a connection. It buffers what the network can't take yet."""

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        channel: Channel,
        number: int,
        ports: tuple[int, int],
        room: int,
        on_lost: Callable[[int], None],
        guard: Guard,
    ) -> None:
        """
        Args:
            ports: This end's port, and the other end's.
            room: How many bytes the network can take before it has delivered any.
            on_lost: Called with the connection's number once it's gone.
        """
        own, other = ports
        sock = Socket(own, other, guard)
        super().__init__({"sockname": (HOST, own), "peername": (HOST, other), "socket": sock})
        self._guard = guard
        self._loop = loop
        self._channel = channel
        self._number = number
        self._room = room
        self._on_lost = on_lost
        self._protocol: Any = None
        self._unsent = bytearray()
        self._limits = 0, 0
        self.set_write_buffer_limits()
        self._writing_paused = False
        self._reading = True
        self._at_end = False
        self._closing = False
        self._lost = False

    def set_protocol(self, protocol: asyncio.BaseProtocol) -> None:
        self._protocol = protocol

    def get_protocol(self) -> asyncio.BaseProtocol:
        return self._protocol  # type: ignore[no-any-return]

    def is_closing(self) -> bool:
        return self._closing

    def write(self, data: bytes | bytearray | memoryview) -> None:
        if self._at_end:
            raise RuntimeError("Cannot call write() after write_eof()")
        if self._closing or not data:
            return
        if self._unsent:
            self._unsent += data
        else:
            self._unsent += data[self._send(bytes(data)) :]
        if len(self._unsent) > self._limits[1] and not self._writing_paused:
            self._writing_paused = True
            self._protocol.pause_writing()

    def writelines(self, list_of_data: Any) -> None:
        self.write(b"".join(list_of_data))

    def can_write_eof(self) -> bool:
        return True

    def write_eof(self) -> None:
        if self._at_end or self._closing:
            return
        self._at_end = True
        if not self._unsent:
            self._channel.do("end", self._number)

    def get_write_buffer_size(self) -> int:
        return len(self._unsent)

    def get_write_buffer_limits(self) -> tuple[int, int]:
        return self._limits

    def set_write_buffer_limits(self, high: int | None = None, low: int | None = None) -> None:
        if high is None:
            high = HIGH_WATER if low is None else 4 * low
        self._limits = high // 4 if low is None else low, high

    def is_reading(self) -> bool:
        return self._reading and not self._closing

    def pause_reading(self) -> None:
        if self.is_reading():
            self._reading = False
            self._channel.do("pause", self._number)

    def resume_reading(self) -> None:
        if not self._reading and not self._closing:
            self._reading = True
            self._channel.do("resume", self._number)

    def close(self) -> None:
        """Whatever has already been written will still be sent."""
        if self._closing:
            return
        self._closing = True
        if not self._unsent:
            self._channel.do("close", self._number)
            self._loop.call_soon(self.lose, None)

    def abort(self) -> None:
        if self._lost:
            return
        self._closing = True
        self._unsent.clear()
        self._channel.do("abort", self._number)
        self._loop.call_soon(self.lose, None)

    # What happens to the connection.

    def receive(self, text: str) -> None:
        if not self._lost:
            self._protocol.data_received(text.encode("latin-1"))

    def end(self) -> None:
        if not self._lost and not self._protocol.eof_received():
            self.close()

    def make_room(self, count: int) -> None:
        self._room += count
        if self._lost or not self._unsent:
            return
        del self._unsent[: self._send(bytes(self._unsent))]
        if len(self._unsent) <= self._limits[0] and self._writing_paused:
            self._writing_paused = False
            self._protocol.resume_writing()
        if self._unsent:
            return
        if self._closing:
            self._channel.do("close", self._number)
            self.lose(None)
        elif self._at_end:
            self._channel.do("end", self._number)

    def lose(self, error: str | None) -> None:
        """The connection is gone, whether or not this end asked for that."""
        if self._lost:
            return
        self._lost = self._closing = True
        self._on_lost(self._number)
        self._protocol.connection_lost(None if error is None else network_error(error))

    def _send(self, data: bytes) -> int:
        """Returns how many bytes the network has taken."""
        sent = data[: self._room]
        if sent:
            self._room -= len(sent)
            self._channel.do("send", self._number, sent.decode("latin-1"))
        return len(sent)


class Socket:
    """The few things that programs want to know about a transport's socket."""

    family = socket.AF_INET
    type = socket.SOCK_STREAM
    proto = socket.IPPROTO_TCP

    def __init__(self, own: int, other: int, guard: Guard) -> None:
        self._guard = guard
        self._own = own
        self._other = other

    def getsockname(self) -> tuple[str, int]:
        return HOST, self._own

    def getpeername(self) -> tuple[str, int]:
        return HOST, self._other

    def fileno(self) -> int:
        """There's no descriptor. httpx takes that for a closed connection, and opens a new one."""
        return -1

    def setsockopt(self, *options: object) -> None:
        """Does nothing, because nothing here depends on a socket's options."""


class Server(asyncio.AbstractServer):
    """A listening port."""

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        port: int,
        factory: Callable[[], asyncio.BaseProtocol],
        on_close: Callable[[int], None],
        guard: Guard,
    ) -> None:
        """
        Args:
            factory: Creates the protocol for each client.
            on_close: Called with the port when the server stops listening.
        """
        self._loop = loop
        self._port = port
        self._on_close = on_close
        self._guard = guard
        self.factory = factory
        self.sockets: tuple[Socket, ...] = (Socket(port, 0, guard),)

    def get_loop(self) -> asyncio.AbstractEventLoop:
        return self._loop

    def is_serving(self) -> bool:
        return bool(self.sockets)

    async def start_serving(self) -> None:
        """Does nothing, because the server is already serving."""

    async def serve_forever(self) -> None:
        try:
            await self._loop.create_future()
        finally:
            self.close()

    def close(self) -> None:
        if self.sockets:
            self.sockets = ()
            self._on_close(self._port)

    def close_clients(self) -> None:
        self._guard.notice("Server.close_clients")

    def abort_clients(self) -> None:
        self._guard.notice("Server.abort_clients")

    async def wait_closed(self) -> None:
        await asyncio.sleep(0)


refuse_the_rest(Transport, asyncio.Transport, "get_extra_info", "transport")
refuse_the_rest(Socket, TransportSocket, "", "socket")
refuse_the_rest(Server, asyncio.AbstractServer, "", "server")
