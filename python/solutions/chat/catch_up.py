from collections.abc import Awaitable, Callable

from chat.connection import Connection
from chat.message import Excerpt


# ANCHOR: chat-catch-up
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
    # @exercise 7 catch-up
    connection.hold()
    register()
    last = 0
    try:
        history = await read_history()
        await send_history(history)
        last = history.sequence_number
    finally:
        connection.release(room_id, last)


# ANCHOR_END: chat-catch-up
