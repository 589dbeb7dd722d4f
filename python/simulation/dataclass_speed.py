"""Makes dataclasses faster, where the simulation would otherwise spend much of its time."""

import dataclasses
import functools
import sys
from collections.abc import Callable
from typing import Any

# Values that can't change, so there's no need to copy them.
_UNCHANGING = frozenset({type(None), bool, int, float, str, bytes})


def speed_up_definitions() -> None:
    """If a module is loaded many times, much of that time would go to compiling the methods of its dataclasses."""
    compiled = functools.cache(lambda text: compile(text, "<string>", "exec"))
    vars(dataclasses)["exec"] = lambda text, *namespaces: exec(compiled(text), *namespaces)


def speed_up_asdict() -> None:
    """Makes `asdict` as fast as it is from Python 3.12 on. Nodes call it for every message."""
    if sys.version_info >= (3, 12):
        return
    convert: Callable[[Any, Any], Any] = dataclasses._asdict_inner  # type: ignore[attr-defined]

    def convert_unless_unchanging(value: Any, dict_factory: Any) -> Any:
        return value if type(value) in _UNCHANGING else convert(value, dict_factory)

    # `convert` calls this for each value inside another one.
    dataclasses._asdict_inner = convert_unless_unchanging  # type: ignore[attr-defined]
