import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

from messaging.messages import Message

# Handles a message, and returns the reply. Raises if it can't.
Handle = Callable[[Message], Coroutine[Any, Any, Any]]

# How many messages to remember. Memory is finite, so a late copy of an older message is handled again.
REMEMBERED_MESSAGES = 10_000


class Inbox:
    """Handles every message only once, no matter how many copies of it arrive."""

    def __init__(self, handle: Handle) -> None:
        self._handle = handle
        # The task that handles each message, by message id. Its result is the reply. Oldest first.
        self._replies: dict[str, asyncio.Task[Any]] = {}

    # ANCHOR: receive
    async def receive(self, message: Message) -> Any:
        """Receives a message. The first copy is handled, and all others get the same reply. Those
        that arrive while the first is still being handled wait for it. A failure isn't remembered,
        so a later copy gets another try. A copy is a message with the same id, and messages with
        other ids don't wait for it.

        Returns:
            The reply. Raises whatever `_handle` raises.
        """
        # @exercise 1 receive
        known = self._replies.get(message.id)
        if known is not None:
            return await asyncio.shield(known)
        # Store the task before awaiting anything. Otherwise, two copies could both find nothing here.
        reply = asyncio.create_task(self._handle(message))
        self._replies[message.id] = reply
        self._forget_oldest()
        try:
            return await asyncio.shield(reply)
        except Exception:
            self._replies.pop(message.id, None)
            raise

    # ANCHOR_END: receive

    def _forget_oldest(self) -> None:
        while len(self._replies) > REMEMBERED_MESSAGES:
            del self._replies[next(iter(self._replies))]
