"""Translates between the data of a test case and the values that a learner's functions work with.

Type hints say what a dict has to become. Names are camelCase in a test case and snake_case in Python.
"""

import dataclasses
import enum
import errno
import functools
import importlib
import inspect
import keyword
import math
import os
import re
import sys
import types
import typing
from collections.abc import Callable, Mapping
from collections.abc import Set as AbstractSet
from typing import Any

from simulation.identity import address_of

if sys.version_info >= (3, 14):
    import annotationlib

    # Python evaluates type hints only when someone asks for them (PEP 649), so correct code can have some that fail.
    _AS_TEXT = {"annotation_format": annotationlib.Format.STRING}
    _written_hints = functools.partial(annotationlib.get_annotations, format=annotationlib.Format.STRING)
else:
    _AS_TEXT: dict[str, Any] = {}
    _written_hints = inspect.get_annotations

_PLAIN = {types.NoneType, bool, int, str}


class NotCallable(Exception):
    """The function isn't where the course put it, or has no type hints for its arguments."""


@functools.cache
def in_python(name: str) -> str:
    snake = re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", name)
    return f"{snake}_" if keyword.iskeyword(snake) else snake


@functools.cache
def in_test_case(name: str) -> str:
    first, *more = name.strip("_").split("_")
    return first + "".join(part.capitalize() for part in more)


def find(owner: Any, name: str) -> Any:
    """An attribute of an object or, if `owner` is a string, of a module: `messaging/retry`."""
    try:
        if isinstance(owner, str):
            owner = _module(owner)
        return getattr(owner, name)
    except (ImportError, AttributeError) as error:
        raise NotCallable(str(error)) from error


def forget_types() -> None:
    """Lets go of the learner's functions and classes, so that their modules can be freed."""
    for cached in (_parameters, _fields, _without_none):
        cached.cache_clear()


def _module(file: str) -> types.ModuleType:
    name = file.replace("-", "_").replace("/", ".")
    return sys.modules.get(name) or importlib.import_module(name)


def includes(value: Any, wanted: Any) -> bool:
    """Whether a value includes everything that the other one has."""
    if isinstance(wanted, dict):
        return isinstance(value, dict) and all(map(includes, map(value.get, wanted), wanted.values()))
    if isinstance(wanted, list):
        return isinstance(value, list) and all(map(includes, value, wanted))
    return bool(value == wanted)


