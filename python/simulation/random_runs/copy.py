"""Deep copies, as a network or a disk would make.

A node is free to change what it has sent, received, saved, or loaded.
"""

from typing import Any

_IMMUTABLE = frozenset({int, float, bool, str, type(None)})


def copy_of(value: Any) -> Any:
    """As in JSON, a tuple becomes a list. It skips the encoding, because every message is copied twice."""
    kind = type(value)
    if fields := getattr(kind, "__dataclass_fields__", None):
        copy = object.__new__(kind)
        assign = object.__setattr__ if kind.__dataclass_params__.frozen else setattr
        for name in fields:
            part = getattr(value, name)
            assign(copy, name, part if type(part) in _IMMUTABLE else copy_of(part))
        return copy
    if isinstance(value, dict):
        return {name: part if type(part) in _IMMUTABLE else copy_of(part) for name, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [copy_of(part) for part in value]
    return value
