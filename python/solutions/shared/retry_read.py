import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest

# How long to wait before looking again who leads.
PAUSE_MS = 100


@dataclass(slots=True)
class Reader:
    """The ways in which a node can serve a read."""

    read_here: Callable[[HttpRequest], Awaitable[HttpAnswer | None]]
    """Returns None if only the leader can respond."""
    forward: Callable[[HttpRequest], Awaitable[HttpAnswer]]
    """Asks the leader, once. Raises HttpError 503 or 504."""
    leader: Callable[[], str | None]
    """None while no leader is known."""
    timeout_ms: float


async def retry_read(reader: Reader, request: HttpRequest) -> HttpAnswer:
    """Serves a read, and waits for the next leader if this one is gone. That may be this very node. A read
    changes nothing, so unlike a write, it's safe to repeat.

    Raises:
        HttpError: 503 `no_leader` if no leader has responded in time.
    """
    # Only the node that the client has asked tries again.
    if "x-forwarded-by" in request.headers:
        return await reader.read_here(request) or await reader.forward(request)
    deadline = time.monotonic() + reader.timeout_ms / 1000
    while time.monotonic() < deadline:
        answer = await reader.read_here(request) or await _ask_leader(reader, request, deadline)
        if answer is not None:
            return answer
        await asyncio.sleep(PAUSE_MS / 1000)
    raise HttpError(503, "no_leader", "No leader has responded in time.")


async def _ask_leader(reader: Reader, request: HttpRequest, deadline: float) -> HttpAnswer | None:
    """Returns None if the leader refuses, or has been replaced, or stays silent until the deadline."""
    leader = reader.leader()
    attempt = asyncio.create_task(_try_to_forward(reader, request))
    while reader.leader() == leader and time.monotonic() < deadline:
        await asyncio.wait([attempt], timeout=PAUSE_MS / 1000)
        if attempt.done():
            return attempt.result()
    attempt.cancel()
    return None


async def _try_to_forward(reader: Reader, request: HttpRequest) -> HttpAnswer | None:
    try:
        answer = await reader.forward(request)
    except HttpError:
        return None
    return None if answer.status == 503 else answer