class Values:
    """The values of one test case."""

    def __init__(
        self, fake: Callable[[str, int, list[Any]], Callable[..., Any]], read: list[str] | None
    ) -> None:
        """
        Args:
            read: Gets the names of the fields that the code reads in dataclasses, unless it's None.
        """
        self._fake = fake
        self._read = read
        self.given: dict[str, Any] = {}
        self._names: dict[int, str] = {}

    def give(self, name: str, value: Any) -> None:
        """Names an object of the test case, so that calls can refer to it."""
        self.given[name] = value
        self._names.setdefault(address_of(value), name)

    def make_args(self, function: Any, args: list[Any]) -> list[Any]:
        # Use the function itself, because the cache wouldn't recognize a bound method.
        hints, required = _parameters(getattr(function, "__func__", function))
        if inspect.ismethod(function):
            hints, required = hints[1:], required - 1
        if not required <= len(args) <= len(hints):
            raise NotCallable(f"{function} takes other arguments")
        return [self.make(arg, hint) for arg, hint in zip(args, hints, strict=False)]

    def make(self, value: Any, hint: Any = Any) -> Any:
        if isinstance(value, dict):
            if "$" in value:
                return getattr(self, f"_make_{value['$']}")(value)
            if hint is inspect.Parameter.empty:
                raise NotCallable("its type hints are missing")
            return self._make_dict(value, hint)
        if value is None or hint is Any or hint is type(value):
            return value
        hint = _without_none(hint)
        if isinstance(value, list):
            kind = typing.get_origin(hint)
            items = typing.get_args(hint) or (Any,)
            made = [self.make(item, items[0]) for item in value]
            return set(made) if isinstance(kind, type) and issubclass(kind, AbstractSet) else made
        return hint(value) if isinstance(hint, type) and issubclass(hint, enum.Enum) else value

    def plain(self, value: Any, around: tuple[int, ...] = ()) -> Any:
        """Converts a value to JSON. Objects that the test case names are replaced by their names.

        `around` has the addresses of the objects that contain this value.
        """
        kind: Any = type(value)
        if kind in _PLAIN:
            return value
        if kind is float:
            return value if math.isfinite(value) else str(value)
        address = address_of(value)
        if name := self._names.get(address):
            return name
        if address in around:
            return "a circular reference"
        path = (*around, address)
        if (fields := _fields(kind)) is not None:
            return {outside: self.plain(getattr(value, name), path) for name, outside, _, _ in fields}
        if isinstance(value, (list, tuple)):
            return [self.plain(item, path) for item in value]
        if isinstance(value, dict):
            return {str(key): self.plain(item, path) for key, item in value.items()}
        if isinstance(value, AbstractSet):
            return sorted((self.plain(item, path) for item in value), key=str)
        if inspect.isawaitable(value):
            return "a coroutine that was never awaited"
        return value.value if isinstance(value, enum.Enum) else None

    def _make_new(self, value: dict[str, Any]) -> Any:
        kind = find(*value["class"].split("#"))
        made = kind(*self.make_args(kind, value["args"]))
        for name, item in value.get("set", {}).items():
            setattr(made, in_python(name), item)
        return made

    def _make_data(self, value: dict[str, Any]) -> Any:
        return self.make(value["fields"], find(*value["type"].split("#")))

    def _make_given(self, value: dict[str, Any]) -> Any:
        return self.given[value["name"]]

    def _make_system(self, value: dict[str, Any]) -> Any:
        code = getattr(errno, value["name"])
        return OSError(code, os.strerror(code))

    def _make_fake(self, value: dict[str, Any]) -> Any:
        return self._fake(value["name"], value["serial"], value["answers"])

    def _make_method(self, value: dict[str, Any]) -> Any:
        return lambda *args: getattr(self.given[value["of"]], in_python(value["name"]))(*args)

    def _make_spy(self, value: dict[str, Any]) -> Any:
        first, *fields = value["of"].split(".")
        owner = functools.reduce(find, map(in_python, fields), self.given[first])
        name = in_python(value["name"])
        real, record = find(owner, name), self._fake(value["name"], 0, [])

        def spy(*args: Any, **named: Any) -> Any:
            record(*args, **named)
            return real(*args, **named)

        setattr(owner, name, spy)
        return spy

    def _make_dict(self, value: dict[str, Any], hint: Any) -> Any:
        hint = _without_none(hint)
        if (fields := _fields(hint)) is not None:
            given = {
                name: self.make(value.get(outside), item)
                for name, outside, item, is_optional in fields
                # What's undefined in TypeScript is missing in JSON.
                if outside in value or is_optional
            }
            if self._read is not None:
                _watch(typing.get_origin(hint) or hint, self._read)
            return hint(**given)
        origin = typing.get_origin(hint)
        if isinstance(origin, type) and issubclass(origin, Mapping):
            _, item = typing.get_args(hint)
            return {key: self.make(each, item) for key, each in value.items()}
        if any(isinstance(each, dict) and each.get("$") == "fake" for each in value.values()):
            return types.SimpleNamespace(**{in_python(key): self.make(each) for key, each in value.items()})
        return value


