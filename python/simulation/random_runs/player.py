"""Plays the runs that src/verify/random-runs/python-host.ts asks for."""

import importlib
import sys
from types import FrameType
from typing import Any

from simulation.random_runs.cluster import RandomCluster
from simulation.random_runs.host import Host


class Player:
    """Plays random runs of the learner's code, one after another."""

    def __init__(self, host: Host, adapter: str) -> None:
        self._host = host
        self._cluster: RandomCluster | None = None
        # The adapter imports the learner's plumbing, which all nodes share, and which may have changed.
        self._adapter = f"simulation.random_runs.{adapter}"
        sys.modules.pop(self._adapter, None)

    def play(self, topic: str, seed: str, size: int | None = None, untilMs: float | None = None) -> Any:
        """Returns the violation as JSON, or None if no rule breaks."""
        self._host.begin(seed)
        try:
            adapter = importlib.import_module(self._adapter).ADAPTER
        except Exception as error:
            unplayed = {"rule": "no-exception", "node": "node1", "size": 0, "at": 0, "events": []}
            return {**unplayed, "seen": repr(error), "places": self._host.places_of(error)}
        self._cluster = RandomCluster(self._host, adapter, topic, size, untilMs)
        return self._cluster.play()

    def interrupt(self, frame: FrameType) -> Any:
        """Like the end of `play`, if this frame never stops running."""
        if self._cluster is None:
            return None
        running = self._host.running
        self._cluster.on_endless(running.name if running else "", self._host.places(frame))
        return self._cluster.violation
