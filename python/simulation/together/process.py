"""What an operating system would keep apart for each process."""

import asyncio
import atexit
import builtins
import contextlib
import contextvars
import gc
import io
import itertools
import logging
import operator
import os
import random
import signal
import sys
import tempfile
import traceback
import warnings
import weakref
from collections.abc import Callable, Sequence
from functools import partial
from importlib.machinery import SourceFileLoader
from types import ModuleType
from typing import Any

from simulation import identity
from simulation.channel import Ended
from simulation.other_loops import find_policy

_close = os.close

# The globals that a process can change without affecting the others.
_OWN: list[tuple[Any, str]] = [
    (sys, "argv path stdout stderr breakpointhook excepthook unraisablehook"),
    (builtins, "input print"),
    (os.environ, "_data"),
    (warnings, "filters showwarning"),
    (traceback, "print_exception"),
    (logging, "_logRecordFactory _loggerClass"),
    (tempfile, "_name_sequence"),
    (asyncio.mixins._LoopBoundMixin, "_get_loop"),
    (SourceFileLoader, "get_code"),
    (identity, "_numbers"),
]
# The modules whose other functions and classes programs sometimes replace.
_WATCHED = "asyncio", "builtins", "datetime", "json", "logging", "os", "random", "socket", "time"


class CurrentLoop:
    """What `asyncio.set_event_loop` has set, as an attribute, for a Python without event loop policies."""

    @property
    def _loop(self) -> asyncio.AbstractEventLoop | None:
        try:
            return asyncio.get_event_loop()
        except RuntimeError:
            return None

    @_loop.setter
    def _loop(self, loop: asyncio.AbstractEventLoop | None) -> None:
        asyncio.set_event_loop(loop)


class Process:
    """The state of a node, or of the code that calls functions."""

    def __init__(self) -> None:
        self.is_alive = True
        self.context = contextvars.Context()
        self.audit: Callable[[str, Any], object] = _ignore
        self.handlers: dict[int, Any] = {}
        self.at_exit: list[partial[Any]] = []
        self.descriptors: set[int] = set()
        self.files: weakref.WeakSet[io.FileIO] = weakref.WeakSet()
        # These three are up to date only while another process is running.
        self.values: list[Any] = []
        self.chances: list[Any] = []
        self.modules: dict[str, Any] = {"__main__": ModuleType("__main__")}

    def kill(self) -> None:
        """Closes its files. Whatever is still in their buffers is lost."""
        self.is_alive = False
        for close in [file.close for file in self.files] + [partial(_close, fd) for fd in self.descriptors]:
            with contextlib.suppress(OSError):
                close()
        self.descriptors.clear()


