from collections.abc import Callable, Sequence

from chat.connection import Connection


# ANCHOR: chat-heartbeat
def on_ping(connection: Connection) -> None:
    """A client says that it's alive. It wants to know the same about us, so we respond with a `pong`."""
    # @exercise 6 heartbeat
    connection.heard()
    connection.send({"type": "pong"})


def sweep(
    connections: Sequence[Connection],
    timeout_ms: float,
    give_up: Callable[[Connection], None],
) -> None:
    """Looks for connections whose other end has disappeared without a goodbye: no error, no close, only silence.
    Sends nothing itself.

    Args:
        timeout_ms: Connections that have been silent for longer are considered dead.
        give_up: What to do with such a connection.
    """
    # @exercise 6 heartbeat
    for connection in connections:
        if connection.silent_ms() > timeout_ms:
            give_up(connection)


# ANCHOR_END: chat-heartbeat
