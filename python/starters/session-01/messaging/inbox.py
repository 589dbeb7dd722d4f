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

    async def receive(self, message: Message) -> Any:
        """Receives a message. The first copy is handled, and all others get the same reply. Those
        that arrive while the first is still being handled wait for it. A failure isn't remembered,
        so a later copy gets another try. A copy is a message with the same id, and messages with
        other ids don't wait for it.

        Returns:
            The reply. Raises whatever `_handle` raises.
        """
        # TODO(session 1): Call _handle only once for each id, and give every copy the same reply.
        # - _replies holds a task (asyncio.create_task) for each reply, not the reply itself.
        # - A copy that arrives while _handle is still running waits for its reply.
        # - If _handle raises, the id is forgotten, so a later copy gets another try.
        # - Forget successful replies only through _forget_oldest, which you can call after you add an id.
        # Helpers: self._handle(message), self._replies, and self._forget_oldest().
        raise NotImplementedError("not implemented: receive")

    def _forget_oldest(self) -> None:
        while len(self._replies) > REMEMBERED_MESSAGES:
            del self._replies[next(iter(self._replies))]
