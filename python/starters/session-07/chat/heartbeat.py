# @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-6

from collections.abc import Callable, Sequence

from chat.connection import Connection


def on_ping(connection: Connection) -> None:
    """A client says that it's alive. It wants to know the same about us, so we respond with a `pong`."""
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
    for connection in connections:
        if connection.silent_ms() > timeout_ms:
            give_up(connection)
