"""Lets a node return to the driver where a process would wait for its pipe."""

import asyncio
import collections
import sys
import threading
import types
from collections.abc import Callable, Coroutine, Generator
from typing import Any, NoReturn

from simulation.channel import PRECISION_S, Ended, Event
from simulation.event_loop import VirtualEventLoop

# A node that blocks this often in a row is probably waiting for something to change, which nothing can.
MAX_BLOCKS = 10_000
ENDINGS = "exit", "unsimulated", "unsupported"

Turn = tuple[float, float | None, list[list[Any]]]


class Turns:
    """Stands in for the simulation, and holds a node's turns until they're due. Times are in ms.

    A node can't return from the middle of `time.sleep` or `os.fsync`. But it can't learn anything there either,
    so it runs ahead at once. All held turns except the last one end in such a call.
    """

    def __init__(self, on_limit: Callable[[str], NoReturn]) -> None:
        self._on_limit = on_limit
        self._held: collections.deque[Turn] = collections.deque()
        self._released: Turn = (0, 0, [])
        self._are_files_ahead = False
        self.events: list[Event] = []
        """What the node hasn't learned yet."""

    def hear(self, now: float, until: float | None, actions: list[list[Any]]) -> None:
        self._held.append((now, until, actions))

    def speak(self) -> tuple[float, list[Event]]:
        if not self._held:
            return 0, []
        if len(self._held) > MAX_BLOCKS:
            self._on_limit("a loop that blocks and never awaits")
        now, until, actions = self._held[-1]
        return (now, [["synced", actions[-1][1]]]) if until is None else (until, [])

    def forget(self) -> None:
        """Drops the held turns, so that the next one is due at once."""
        self._held.clear()

    def note_changed_file(self) -> None:
        """Files can't be held back. A crash must not find one replaced before the sync that came first."""
        self._are_files_ahead |= bool(self._held)

    def next(self, now: float, events: list[Event], resume: Callable[[], None]) -> Turn:
        """The response to the simulation. Calls `resume` if the node has to run for that."""
        self.events += events
        _, until, actions = self._released
        if not self._held:
            resume()
            if self._are_files_ahead:
                self._sync_early()
        elif until is None and ["synced", actions[-1][1]] in self.events:
            self.events.remove(["synced", actions[-1][1]])
        elif until is None or until - now > PRECISION_S * 1000:
            return now, until, []
        then, until, actions = self._released = self._held.popleft()
        if self.events and not self._held and not any(name in ENDINGS for name, *_ in actions):
            # They arrived while the node was blocked.
            then, until, more = self.next(now, [], resume)
            actions = actions + more
        return then, until, actions

    def _sync_early(self) -> None:
        self._are_files_ahead = False
        syncs = [each for *_, actions in list(self._held)[:-1] for each in actions if each[0] == "sync"]
        self._held[0][2].insert(0, ["keep", [file for sync in syncs for file in sync[2]]])
        for sync in syncs:
            # It still takes its time.
            sync[2] = [("", 0) for _ in sync[2]]


class _Waiting(BaseException):
    """Leaves a round of the event loop before any of its callbacks has run."""


class SteppedLoop(VirtualEventLoop):
    """An event loop that yields when it has to wait, and is sent the events."""

    _arrived: list[Event] | None = None

    def select(self, timeout: float | None) -> list[Any]:
        if self._arrived is None:
            return super().select(timeout)
        events, self._arrived = self._arrived, None
        self._handle(events)
        return []

    def _wait(self, until: float | None) -> NoReturn:
        self._channel.hand_over(until)
        raise _Waiting

    @types.coroutine
    def complete(self: Any, work: Any) -> Generator[None, list[Event], Any]:
        """Like `run_until_complete`."""
        future = asyncio.ensure_future(work, loop=self)
        future._log_destroy_pending = False
        stop = asyncio.base_events._run_until_complete_cb  # type: ignore[attr-defined]
        future.add_done_callback(stop)
        self._thread_id = threading.get_ident()
        try:
            while not self._run_until_waiting():
                self._arrived = yield
        finally:
            future.remove_done_callback(stop)
            self._thread_id, self._stopping = None, False
        return future.result()

    def _run_until_waiting(self: Any) -> bool:
        """Returns whether the loop has been stopped."""
        sys.set_asyncgen_hooks(self._asyncgen_firstiter_hook, self._asyncgen_finalizer_hook)
        asyncio._set_running_loop(self)
        try:
            while not self._stopping:
                self._run_once()
        except _Waiting:
            return False
        finally:
            asyncio._set_running_loop(None)
            sys.set_asyncgen_hooks(None, None)
        return True


async def run_in_steps(main: Coroutine[Any, Any, Any], debug: bool | None = None) -> Any:
    """Like `asyncio.run`."""
    loop: Any = asyncio.new_event_loop()
    asyncio.set_event_loop(loop)
    loop.set_debug(bool(debug))
    try:
        return await loop.complete(main)
    finally:
        if not isinstance(sys.exception(), Ended | GeneratorExit):
            if tasks := [task for task in asyncio.all_tasks(loop) if task.cancel()]:
                await loop.complete(asyncio.gather(*tasks, return_exceptions=True))
            await loop.complete(loop.shutdown_asyncgens())
            asyncio.set_event_loop(None)
            loop.close()
