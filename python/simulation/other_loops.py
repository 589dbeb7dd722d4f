"""Servers such as uvicorn choose their own kind of event loop. In the simulation, every kind is the virtual one."""

import asyncio
import importlib.util
import sys
from collections.abc import Callable
from types import ModuleType


def replace_other_loops(create_loop: Callable[[], asyncio.AbstractEventLoop], policy: type) -> None:
    class AnyEventLoop:
        def __new__(cls) -> asyncio.AbstractEventLoop:  # type: ignore[misc]
            return create_loop()

    vars(asyncio).update(SelectorEventLoop=AnyEventLoop)
    # The real uvloop is written in C, and would open real ports without anyone noticing.
    if spec := importlib.util.find_spec("uvloop"):
        uvloop = sys.modules["uvloop"] = ModuleType("uvloop")
        vars(uvloop).update(
            __spec__=spec,
            Loop=AnyEventLoop,
            EventLoopPolicy=policy,
            new_event_loop=create_loop,
            run=asyncio.run,
            install=lambda: None,
        )
