"""Virtual time, and many nodes in one interpreter."""

import asyncio
import collections
import functools
import heapq
import importlib
import itertools
import os
import random
import sys
import traceback
from collections.abc import Callable, Iterable
from importlib.machinery import SourceFileLoader
from types import FrameType, ModuleType
from typing import Any, Protocol

from simulation.channel import Channel
from simulation.clock import Clock
from simulation.dataclass_speed import speed_up_definitions
from simulation.entropy import Entropy
from simulation.identity import Future, Task

# What the monotonic clock shows when a run begins, in s. A real one is never near 0.
BOOTED_S = 1000
# A node that runs this many callbacks in a row is waiting in a loop, so it lets a millisecond pass.
SPINNING = 500


class Listener(Protocol):
    """Hears from a run's processes."""

    def on_idle(self, node: str) -> None:
        """The node has handled an event, and all callbacks that it caused."""

    def on_print(self, node: str, text: str) -> None: ...

    def on_error(self, node: str, error: BaseException) -> None: ...

    def on_endless(self, node: str, places: list[dict[str, Any]]) -> None: ...


class Process(asyncio.BaseEventLoop):
    """A node's process, which is also its event loop. Its events are dropped once it's killed."""

    def __init__(self, host: Host, name: str) -> None:
        super().__init__()
        self.name = name
        self.is_alive = True
        # These stay, or the `finally` blocks of a dead node would run in the middle of another one's event.
        self.tasks: list[asyncio.Task[Any]] = []
        self._host = host
        self._callbacks: collections.deque[asyncio.Handle] = collections.deque()

    def after(self, ms: float, action: Callable[..., object], *args: Any) -> None:
        self._host.schedule(ms, self, action, args)

    def handle(self, action: Callable[..., object], args: tuple[Any, ...]) -> None:
        """Runs an event, and the callbacks that it causes."""
        action(*args)
        for _ in range(SPINNING):
            if not self._callbacks:
                return
            callback: Any = self._callbacks.popleft()
            try:
                if not callback._cancelled:
                    callback._context.run(callback._callback, *callback._args)
            except SystemExit as exit:
                # That's how `in_background` reports a task's exception.
                errors = [arg.exception() for arg in callback._args if isinstance(arg, Task)]
                raise next(filter(None, errors), exit) from None
        self.after(1, lambda: None)

    def lost_error(self) -> BaseException | None:
        """The last of Python's own exceptions that ended a task that no one waits for. A real node only logs it."""
        errors = [task.exception() for task in self.tasks if task.done() and task._log_traceback]
        return next((error for error in reversed(errors) if type(error).__module__ == "builtins"), None)

    def time(self) -> float:
        return BOOTED_S + self._host.now / 1000

    def call_soon(self, callback: Any, *args: Any, context: Any = None) -> asyncio.Handle:  # type: ignore[override]
        self._callbacks.append(handle := asyncio.Handle(callback, args, self, context))
        return handle

    def call_at(self, when: float, callback: Any, *args: Any, context: Any = None) -> asyncio.TimerHandle:  # type: ignore[override]
        handle = asyncio.TimerHandle(when, callback, args, self, context)
        self.after(max(0, when - self.time()) * 1000, self._callbacks.append, handle)
        return handle

    def create_future(self) -> asyncio.Future[Any]:
        return Future(loop=self)

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        self.tasks.append(task := Task(coro, loop=self, **options))
        return task

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> asyncio.Future[Any]:  # type: ignore[override]
        async def work() -> Any:
            return func(*args)

        return self.create_task(work())

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """Does nothing. Only garbage collection calls it, long after the run."""

    def __del__(self) -> None:
        """Does nothing, because there's nothing to close."""


class Host:
    """Virtual time, and processes that run the learner's code."""

    def __init__(self, folder: str, clock: Clock, entropy: Entropy, channel: Channel) -> None:
        self._folder = folder + os.sep
        self._clock, self._entropy, self._channel = clock, entropy, channel
        self.now = 0.0
        """In ms since the run began."""
        self.random = random.Random()
        self.listener: Listener
        self.running: Process | None = None
        self._events: list[tuple[float, int, Process | None, Callable[..., object], tuple[Any, ...]]] = []
        self._order = itertools.count()
        self._line = ""
        speed_up_definitions()
        get_code = SourceFileLoader.get_code
        compiled = functools.cache(lambda name, path: get_code(SourceFileLoader(name, path), name))
        SourceFileLoader.get_code = lambda loader, name: compiled(name, loader.path)  # type: ignore[method-assign, assignment, attr-defined]
        self._own_modules: list[str] = []

    def begin(self, seed: str) -> None:
        """Drops what the last run has left behind."""
        self.now = 0
        self._events.clear()
        self.random.seed(seed)
        self._entropy.begin(self.random.getrandbits(32))

    def print(self, text: str) -> None:
        *lines, self._line = (self._line + text).split("\n")
        for line in lines:
            if self.running:
                self.listener.on_print(self.running.name, line)

    def load(self, name: str) -> ModuleType:
        """Imports a module of the learner's. As in a real process, its variables aren't shared with other nodes."""
        for own in self._own_modules:
            package, _, child = own.rpartition(".")
            vars(sys.modules.get(package, sys.modules[own])).pop(child, None)
            del sys.modules[own]
        self._own_modules = []
        known = len(sys.modules)
        module = importlib.import_module(name)
        added = list(sys.modules.items())[known:]
        self._own_modules = [
            key for key, each in added if str(vars(each).get("__file__")).startswith(self._folder)
        ]
        return module

    def schedule(
        self, ms: float, owner: Process | None, action: Callable[..., object], args: Any = ()
    ) -> None:
        heapq.heappush(self._events, (self.now + ms, next(self._order), owner, action, args))

    def run_for(self, ms: float) -> None:
        end = self.now + ms
        events = self._events
        while events and events[0][0] <= end:
            self.now, _, process, action, args = heapq.heappop(events)
            if process is None:
                action(*args)
            elif process.is_alive:
                self._run_in(process, action, args)
        self.now = end

    def _run_in(self, process: Process, action: Callable[..., object], args: tuple[Any, ...]) -> None:
        self.running = process
        self._clock.now = process.time()
        # The watchdog looks for a single turn that never ends.
        self._channel.turns += 1
        asyncio._set_running_loop(process)
        try:
            process.handle(action, args)
            if process.is_alive:
                self.listener.on_idle(process.name)
        except (Exception, SystemExit) as error:
            self.listener.on_error(process.name, error)
        finally:
            asyncio._set_running_loop(None)
            self.running = None

    def places(self, frame: FrameType) -> list[dict[str, Any]]:
        """The lines of the learner's code that have led to this frame, innermost first."""
        return self._places(traceback.walk_stack(frame))

    def places_of(self, error: BaseException) -> list[dict[str, Any]]:
        return self._places(reversed(list(traceback.walk_tb(error.__traceback__))))

    def _places(self, calls: Iterable[tuple[FrameType, int]]) -> list[dict[str, Any]]:
        lines = [(frame.f_code.co_filename, line) for frame, line in calls]
        own = [
            (file.removeprefix(self._folder), line) for file, line in lines if file.startswith(self._folder)
        ]
        return [{"file": file.replace(os.sep, "/"), "line": line} for file, line in own]