class Processes:
    """Switches between processes. `idle` runs in between, and isn't alive, so leftover code can't do anything."""

    # As an audit hook, this object adds no frame to the stack. A program's hook looks there for the caller.
    __call__: Any = property(operator.attrgetter("current.audit"))

    def __init__(self) -> None:
        self.current = self.idle = Process()
        self.idle.is_alive = False

    def install(self, objects: Sequence[object], generators: Sequence[random.Random]) -> None:
        """Call this once the libraries are loaded. Each process starts from the state at that time.

        Args:
            objects: Each process gets its own copy of their attributes.
            generators: Each process gets its own state of these.
        """
        self._replace_hooks()
        self._track_files()
        manager = logging.root.manager
        policy = find_policy()
        loops = policy._local if policy else CurrentLoop()
        self._slots = [(owner, name) for owner, names in _OWN for name in names.split()]
        self._slots += [(loops, name) for name in ("_loop", "_set_called") if name in dir(loops)]
        whole = *objects, manager, logging.root, *manager.loggerDict.values()
        self._slots += [(each, "__dict__") for each in whole]
        self._initial = [_copy(getattr(*slot)) for slot in self._slots]
        self._generators = generators
        self._shared = set(sys.modules) - {"__main__"}
        self._originals = [
            (module, name, value)
            for module in map(__import__, _WATCHED)
            for name, value in vars(module).items()
            if callable(value) and (module, name) not in self._slots
        ]
        sys.unraisablehook = _ignore
        logging.disable()

    def create(self) -> Process:
        process = Process()
        process.values = [_copy(value) for value in self._initial]
        return process

    def switch(self, process: Process, is_learners: Callable[[str], bool]) -> None:
        """Makes a process the current one. `is_learners` says which files are the previous one's own modules."""
        previous = self.current
        if process is previous:
            return
        previous.modules = {name: sys.modules.pop(name) for name in previous.modules if name in sys.modules}
        if len(sys.modules) != len(self._shared):
            # A namespace package needs its parent to find its path, so children go first.
            for name in [name for name in sys.modules if name not in self._shared][::-1]:
                module = sys.modules[name]
                if any(
                    map(is_learners, getattr(module, "__path__", [getattr(module, "__file__", "") or ""]))
                ):
                    previous.modules[name] = sys.modules.pop(name)
            self._shared = set(sys.modules)
        previous.values = list(itertools.starmap(getattr, self._slots))
        previous.chances = [generator.getstate() for generator in self._generators]
        sys.modules.update(process.modules)
        for generator, state in zip(self._generators, process.chances, strict=False):
            generator.setstate(state)
        for (owner, name), old, new in zip(self._slots, previous.values, process.values, strict=True):
            if new is not old:
                setattr(owner, name, new)
        self.current = process

    def undo_patches(self) -> list[str]:
        """Restores what a program has replaced for everyone. Returns the names: `time.time`."""
        patched = [each for each in self._originals if getattr(each[0], each[1], None) != each[2]]
        for module, name, original in patched:
            setattr(module, name, original)
        return [f"{module.__name__}.{name}" for module, name, _ in patched]

    def check_alive(self) -> None:
        if not self.current.is_alive:
            raise Ended

    def replace_signals(self) -> None:
        """Call this before the guard is installed."""

        def get_handler(number: int) -> Any:
            return self.current.handlers.get(number, signal.SIG_DFL)

        def set_handler(number: int, handler: Any) -> Any:
            previous, self.current.handlers[number] = get_handler(number), handler
            return previous

        def raise_signal(number: int) -> None:
            if get_handler(number) is signal.SIG_DFL:
                os._exit(-number)
            if callable(handler := get_handler(number)):
                handler(number, sys._getframe(1))

        vars(signal).update(getsignal=get_handler, signal=set_handler, raise_signal=raise_signal)

    def _replace_hooks(self) -> None:
        def add_audit_hook(hook: Callable[[str, Any], object]) -> None:
            first = self.current.audit
            self.current.audit = hook if first is _ignore else lambda *event: (first(*event), hook(*event))

        def register(function: Any, /, *args: Any, **named: Any) -> Any:
            self.current.at_exit.append(partial(function, *args, **named))
            return function

        def unregister(function: Any) -> None:
            self.current.at_exit = [each for each in self.current.at_exit if each.func != function]

        def run_at_exit() -> None:
            while self.current.at_exit:
                with contextlib.suppress(Exception):
                    self.current.at_exit.pop()()

        sys.addaudithook(self)
        vars(sys).update(addaudithook=add_audit_hook)
        # The first finalizer registers a function that would shut down everyone's.
        weakref.finalize(self, _ignore)
        vars(atexit).update(register=register, unregister=unregister, _run_exitfuncs=run_at_exit)
        # Other processes' garbage must not be finalized in this one.
        gc.disable()
        vars(gc).update(enable=_ignore, collect=lambda generation=2: 0)

    def _track_files(self) -> None:
        real_open, real_os_open = io.open, os.open

        def open(*args: Any, **options: Any) -> Any:
            file = real_open(*args, **options)
            buffer = getattr(file, "buffer", file)
            if isinstance(raw := getattr(buffer, "raw", buffer), io.FileIO):
                self.current.files.add(raw)
                if raw.closefd:
                    self.current.descriptors.discard(raw.fileno())
            return file

        def os_open(*args: Any, **options: Any) -> int:
            descriptor = real_os_open(*args, **options)
            self.current.descriptors.add(descriptor)
            return descriptor

        def close(descriptor: int) -> None:
            # By now, a dead process's number might be another one's.
            if self.current.is_alive or descriptor in self.current.descriptors:
                self.current.descriptors.discard(descriptor)
                _close(descriptor)

        builtins.open = io.open = staticmethod(open)
        vars(os).update(open=os_open, close=close)


def _copy(value: Any) -> Any:
    """Copies containers and counters, but not the objects in them."""
    if type(value) is dict:
        return {key: _copy(each) for key, each in value.items()}
    if type(value) is list:
        return value.copy()
    return itertools.count(1) if isinstance(value, itertools.count) else value


def _ignore(*_: object) -> None:
    pass
