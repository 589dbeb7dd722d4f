from chat.message import ChatMessage, Excerpt

# How many messages a client gets if it doesn't say which ones it has.
LATEST = 50


class RoomLog:
    """All messages of a room, in order."""

    def __init__(self) -> None:
        self._messages: list[ChatMessage] = []
        self._shown = 0

    @property
    def last_number(self) -> int:
        """The number of the last message, including one that isn't shown yet. 0 if there is none."""
        return len(self._messages)

    def append(self, message: ChatMessage) -> None:
        """Adds the next message. It isn't shown yet, because a crash could undo it."""
        self._messages.append(message)

    def show(self, up_to: int) -> list[ChatMessage]:
        """Shows everything up to this number. Returns the messages that weren't shown before."""
        before = self._shown
        self._shown = max(before, min(up_to, self.last_number))
        return self._messages[before : self._shown]

    def read(self, after: int | None = None, limit: int | None = None) -> Excerpt:
        """The messages after a given one, or the latest ones.

        Args:
            after: The number of the last message that the reader has; None if it has none and wants only the latest.
            limit: The maximum number of messages.
        """
        start = max(0, self._shown - LATEST) if after is None else after
        end = self._shown if limit is None else min(self._shown, start + limit)
        return Excerpt(self._messages[start:end], self._shown)