class Types:
    """What JSON doesn't say about values. See `PythonTypes` in src/verify/functions/test-case.ts."""

    def __init__(self) -> None:
        self._dicts: set[tuple[str, ...]] = set()
        self._collections: dict[str, str] = {}

    def note(self, value: Any, holder: str = "", around: tuple[int, ...] = ()) -> None:
        """Notes the collections in a value. `holder` names its field, or the function that returned it."""
        if address_of(value) in around:
            return
        kind: Any = type(value)
        inner: list[tuple[str, Any]] = []
        if (fields := _fields(kind)) is not None:
            inner = [(outside, getattr(value, name)) for name, outside, _, _ in fields]
        elif isinstance(value, dict):
            inner = [(str(key), item) for key, item in value.items()]
            self._dicts.add(tuple(key for key, _ in inner))
        elif isinstance(value, (list, tuple)):
            inner = [("", item) for item in value]
        if holder and kind in (dict, set, tuple):
            self._collections[holder] = kind.__name__
        for name, item in inner:
            self.note(item, name, (*around, address_of(value)))

    def describe(self, folder: str) -> dict[str, Any]:
        """What has been noted, and the dataclasses of the modules in this folder."""
        records = [("dict", list(keys)) for keys in sorted(self._dicts)]
        for name, module in list(sys.modules.items()):
            if not (getattr(module, "__file__", None) or "").startswith(folder):
                continue
            for kind in vars(module).values():
                if isinstance(kind, type) and kind.__module__ == name and dataclasses.is_dataclass(kind):
                    fields = [in_test_case(field.name) for field in dataclasses.fields(kind)]
                    records.append((kind.__name__, fields))
        return {"records": records, "collections": self._collections}


def read_floats(fields: dict[str, Any]) -> Any:
    """For `json.loads`. JavaScript would write 1.0 as 1, so a test case has an object in its place."""
    return float(fields["value"]) if fields.get("$") == "float" else fields


def _watch(kind: Any, read: list[str]) -> None:
    """Makes a class note which fields are read outside of this file. That lasts until its module is loaded again."""

    def get(self: Any, name: str) -> Any:
        if sys._getframe(1).f_code.co_filename != __file__ and in_test_case(name) not in read:
            read.append(in_test_case(name))
        return object.__getattribute__(self, name)

    kind.__getattribute__ = get


def parameter_names(function: Any) -> list[str]:
    return list(inspect.signature(function, **_AS_TEXT).parameters)


@functools.cache
def _parameters(function: Any) -> tuple[list[Any], int]:
    """The types of a function's parameters, and how many of them are required. A class has those of its constructor."""
    try:
        parameters = inspect.signature(function, **_AS_TEXT).parameters
    except ValueError:  # An error without a constructor of its own.
        return [str], 0
    hints = _hints(function.__init__ if isinstance(function, type) else function)  # type: ignore[misc]
    variable = inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD
    required = sum(
        each.default is inspect.Parameter.empty and each.kind not in variable for each in parameters.values()
    )
    return [hints.get(name, inspect.Parameter.empty) for name in parameters], required


@functools.cache
def _fields(kind: Any) -> list[tuple[str, str, Any, bool]] | None:
    """The fields of a dataclass: their names in Python and in test cases, their types, and whether None is allowed.

    Returns:
        None for any other type.
    """
    owner = typing.get_origin(kind) or kind
    if not dataclasses.is_dataclass(owner):
        return None
    hints = _hints(owner)
    # What `Data` means in `Message[RequestVote]`.
    meant = dict(zip(getattr(owner, "__parameters__", ()), typing.get_args(kind), strict=False))
    kinds = {
        field.name: meant.get(hints[field.name], hints[field.name]) for field in dataclasses.fields(owner)
    }
    return [
        (name, in_test_case(name), hint, types.NoneType in typing.get_args(hint))
        for name, hint in kinds.items()
    ]


def _hints(owner: Any) -> dict[str, Any]:
    try:
        return typing.get_type_hints(owner)
    except (NameError, TypeError):
        # A name is imported only for the type checker, or a method named `list` hides the type.
        names = vars(sys.modules[owner.__module__])
        return {name: _evaluate(hint, names) for name, hint in _written_hints(owner).items()}


def _evaluate(hint: Any, names: dict[str, Any]) -> Any:
    try:
        return eval(hint, names) if isinstance(hint, str) else hint
    except (NameError, TypeError):
        return Any


@functools.cache
def _without_none(hint: Any) -> Any:
    """The type that an optional value has if it isn't None."""
    if typing.get_origin(hint) not in (typing.Union, types.UnionType):
        return hint
    return next(part for part in typing.get_args(hint) if part is not types.NoneType)
