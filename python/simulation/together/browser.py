"""Sets up the driver in Pyodide. src/web/judge/pyodide.ts calls this."""

import asyncio
import itertools
import json
import re
import sys
import warnings
from collections.abc import Callable
from typing import Any

from simulation.together.driver import Driver
from simulation.together.supervisor import Supervisor

# Parsing much deeper JSON would overflow the browser's stack, which Pyodide doesn't survive.
MAX_JSON_DEPTH = 500

_NOT_BRACKETS = re.compile(r'"(?:[^"\\]++|\\.)*+"?|[^\[\]{}"]+')


def start(
    clock: Callable[[], float], memory: Callable[[], int], on_extension: Callable[[], object]
) -> Callable[[str], str]:
    """Returns the function that handles requests. The arguments are the supervisor's."""
    # Pyodide has set up asyncio for the browser's event loop.
    asyncio.run = asyncio.runners.run
    asyncio._set_running_loop(None)
    with warnings.catch_warnings(action="ignore"):
        asyncio.set_event_loop_policy(None)
    _limit_json_depth()
    driver = Driver(Supervisor(clock, memory, on_extension))

    class MissingModules:
        def find_spec(self, name: str, *_: object) -> None:
            importer: Any = sys._getframe(1)
            while importer.f_code.co_filename.startswith("<frozen"):
                importer = importer.f_back
            if name in sys.stdlib_module_names and driver.node._is_learners(importer.f_code.co_filename):
                driver.node.leave(f"the module {name}")

    sys.meta_path.append(MissingModules())
    return driver.handle


def _limit_json_depth() -> None:
    real = json.JSONDecoder.raw_decode

    def raw_decode(self: json.JSONDecoder, s: str, idx: int = 0) -> Any:
        if s.count("[", idx) + s.count("{", idx) > MAX_JSON_DEPTH:
            steps = (1 if bracket in "[{" else -1 for bracket in _NOT_BRACKETS.sub("", s[idx:]))
            if any(depth > MAX_JSON_DEPTH for depth in itertools.accumulate(steps)):
                raise RecursionError("maximum recursion depth exceeded while decoding JSON")
        return real(self, s, idx)

    json.JSONDecoder.raw_decode = raw_decode  # type: ignore[method-assign]
