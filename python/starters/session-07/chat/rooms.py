# @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-6

from chat.connection import Connection


class Rooms:
    """Which of this server's connections are in which room."""

    def __init__(self) -> None:
        self._members: dict[str, set[Connection]] = {}

    @property
    def room_ids(self) -> list[str]:
        """The rooms that have members."""
        return list(self._members)

    def members_of(self, room_id: str) -> list[Connection]:
        """The connections in a room."""
        return list(self._members.get(room_id, ()))

    def join(self, connection: Connection, room_id: str) -> bool:
        """Adds a connection to a room. Doing it again changes nothing.

        Returns:
            Whether the user is new in the room: none of their connections was already there.
        """
        was_there = self._has_user(connection.user_id, room_id)
        self._members.setdefault(room_id, set()).add(connection)
        connection.room_ids.add(room_id)
        return not was_there

    def leave(self, connection: Connection, room_id: str) -> bool:
        """Removes a connection from a room.

        Returns:
            Whether the user has left the room: none of their other connections is still there.
        """
        members = self._members.get(room_id, set())
        was_there = connection in members
        members.discard(connection)
        connection.room_ids.discard(room_id)
        if not members:
            self._members.pop(room_id, None)
        return was_there and not self._has_user(connection.user_id, room_id)

    def _has_user(self, user_id: str, room_id: str) -> bool:
        return any(member.user_id == user_id for member in self._members.get(room_id, ()))
