from collections.abc import Callable

from chat.connection import Connection
from chat.rooms import Rooms


def on_close(connection: Connection, rooms: Rooms, announce: Callable[[str, str], None]) -> None:
    """Called when a connection has ended, for whatever reason. Removes it from all its rooms, and tells the
    remaining members who is gone. A user who has another connection in a room isn't gone.

    Args:
        announce: Tells everyone in a room whether a user is still in it: user_id, room_id.
    """
    # TODO(session 6): Afterward, the connection is in none of its room_ids anymore, and each room that has
    # lost the user has been told once.
    # Helpers: announce(connection.user_id, <room_id>), and rooms.leave(connection, <room_id>), which changes
    # connection.room_ids.
    raise NotImplementedError("not implemented: on-close")
