"""Stops code that never returns. Unlike the watchdog, it needs no timer, CPU limit, or process of its own."""

from time import process_time
from types import FrameType

from simulation.channel import Channel
from simulation.memory import MAX_MB, used_mb
from simulation.watchdog import MAX_CPU_S, OnRunaway, OnStuck

# A slow laptop's Python counts this far in LAPTOP_S. A slower machine gets up to MAX_SLOWNESS times as much time.
COUNT, LAPTOP_S, MAX_SLOWNESS = 500_000, 0.03, 20
# A line that was stuck before gets only this share of the time. Otherwise, every node would take as long again.
SHARE_OF_SUSPECTS = 0.15


class Supervisor:
    """Something has to call `look` every EVERY_S, or more often, with the frame that's running."""

    def __init__(self) -> None:
        self._last_s = self._turn_s = self._first_mb = 0.0
        self.suspects: set[object] = set()
        """The places where this program has been stuck."""
        self.begin()

    def begin(self) -> None:
        """Starts over for a new request."""
        self._turn = -1
        self._total_s = 0.0
        self._slowness = 0.0
        self._limit: tuple[float, OnStuck] | None = None

    def limit(self, cpu_s: float, on_exceeded: OnStuck) -> None:
        """Limits the time of all turns in this request, in s."""
        self._limit = cpu_s, on_exceeded

    def lift_limit(self) -> None:
        self._limit = None

    def look(self, channel: Channel, on_runaway: OnRunaway, frame: FrameType | None, place: object) -> None:
        """`place` is the line of the learner's code that led to the frame."""
        is_first = self._turn < 0
        passed_s = 0 if is_first else process_time() - self._last_s
        self._total_s += passed_s
        self._turn_s = self._turn_s + passed_s if channel.turns == self._turn else 0
        self._turn = channel.turns
        limit_s = MAX_CPU_S * (SHARE_OF_SUSPECTS if place in self.suspects else 1)
        if self._exceeds(self._turn_s, limit_s):
            self.suspects.add(place)
            on_runaway("loop", frame)
        if is_first:
            self._first_mb = used_mb()
        elif used_mb() - self._first_mb > MAX_MB:
            on_runaway("memory", frame)
        if self._limit and self._exceeds(self._total_s, self._limit[0]):
            self._limit[1](frame)
        self._last_s = process_time()

    def _exceeds(self, used_s: float, limit_s: float) -> bool:
        if used_s > limit_s * max(1, self._slowness):
            # The machine might have become busier since the last measurement.
            began = process_time()
            sum(1 for _ in range(COUNT))
            self._slowness = min((process_time() - began) / LAPTOP_S, MAX_SLOWNESS)
        return used_s > limit_s * max(1, self._slowness)
