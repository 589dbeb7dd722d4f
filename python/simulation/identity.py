"""Makes sets of objects keep the same order in every run.

An object's hash is its address by default, so the order of a set would be different each time.
"""

import asyncio
import builtins
import contextlib
import dataclasses
import itertools
import weakref
from typing import Any

_numbers = itertools.count()
_known: dict[int, tuple[weakref.ref[object], int]] = {}

address_of = object.__hash__
"""Like `id`, but much faster here, because Python reports every call of `id` to the audit hook."""


def number_objects() -> None:
    """From now on, an object's hash is a consecutive number, unless its class defines a hash."""
    build_class = builtins.__build_class__
    process_dataclass = dataclasses._process_class  # type: ignore[attr-defined]

    def build(*args: Any, **options: Any) -> Any:
        return _numbered(build_class(*args, **options))

    def process(made: Any, *args: Any, **options: Any) -> Any:
        # If a class already has a hash, `dataclass` doesn't create one from its fields.
        if made.__dict__.get("__hash__") is _number:
            del made.__hash__
        return _numbered(process_dataclass(made, *args, **options))

    builtins.__build_class__ = build
    dataclasses._process_class = process  # type: ignore[attr-defined]


def _numbered(made: Any) -> Any:
    if not hasattr(made, "__mro__") or getattr(made, "_is_protocol", False):
        return made
    if made.__hash__ is _number:
        # A numbered mixin must not hide the hash of a later base class.
        if (inherited := _inherited_hash(made)) is not _number:
            made.__hash__ = inherited
    elif made.__hash__ is object.__hash__ and not issubclass(made, type):
        with contextlib.suppress(TypeError):  # Some classes refuse any change.
            made.__hash__ = _number
    return made


def _inherited_hash(kind: type) -> Any:
    hashes = (vars(base).get("__hash__", _number) for base in kind.__mro__[:-1])
    return next((each for each in hashes if each is not _number), _number)


def _number(self: object) -> int:
    key = address_of(self)
    known = _known.get(key)
    if known is None:
        # A decorator can copy this function into a class with other bases, as happens to `HTTPStatus`.
        if (inherited := _inherited_hash(type(self))) is not _number:
            return int(inherited(self))
        try:
            reference = weakref.ref(self, lambda _: _known.pop(key))
        except TypeError:  # Its class has slots.
            return key
        known = _known[key] = reference, next(_numbers)
    return known[1]


class Future(asyncio.Future[Any]):
    """Numbered like any other object, but faster."""

    _number: int | None = None

    def __hash__(self) -> int:
        if self._number is None:
            self._number = next(_numbers)
        return self._number


class Task(asyncio.Task[Any]):
    """Like `Future`, but for tasks."""

    _number: int | None = None

    def __hash__(self) -> int:
        if self._number is None:
            self._number = next(_numbers)
        return self._number
