import itertools
import sys
import unittest
from pathlib import Path
from types import SimpleNamespace
from typing import Any

sys.path.insert(0, str(Path(__file__).parent.parent))

from simulation.together.supervisor import MAX_SLOWNESS, Supervisor
from simulation.watchdog import MAX_CPU_S

# How long everything takes on the slow device, in s.
STEP_S = 1.0


class SupervisorTest(unittest.TestCase):
    def test_a_slow_device_is_never_silent_for_longer_than_a_fast_one(self) -> None:
        clock = itertools.count(step=STEP_S)
        said: list[str] = []
        supervisor = Supervisor(lambda: next(clock), on_extension=lambda: said.append("more time"))
        channel: Any = SimpleNamespace(turns=1)
        silent_looks = 0
        while "stuck" not in said:
            before = len(said)
            supervisor.look(channel, lambda _: said.append("stuck"), None, "a line")
            silent_looks += len(said) == before
        self.assertEqual(silent_looks, MAX_CPU_S + 1)
        self.assertEqual(said.count("more time"), MAX_CPU_S * (MAX_SLOWNESS - 1))
