from collections.abc import Callable, Sequence

from chat.connection import Broadcast, Connection


def publish(
    members: Sequence[Connection],
    broadcast: Broadcast,
    max_buffer_bytes: int,
    give_up: Callable[[Connection], None],
) -> None:
    """Sends something to everyone in a room, without waiting for anyone. Whatever a member doesn't read in time piles
    up in this process, so there's a limit.

    Args:
        max_buffer_bytes: A member is too slow if more bytes than this are waiting to be sent to it.
        give_up: What to do with such a member.
    """
    # TODO(session 6): Every member gets the broadcast, except those that are already too slow: the server
    # gives up on them, and sends them nothing more. No member holds up another.
    # Helpers: for each member, member.send_live(broadcast), member.buffered_bytes(), and give_up(member).
    raise NotImplementedError("not implemented: publish")
