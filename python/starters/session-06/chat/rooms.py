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
        # TODO(session 6): Afterward, _members and connection.room_ids both know that the connection is in the
        # room, which might not have existed before. A user can have several connections.
        # Helpers: self._members and self._has_user(connection.user_id, room_id).
        raise NotImplementedError("not implemented: join-leave")

    def leave(self, connection: Connection, room_id: str) -> bool:
        """Removes a connection from a room.

        Returns:
            Whether the user has left the room: none of their other connections is still there.
        """
        # TODO(session 6): Afterward, neither _members nor connection.room_ids has the connection in this
        # room, and an empty room takes up no memory. If the connection wasn't there, no user has left.
        # Helpers: self._members and self._has_user(connection.user_id, room_id).
        raise NotImplementedError("not implemented: join-leave")

    def _has_user(self, user_id: str, room_id: str) -> bool:
        return any(member.user_id == user_id for member in self._members.get(room_id, ()))
