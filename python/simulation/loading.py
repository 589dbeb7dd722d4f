"""Loads the learner's code as a live node would, but only once for all nodes, if they can't tell the difference.

They can if a module uses the clock, the environment, the event loop, or randomness while it's being loaded, or if
it prints something or fails. Then each node loads the code itself.
"""

import contextlib
import importlib
import logging
import os
import pkgutil
import random
import sys
from collections.abc import Sequence
from typing import Any

from simulation.clock import Clock
from simulation.entropy import Entropy

# Parts of popular packages that would add about a second to every start of a node.
SLOW_TO_LOAD = (
    "anyio._backends._asyncio",
    "fastapi",
    "httpcore",
    "httpx",
    "uvicorn.lifespan.on",
    "uvicorn.protocols.http.auto",
    "uvicorn.protocols.websockets.auto",
)


def load_packages() -> None:
    """Loads the course's packages, which takes up most of the startup time. If one is missing, the nodes say so."""
    # Loading certificates would take a quarter of aiohttp's time, and TLS isn't simulated.
    os.environ["SSL_CERT_FILE"] = os.devnull
    with contextlib.suppress(ImportError):
        importlib.import_module("aiohttp.web")
        # A live node loads this for its first thread.
        importlib.import_module("concurrent.futures.thread")
        in_every_node = set(sys.modules)
        importlib.import_module("websockets.asyncio.server")
        importlib.import_module("websockets.asyncio.client")
        # Otherwise, `import importlib` would be enough to use `importlib.metadata`, but only here.
        for name in set(sys.modules) - in_every_node:
            parent, _, child = name.rpartition(".")
            if parent in in_every_node:
                vars(sys.modules[parent]).pop(child, None)
                del sys.modules[name]
    del os.environ["SSL_CERT_FILE"]
    for module in SLOW_TO_LOAD:
        # Most learners haven't installed it. If it's broken, a node that imports it gets the same error.
        with contextlib.suppress(Exception):
            importlib.import_module(module)


def find_shadowing(folder: str) -> str | None:
    """A file of the learner's, like `queue.py`, that a live node would load in place of a module that's loaded here."""
    for _, name, is_package in pkgutil.iter_modules([folder]):
        spec = getattr(sys.modules.get(name), "__spec__", None)
        if spec and spec.origin not in ("built-in", "frozen"):
            return f"{name}/__init__.py" if is_package else f"{name}.py"
    return None


def load_in_advance(modules: Sequence[str], clock: Clock, entropy: Entropy) -> bool:
    """Loads these modules. Returns whether that's the same for all nodes. If not, this process is of no use."""
    environment = _Environment(os.environ._data)  # type: ignore[attr-defined]
    os.environ._data = environment  # type: ignore[attr-defined]
    # Each node has its own, so a module that reads them has to fail.
    del sys.argv
    before = _what_differs(clock, entropy)
    try:
        for module in modules:
            importlib.import_module(module)
    except BaseException:
        return False
    sys.argv = ["main.py"]
    is_same = not environment.was_used and _what_differs(clock, entropy) == before
    os.environ._data = dict(environment)  # type: ignore[attr-defined]
    return is_same


def forget_modules(folder: str) -> None:
    """Makes the next import load the learner's modules again."""
    # They'll add their handlers again, and each line would be logged twice.
    for logger in (logging.root, *logging.root.manager.loggerDict.values()):
        if isinstance(logger, logging.Logger):
            logger.handlers = [each for each in logger.handlers if isinstance(each, logging.NullHandler)]
    for name, loaded in list(sys.modules.items()):
        if (getattr(loaded, "__file__", None) or "").startswith(folder + os.sep):
            del sys.modules[name]


class _Environment(dict[Any, Any]):
    was_used = False

    def __getitem__(self, name: Any) -> Any:
        self.was_used = True
        return super().__getitem__(name)

    def __setitem__(self, name: Any, value: Any) -> None:
        self.was_used = True
        super().__setitem__(name, value)

    def __iter__(self) -> Any:
        self.was_used = True
        return super().__iter__()


def _what_differs(clock: Clock, entropy: Entropy) -> object:
    """What changes when a module reads the clock or a random number."""
    return clock.now, entropy.state, random.getstate()
