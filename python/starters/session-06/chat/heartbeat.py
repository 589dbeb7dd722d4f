from collections.abc import Callable, Sequence

from chat.connection import Connection


def on_ping(connection: Connection) -> None:
    """A client says that it's alive. It wants to know the same about us, so we respond with a `pong`."""
    # TODO(session 6): After a ping, both ends know that the other is alive. The client expects the frame
    # {"type":"pong"}.
    # Helpers: connection.heard() and connection.send(<frame>).
    raise NotImplementedError("not implemented: heartbeat")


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
    # TODO(session 6): Give up on every connection that has been silent for longer than timeout_ms.
    # Helpers: for each connection, connection.silent_ms() and give_up(connection).
    raise NotImplementedError("not implemented: heartbeat")
