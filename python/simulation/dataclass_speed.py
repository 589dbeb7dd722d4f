"""Makes dataclasses faster, where the simulation would otherwise spend much of its time."""

import dataclasses
import functools


def speed_up_definitions() -> None:
    """If a module is loaded many times, much of that time would go to compiling the methods of its dataclasses."""
    compiled = functools.cache(lambda text: compile(text, "<string>", "exec"))
    vars(dataclasses)["exec"] = lambda text, *namespaces: exec(compiled(text), *namespaces)
