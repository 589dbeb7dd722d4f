"""Calls that block a thread until they're done: `time.sleep`, syncing a file, and taking a lock."""

import _thread
import asyncio
import errno
import itertools
import os
import threading
import time
from collections.abc import Callable
from typing import Any

from simulation.channel import Channel
from simulation.clock import Clock
from simulation.unsimulated import ENDLESS_WAIT, Guard

# How long it takes to pass work to a thread and get its result back, in s.
HANDOVER_S = 1e-4
# How long a node can go without running its event loop, in s.
MAX_BLOCKED_S = 10
# After this much of that time, in s, its sleeps end without the simulation, so that the limit comes before a check's.
RUNS_AHEAD_AFTER_S = 1


class Job:
    """What a thread did. Its code runs at a single instant, and the time that it would have been
    blocked is added afterward.
    """

    def __init__(self) -> None:
        self.blocked_s = HANDOVER_S
        self.synced: list[tuple[str, int]] = []
        """Inode and size of each file that it synced."""


class _Lock:
    """Never waits, because no other thread is running that could release it."""

    _guard: Guard

    def __init__(self) -> None:
        self._real = _thread.allocate_lock()

    def __getattr__(self, name: str) -> Any:
        return getattr(self._real, name)

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if blocking and timeout != 0 and self._real.locked():
            self._guard.notice(ENDLESS_WAIT if timeout < 0 else "a threading.Lock that's already locked")
        return self._real.acquire(blocking=False)

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self._real.release()


class BlockingCalls:
    """Replaces these calls. On the main thread, they stop the whole node. In another thread, they only delay
    its result.
    """

    def __init__(self, clock: Clock, channel: Channel, guard: Guard) -> None:
        self._clock = clock
        self._channel = channel
        self._guard = guard
        self._syncs = itertools.count(1)
        self.is_disk_failing = False
        self.blocked_s = 0.0
        """How long the main thread has slept since its event loop last ran."""
        self.on_blocked: Callable[[], object] = lambda: None
        """Called by a sleep that takes this beyond MAX_BLOCKED_S."""
        # The job whose code is running.
        self._job: Job | None = None

    @property
    def is_in_thread(self) -> bool:
        return self._job is not None

    def install(self) -> None:
        time.sleep = self._sleep
        os.fsync = self._sync_file
        if hasattr(os, "fdatasync"):
            os.fdatasync = self._sync_file
        threading.Lock = type("Lock", (_Lock,), {"_guard": self._guard})  # type: ignore[assignment]

    def run(self, job: Job, code: Callable[[], Any]) -> Any:
        """Runs a thread's code, and notes in the job how long it would have been blocked."""
        self._job, loop = job, asyncio.get_running_loop()
        asyncio._set_running_loop(None)
        try:
            return code()
        finally:
            self._job = None
            asyncio._set_running_loop(loop)

    def sync(self, files: list[tuple[str, int]]) -> int:
        """Has these files written to the disk. Returns the number that the result will have."""
        number = next(self._syncs)
        self._channel.do("sync", number, files)
        return number

    def _sleep(self, seconds: Any) -> None:
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        if self._job is not None:
            # It's probably waiting for something to change, but nothing can until its code has ended.
            if self._job.blocked_s > HANDOVER_S:
                self._guard.notice("a thread that keeps running")
            self._job.blocked_s += seconds
            return
        is_ahead = self.blocked_s > RUNS_AHEAD_AFTER_S
        self.blocked_s += seconds
        if self.blocked_s > MAX_BLOCKED_S:
            self.on_blocked()
        if is_ahead:
            self._clock.now += seconds
        else:
            self._channel.block(until=self._clock.now + seconds)

    def _sync_file(self, fd: Any) -> None:
        if self.is_disk_failing:
            raise OSError(errno.EIO, os.strerror(errno.EIO))
        status = os.fstat(fd if isinstance(fd, int) else fd.fileno())
        synced = str(status.st_ino), status.st_size
        if self._job is not None:
            self._job.synced.append(synced)
        else:
            self._channel.block(awaited=["synced", self.sync([synced])])
