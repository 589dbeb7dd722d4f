import asyncio
import random
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any

from messaging.messages import Message
from shared.rpc_client import NoAnswer


@dataclass(slots=True)
class Timing:
    """Timeouts and pauses, in ms. All messages share them, so they must stay as they are."""

    attempt_timeout_ms: float
    """How long to wait for the response to one attempt."""
    backoff_base_ms: float
    """The longest pause before the second attempt."""
    backoff_max_ms: float
    """The longest pause before any attempt."""


# Tries to send a message once, and returns the reply. Raises NoAnswer after the timeout (in ms), or another
# error if the peer refuses.
Attempt = Callable[[Message, float], Awaitable[Any]]


class DeadlinePassed(Exception):
    """The deadline has passed without a reply. The peer may have handled the message anyway."""

    def __init__(self, attempts: int) -> None:
        super().__init__(f"No response (attempts: {attempts}). The message may have been handled.")
        self.attempts = attempts


def backoff_ms(failures: int, timing: Timing) -> float:
    """How long to wait before the next attempt. The ceiling doubles with each failure up to
    `backoff_max_ms`; the pause is a random time between half the ceiling and the ceiling, so that
    the senders don't all try again at once.

    Args:
        failures: 0 after the first failed attempt, 1 after the second, and so on.

    Returns:
        A pause in ms.
    """
    # TODO(session 1): Double the ceiling with each failure, up to the maximum, and return a random pause
    # between half the ceiling and the ceiling.
    # Helpers: timing.backoff_base_ms and timing.backoff_max_ms.
    raise NotImplementedError("not implemented: backoff")


async def send_with_retry(
    message: Message, attempt: Attempt, timing: Timing, deadline_ms: float
) -> tuple[Any, int]:
    """Keeps sending one message until there's a reply or the deadline has passed. Every attempt
    sends the same message with the same id, so that the peer can tell a copy from a new message.
    Other messages don't wait for this one.

    Args:
        deadline_ms: How long the client will wait.

    Returns:
        The reply and the number of attempts it took.

    Raises:
        DeadlinePassed: There's no time left for another attempt.
        Exception: Anything that `attempt` raises except NoAnswer.
    """
    # TODO(session 1):
    # - Try again after each NoAnswer, with a pause from backoff_ms in between.
    # - Never wait past the deadline, either for a response or in a pause.
    # - If a pause would end after the deadline, give up at once.
    # - Measure time with time.monotonic(), because someone can set the wall clock back.
    # Helpers: await attempt(message, <timeout_ms>), backoff_ms(<failures>, timing), await
    # asyncio.sleep(<seconds>), and the error DeadlinePassed(<attempts>). Return a tuple of reply and
    # attempts.
    raise NotImplementedError("not implemented: send")
