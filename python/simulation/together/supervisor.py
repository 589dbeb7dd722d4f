"""Stops code that never returns. Unlike the watchdog, it needs no timer, CPU limit, or process of its own."""

from collections.abc import Callable
from time import process_time
from types import FrameType

from simulation.channel import Channel
from simulation.watchdog import EVERY_S, MAX_CPU_S, OnStuck

# How much more memory a single turn can use, in bytes.
MAX_BYTES = 200 * 2**20
# A slow laptop's Python counts this far in LAPTOP_S. A slower machine gets up to MAX_SLOWNESS times as much time.
COUNT, LAPTOP_S, MAX_SLOWNESS = 500_000, 0.03, 20
# A line that was stuck before gets only this share of the time. Otherwise, every node would take as long again.
SHARE_OF_SUSPECTS = 0.15


class Supervisor:
    """Something has to call `look` every EVERY_S, or more often, with the frame that's running."""

    def __init__(
        self,
        clock: Callable[[], float] = process_time,
        memory: Callable[[], int] = int,
        on_extension: Callable[[], object] = lambda: None,
    ) -> None:
        """
        Args:
            clock: Reads the CPU time, in s. A browser has only real time.
            memory: Measures how many bytes are in use, if that's possible.
            on_extension: Called again and again while a slow machine gets more time, so that dsc doesn't give up
                on this thread before the line that's stuck can be named.
        """
        self._clock, self._memory, self._on_extension = clock, memory, on_extension
        self._last_s = self._turn_s = 0.0
        self.suspects: set[object] = set()
        """The places where this program has been stuck."""
        self.begin()

    def begin(self) -> None:
        """Starts over for a new request."""
        self._turn = -1
        self._total_s = 0.0
        self._first_bytes = 0
        self._slowness = 0.0
        self._limit: tuple[float, OnStuck] | None = None

    def limit(self, cpu_s: float, on_exceeded: OnStuck) -> None:
        """Limits the time of all turns in this request, in s."""
        self._limit = cpu_s, on_exceeded

    def lift_limit(self) -> None:
        self._limit = None

    def look(self, channel: Channel, on_endless: OnStuck, frame: FrameType | None, place: object) -> None:
        """`place` is the line of the learner's code that led to the frame."""
        is_first = self._turn < 0
        # If much more has passed, the tab was frozen or the computer was asleep.
        passed_s = 0 if is_first else min(self._clock() - self._last_s, 4 * EVERY_S)
        self._total_s += passed_s
        self._turn_s = self._turn_s + passed_s if channel.turns == self._turn else 0
        self._turn = channel.turns
        # Measuring is slow, and nearly all turns are over before the second look.
        used = self._memory() if self._turn_s else 0
        self._first_bytes = self._first_bytes or used
        limit_s = MAX_CPU_S * (SHARE_OF_SUSPECTS if place in self.suspects else 1)
        if self._exceeds(self._turn_s, limit_s) or used - self._first_bytes > MAX_BYTES:
            self.suspects.add(place)
            on_endless(frame)
        if self._limit and self._exceeds(self._total_s, self._limit[0]):
            self._limit[1](frame)
        self._last_s = self._clock()

    def _exceeds(self, used_s: float, limit_s: float) -> bool:
        if used_s > limit_s * max(1, self._slowness):
            # The machine might have become busier since the last measurement.
            began = self._clock()
            sum(1 for _ in range(COUNT))
            self._slowness = min((self._clock() - began) / LAPTOP_S, MAX_SLOWNESS)
        extended_s = limit_s * max(1, self._slowness)
        if limit_s < used_s <= extended_s:
            self._on_extension()
        return used_s > extended_s
