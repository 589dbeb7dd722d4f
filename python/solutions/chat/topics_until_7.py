from typing import Protocol

from chat.context import ChatContext
from chat.message import ChatMessage, Draft, new_message
from shared.config import wall_clock


class Audience(Protocol):
    """How topics reach the server's own clients."""

    # Sends a message to everyone in the room.
    def send(self, message: ChatMessage) -> None: ...


class Topics:
    """The rooms as topics. Messages are numbered and passed on, but not stored."""

    def __init__(self, context: ChatContext, audience: Audience) -> None:
        self._config = context.config
        self._audience = audience
        self._last: dict[str, int] = {}

    def last_number(self, room_id: str) -> int:
        """The number of the room's last message, or 0 if there is none."""
        return self._last.get(room_id, 0)

    async def publish(self, draft: Draft) -> ChatMessage:
        """Gives a message the room's next number, and sends it to everyone in the room."""
        message = new_message(draft, self.last_number(draft.room_id) + 1, wall_clock(self._config))
        self._last[draft.room_id] = message.sequence_number
        self._audience.send(message)
        return message
