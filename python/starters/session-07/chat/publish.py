# @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-6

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
    for member in members:
        if member.buffered_bytes() > max_buffer_bytes:
            give_up(member)
        else:
            member.send_live(broadcast)
