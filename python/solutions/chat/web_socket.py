from typing import Protocol

# Why a server closes a connection. Source: RFC 6455, section 7.4; codes from 4000 on are ours.
SERVER_STOPPING = 1001
NO_USER_ID = 1008
HEARTBEAT_TIMEOUT = 4001
SLOW_READER = 4002


class Socket(Protocol):
    """The connection to a client."""

    user_id: str
    """A user can have several sockets."""
    is_open: bool
    """False once the connection has ended, or `close` was called."""

    def buffered_bytes(self) -> int:
        """How many bytes were sent but haven't left this process yet."""
        ...

    def send(self, text: str) -> None:
        """Queues a text frame to be sent. Never waits, and never raises."""
        ...

    # @since 7
    async def send_and_wait(self, text: str) -> None:
        """For a frame with a history. Queues it at once, like `send`, but `buffered_bytes` counts only what
        follows it. Returns when the frame has left this process, or never will.
        """
        ...

    # @end
    def close(self, code: int, reason: str) -> None:
        """Says goodbye. A client that doesn't respond is cut off after a few seconds."""
        ...
