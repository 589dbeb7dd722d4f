"""Ends a node that never finishes its turn. The simulation is paused until then."""

import os
import signal
import sys
import time
import traceback
from collections.abc import Callable
from types import FrameType
from typing import IO, Protocol

from simulation.channel import Channel

if sys.platform != "win32":
    import resource

# The real functions, saved before the simulation replaces them.
_cpu_time = time.process_time
_write, _end_process = os.write, os._exit

# Time between two checks of the node, in s.
EVERY_S = 0.25
# How much CPU time a turn can take, in s.
MAX_CPU_S = 3
# While a library computes, Python can't run this watchdog. In that case, the system ends the
# process after this much CPU time, in s.
LAST_CPU_S = 6
# A turn is blocked if this many checks in a row find that it hasn't computed. Counting checks is safer than
# measuring time: a process that's suspended, or waiting for a busy CPU, doesn't get to make any.
MAX_IDLE_CHECKS = 40
# Less CPU time than this between two checks, in s, is the watchdog's own.
IDLE_CPU_S = 0.002

OnStuck = Callable[[FrameType | None], object]


class Limits(Protocol):
    """Limits the CPU time of several turns together, in s."""

    def limit(self, cpu_s: float, on_exceeded: OnStuck) -> None: ...

    def lift_limit(self) -> None: ...


class Watchdog:
    """Checks on the running node now and then, without slowing it down."""

    def __init__(self, channel: Channel, outbox: IO[bytes], on_endless: OnStuck, on_blocked: OnStuck) -> None:
        """
        Args:
            outbox: The pipe to dsc. It gets spaces during a long turn, because dsc can't stop while it's reading.
            on_endless: Called with the frame that never stops computing.
            on_blocked: Called with the frame that's waiting for something outside the simulation.
        """
        self._channel = channel
        self._outbox = outbox.fileno()
        self._on_endless = on_endless
        self._on_blocked = on_blocked
        # The current turn, and the CPU time when the watchdog first and last saw it.
        self._turn = -1
        self._first_cpu_s = self._last_cpu_s = 0.0
        self._idle_checks = 0
        # The calls that were running at the last check, once a turn has taken suspiciously long.
        self._calls: list[FrameType] = []
        # The CPU time at which the current work must be done, and what to call if it isn't.
        self._limit: tuple[float, OnStuck] | None = None

    def start(self) -> None:
        signal.signal(signal.SIGALRM, self._look)
        signal.setitimer(signal.ITIMER_REAL, EVERY_S, EVERY_S)

    def stop(self) -> None:
        """Leaves nothing behind that a forked process would inherit."""
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        _, hard = resource.getrlimit(resource.RLIMIT_CPU)
        resource.setrlimit(resource.RLIMIT_CPU, (hard, hard))

    def limit(self, cpu_s: float, on_exceeded: OnStuck) -> None:
        """Limits the CPU time of all turns from now on, in s."""
        self._limit = _cpu_time() + cpu_s, on_exceeded

    def lift_limit(self) -> None:
        self._limit = None

    def _look(self, _: int, frame: FrameType | None) -> None:
        cpu_s = _cpu_time()
        _, hard = resource.getrlimit(resource.RLIMIT_CPU)
        resource.setrlimit(resource.RLIMIT_CPU, (int(cpu_s) + LAST_CPU_S, hard))
        if not self._channel.is_listening:
            try:
                _write(self._outbox, b" ")
            except OSError:
                _end_process(0)
        if self._channel.is_listening or self._channel.turns != self._turn:
            self._turn, self._first_cpu_s, self._idle_checks = self._channel.turns, cpu_s, 0
            self._calls = []
        else:
            self._idle_checks = self._idle_checks + 1 if cpu_s - self._last_cpu_s < IDLE_CPU_S else 0
            calls = [call for call, _ in traceback.walk_stack(frame)]
            if cpu_s - self._first_cpu_s > MAX_CPU_S:
                # The innermost call can be a helper that the loop uses.
                self._on_endless(next((call for call in calls if call in self._calls), frame))
            elif self._idle_checks >= MAX_IDLE_CHECKS:
                self._on_blocked(frame)
            elif cpu_s - self._first_cpu_s > MAX_CPU_S / 2:
                self._calls = calls
        self._last_cpu_s = cpu_s
        if self._limit and cpu_s > self._limit[0]:
            self._limit[1](frame)
