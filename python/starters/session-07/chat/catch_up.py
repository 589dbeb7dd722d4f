from collections.abc import Awaitable, Callable

from chat.connection import Connection
from chat.message import Excerpt


async def catch_up(
    connection: Connection,
    room_id: str,
    register: Callable[[], None],
    read_history: Callable[[], Awaitable[Excerpt]],
    send_history: Callable[[Excerpt], Awaitable[None]],
) -> None:
    """Adds a connection to a room. It gets the messages it missed, and then the new ones, without duplicates
    or gaps. Every join gets the history as it was read, even an empty one. Returns when that has been sent.

    Args:
        register: Makes the connection a member, so that it gets all new messages in the room.
        read_history: Returns the messages so far. If the room can't be read right now, it raises a FrameError for the
            client.
        send_history: Sends them, and returns when they have left this process.

    Raises:
        Exception: Whatever `read_history` raises. The caller then undoes the join.
    """
    # TODO(session 7): The client gets the history, and then every later message exactly once.
    # - A new message can arrive at any moment, even between two lines of your code.
    # - Afterward, no messages are held back, even if the history couldn't be read.
    # Helpers: register(), await read_history(), and await send_history(<history>). connection.hold() keeps
    # new messages back, and connection.release(room_id, <sequence_number>) sends those that weren't in the
    # history.
    raise NotImplementedError("not implemented: catch-up")
