from chat.message import ChatMessage


class OrderingBuffer:
    """Puts the messages of a room in order. They can arrive twice, too early, or too late."""

    def __init__(self, last: int = 0) -> None:
        """
        Args:
            last: The number of the last message that the room already has.
        """
        self._last = last
        self._held: dict[int, ChatMessage] = {}

    @property
    def last(self) -> int:
        """The number of the last message that was released."""
        return self._last

    @property
    def has_gap(self) -> bool:
        """Whether any messages are waiting for one that's missing."""
        return len(self._held) > 0

    def accept(self, message: ChatMessage) -> list[ChatMessage]:
        """Accepts a message.

        Returns:
            The messages that are next in line, in order; none if this one isn't new, or if an earlier one is
            missing.
        """
        # TODO(session 7): Messages arrive in any order, and some arrive twice.
        # - Each is returned exactly once, in the order of its sequence_number.
        # - Each is returned as soon as all earlier ones have arrived.
        # - _last is the number of the last one that was returned.
        # - _held has only those that are still waiting.
        # Helpers: self._last and self._held. Return a list of ChatMessage.
        raise NotImplementedError("not implemented: ordering-buffer")
