"""Loads the learner's code once for all nodes, unless each node has to load it separately.

That's the case if a module uses the clock, the environment, or randomness while it's being loaded.
Otherwise, all nodes would get the same value at every start.
"""

import importlib
import os
import random
import signal
import sys
from collections.abc import Sequence
from typing import Any, NoReturn

from simulation.clock import Clock
from simulation.entropy import Entropy

# The course's packages.
PACKAGES = ("aiohttp.web", "websockets.asyncio.server", "websockets.asyncio.client")
# Modules that need more CPU time than this to load (in s) aren't loaded in advance. Each node loads
# them itself, under a watchdog.
MAX_CPU_S = 2


def load_in_advance(folder: str, modules: Sequence[str], clock: Clock, entropy: Entropy) -> None:
    """Loads these modules from the learner's folder. If that fails, the nodes will say why."""
    environment = _Environment(os.environ._data)  # type: ignore[attr-defined]
    os.environ._data = environment  # type: ignore[attr-defined]
    args, sys.argv = sys.argv, []
    before = _what_differs(clock, entropy)
    for module in modules:
        _load_module(module)
    if environment.was_read or _what_differs(clock, entropy) != before:
        forget_modules(folder)
    sys.argv = args
    os.environ._data = dict(environment)  # type: ignore[attr-defined]


def forget_modules(folder: str) -> None:
    """Makes the next import load the learner's modules again."""
    for name, loaded in list(sys.modules.items()):
        if (getattr(loaded, "__file__", None) or "").startswith(folder + os.sep):
            del sys.modules[name]


class _Environment(dict[Any, Any]):
    was_read = False

    def __getitem__(self, name: Any) -> Any:
        self.was_read = True
        return super().__getitem__(name)

    def __iter__(self) -> Any:
        self.was_read = True
        return super().__iter__()


def _what_differs(clock: Clock, entropy: Entropy) -> object:
    """What changes when a module reads the clock or a random number."""
    return clock.now, entropy.state, random.getstate()


def _load_module(name: str) -> None:
    """Loads a module, unless that fails or takes too long."""
    signal.signal(signal.SIGPROF, _give_up)
    signal.setitimer(signal.ITIMER_PROF, MAX_CPU_S)
    try:
        importlib.import_module(name)
    except BaseException:
        pass
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)


def _give_up(*_: object) -> NoReturn:
    raise TimeoutError
