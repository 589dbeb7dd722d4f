import json
import time
from dataclasses import dataclass
from typing import Any

from chat.message import ChatMessage
from chat.web_socket import Socket


@dataclass(slots=True)
class Broadcast:
    """Something to send to everyone in a room. It's converted to text only once, not for each member."""

    text: str
    # @since 7
    room_id: str
    message: ChatMessage | None
    """The message it contains, if any."""
    # @end


class Connection:
    """A user's connection. A user can have several."""

    def __init__(self, user_id: str, socket: Socket) -> None:
        self.user_id = user_id
        # The rooms that it has joined.
        self.room_ids: set[str] = set()
        self._socket = socket
        self._last_heard = time.monotonic()
        # @since 7
        # How many histories are being read or sent.
        self._catching_up = 0
        self._is_sending_history = False
        # How many broadcasts were already held back when the server began to send the history.
        self._held_before = 0
        self._held: list[Broadcast] = []
        # @end

    def heard(self) -> None:
        """Call this whenever the client sends a `ping`."""
        self._last_heard = time.monotonic()

    def silent_ms(self) -> float:
        """Time since the last `ping`, in ms."""
        return (time.monotonic() - self._last_heard) * 1000

    def buffered_bytes(self) -> int:
        """How many bytes are waiting to be sent."""
        # @since 7
        # A long history isn't the client's fault, so count only what arrived while it was being sent.
        if self._is_sending_history:
            return sum(len(broadcast.text) for broadcast in self._held[self._held_before :])
        if self._catching_up > 0:
            return 0
        # @end
        return self._socket.buffered_bytes()

    def send(self, frame: Any) -> None:
        """Sends a frame to this client alone."""
        self._socket.send(json.dumps(frame, separators=(",", ":")))

    def send_live(self, broadcast: Broadcast) -> None:
        """Sends this client a broadcast."""
        # @since 7
        # Hold broadcasts back while a history is on its way.
        if self._catching_up > 0:
            self._held.append(broadcast)
            return
        # @end
        self._socket.send(broadcast.text)

    # @since 7
    def hold(self) -> None:
        """Starts holding back broadcasts."""
        self._catching_up += 1

    def discard(self, room_id: str) -> None:
        """Drops everything that was held back for a room that the client failed to join."""
        self._held = [each for each in self._held if each.room_id != room_id]

    async def send_history(self, frame: Any) -> None:
        """Sends a history, and returns when it has left this process."""
        self._held_before = len(self._held)
        self._is_sending_history = True
        await self._socket.send_and_wait(json.dumps(frame, separators=(",", ":")))
        self._is_sending_history = False

    def release(self, room_id: str, sequence_number: int) -> None:
        """Called when a history has been sent, or won't be. Once no other history is pending, sends
        what was held back, except for messages that were in a history.

        Args:
            sequence_number: The history's own `sequence_number`, or 0 if it couldn't be read.
        """

        def is_in_history(message: ChatMessage | None) -> bool:
            if message is None:
                return False
            return message.room_id == room_id and message.sequence_number <= sequence_number

        self._catching_up -= 1
        self._held = [each for each in self._held if not is_in_history(each.message)]
        if self._catching_up > 0:
            return
        for broadcast in self._held:
            self._socket.send(broadcast.text)
        self._held = []

    # @end
    def close(self, code: int, reason: str) -> None:
        self._socket.close(code, reason)
