# @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-6

from collections.abc import Callable

from chat.connection import Connection
from chat.rooms import Rooms


def on_close(connection: Connection, rooms: Rooms, announce: Callable[[str, str], None]) -> None:
    """Called when a connection has ended, for whatever reason. Removes it from all its rooms, and tells the
    remaining members who is gone. A user who has another connection in a room isn't gone.

    Args:
        announce: Tells everyone in a room whether a user is still in it: user_id, room_id.
    """
    for room_id in list(connection.room_ids):
        if rooms.leave(connection, room_id):
            announce(connection.user_id, room_id)
