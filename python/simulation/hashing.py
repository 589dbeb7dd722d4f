"""Gives each node its own `hash` for strings, as a real process has.

All nodes are copies of one process, so Python's own hashes are the same in each. Sets and dicts keep using those.
"""

import builtins
import sys
from collections.abc import Callable

from simulation.entropy import Entropy

_hash = hash


class Hashing:
    def __init__(self, entropy: Entropy, is_learners: Callable[[str], bool]) -> None:
        self._entropy = entropy
        self._is_learners = is_learners
        self._salt: int | None = None

    def install(self) -> None:
        builtins.hash = self._salted

    def _salted(self, value: object, /) -> int:
        caller = sys._getframe(1).f_code
        # An object that was put into a set before this node began has to keep its hash.
        if (
            caller.co_name == "__hash__"
            or not self._is_learners(caller.co_filename)
            or not _has_string(value)
        ):
            return _hash(value)
        # It's chosen only now, so that `load_in_advance` notices a module that needs it.
        self._salt = self._salt or self._entropy.source.getrandbits(62)
        return _hash(value) ^ self._salt


def _has_string(value: object) -> bool:
    if isinstance(value, tuple | frozenset):
        return any(map(_has_string, value))
    return isinstance(value, str | bytes) and len(value) > 0
