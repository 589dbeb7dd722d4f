"""Ends a node that never finishes its turn. The simulation is paused until then."""

import _thread
import faulthandler
import signal
import sys
import time
from collections.abc import Callable
from types import FrameType

from simulation.channel import Channel

if sys.platform != "win32":
    import resource

# The real clocks, saved before the virtual clock replaces them.
_cpu_time = time.process_time
_real_time = time.monotonic
_sleep = time.sleep

# Time between two checks of the node, in s.
EVERY_S = 0.5
# How much CPU time a turn can take, in s.
MAX_CPU_S = 3
# While a library computes, Python can't run this watchdog. In that case, the system ends the
# process after this much CPU time, in s.
LAST_CPU_S = 6
# Windows can't do that, so the process ends after this much real time, in s.
LAST_REAL_S = 30
# How long a turn can take without computing before it counts as blocked, in s.
MAX_IDLE_S = 20
IDLE_CPU_S = 0.1

OnStuck = Callable[[FrameType | None], object]


class Watchdog:
    """Checks on the running node now and then, without slowing it down."""

    def __init__(self, channel: Channel, on_endless: OnStuck, on_blocked: OnStuck) -> None:
        """
        Args:
            on_endless: Called with the frame that never stops computing.
            on_blocked: Called with the frame that's waiting for something outside the simulation.
        """
        self._channel = channel
        self._on_endless = on_endless
        self._on_blocked = on_blocked
        # The current turn, and the CPU time and real time when the watchdog first saw it.
        self._turn = -1
        self._cpu_s = 0.0
        self._real_s = 0.0
        # The CPU time at which the current work must be done, and what to call if it isn't.
        self._limit: tuple[float, OnStuck] | None = None

    def start(self) -> None:
        if sys.platform == "win32":
            signal.signal(signal.SIGBREAK, self._look)
            _thread.start_new_thread(_keep_interrupting, (signal.SIGBREAK,))
        else:
            signal.signal(signal.SIGALRM, self._look)
            signal.setitimer(signal.ITIMER_REAL, EVERY_S, EVERY_S)

    def limit(self, cpu_s: float, on_exceeded: OnStuck) -> None:
        """Limits the CPU time of all turns from now on, in s."""
        self._limit = _cpu_time() + cpu_s, on_exceeded
        if sys.platform == "win32":
            faulthandler.dump_traceback_later(LAST_REAL_S, exit=True, file=2)

    def lift_limit(self) -> None:
        self._limit = None
        faulthandler.cancel_dump_traceback_later()

    def _look(self, _: int, frame: FrameType | None) -> None:
        cpu_s, real_s = _cpu_time(), _real_time()
        if sys.platform != "win32":
            _, hard = resource.getrlimit(resource.RLIMIT_CPU)
            resource.setrlimit(resource.RLIMIT_CPU, (int(cpu_s) + LAST_CPU_S, hard))
        if self._channel.is_listening or self._channel.turns != self._turn:
            self._turn, self._cpu_s, self._real_s = self._channel.turns, cpu_s, real_s
        elif cpu_s - self._cpu_s > MAX_CPU_S:
            self._on_endless(frame)
        elif real_s - self._real_s > MAX_IDLE_S and cpu_s - self._cpu_s < IDLE_CPU_S:
            self._on_blocked(frame)
        if self._limit and cpu_s > self._limit[0]:
            self._limit[1](frame)


def _keep_interrupting(number: signal.Signals) -> None:
    """Stands in for the timer that Windows doesn't have."""
    while True:
        _sleep(EVERY_S)
        _thread.interrupt_main(number)
