"""The virtual clock, and everything in Python that reads a clock."""

import copyreg
import datetime
import logging
import time
from collections.abc import Callable
from types import FunctionType
from typing import Any

# How long it takes to read the clock, in s. If it took no time, busy waiting would never end.
READING_S = 1e-6


class Clock:
    """A node's clock."""

    def __init__(self) -> None:
        self.now = 0.0
        """In s since the simulation began."""
        self.epoch = 0.0
        """When the simulation began, in s since 1970."""
        self.booted = 0.0
        """The `now` at which the monotonic clock began. Any restart can be a power failure, so it starts over."""
        self.is_stopped = False
        """Whether reading it takes no time."""

    def begin(self, epoch: float) -> None:
        self.epoch = epoch
        # For `relativeCreated`, in ns.
        logging._startTime = int(epoch * 1e9)  # type: ignore[attr-defined]

    def advance(self, now: float) -> None:
        """Sets the clock forward, but never back: the node may be ahead of the simulation."""
        self.now = max(self.now, now)

    def read(self) -> float:
        if not self.is_stopped:
            self.now += READING_S
        return self.now

    def monotonic(self) -> float:
        return self.read() - self.booted

    def install(self) -> None:
        """Replaces the system's clocks in `time` and `datetime`."""
        for name in ("monotonic", "perf_counter", "process_time", "thread_time"):
            setattr(time, name, self.monotonic)
            setattr(time, f"{name}_ns", lambda: int(self.monotonic() * 1e9))
        time.time = lambda: self.epoch + self.read()
        time.time_ns = lambda: round(self.epoch * 1000) * 10**6 + int(self.read() * 1e9)
        time.clock_gettime = lambda clock: time.time() if clock == time.CLOCK_REALTIME else self.monotonic()
        time.clock_gettime_ns = lambda clock: (
            time.time_ns() if clock == time.CLOCK_REALTIME else time.monotonic_ns()
        )
        for name in ("localtime", "gmtime", "ctime"):
            setattr(time, name, _at_this_time(getattr(time, name)))
        time.asctime = _at_this_local_time(time.asctime, position=0)
        time.strftime = _at_this_local_time(time.strftime, position=1)
        for name, function in list(vars(time).items()):
            # Like a built-in function, it mustn't become a method: `logging.Formatter.converter = time.gmtime`.
            if isinstance(function, FunctionType):
                setattr(time, name, staticmethod(function))
        datetime.date = _Date  # type: ignore[misc]
        datetime.datetime = _DateTime  # type: ignore[misc]


def _at_this_time(function: Callable[..., Any]) -> Callable[..., Any]:
    """Without an argument, these functions convert the current time."""

    def convert(seconds: float | None = None) -> Any:
        return function(time.time() if seconds is None else seconds)

    return convert


def _at_this_local_time(function: Callable[..., Any], position: int) -> Callable[..., Any]:
    """The same, for functions that take a `struct_time` at this position."""

    def convert(*args: Any) -> Any:
        return function(*args, *([] if len(args) > position else [time.localtime()]))

    return convert


_RealDate = datetime.date
_RealDateTime = datetime.datetime


class _LikeReal(type):
    """Makes `isinstance` accept dates that weren't created by these classes."""

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, _RealDateTime if cls is _DateTime else _RealDate)

    def __subclasscheck__(cls, subclass: type) -> bool:
        return issubclass(subclass, _RealDateTime if cls is _DateTime else _RealDate)


class _Date(_RealDate, metaclass=_LikeReal):
    @classmethod
    def today(cls) -> _Date:
        return cls.fromtimestamp(time.time())


class _DateTime(_RealDateTime, metaclass=_LikeReal):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> _DateTime:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def today(cls) -> _DateTime:
        return cls.now()

    @classmethod
    def utcnow(cls) -> _DateTime:
        return cls.now(datetime.UTC).replace(tzinfo=None)


for replacement, name in ((_Date, "date"), (_DateTime, "datetime")):
    replacement.__module__, replacement.__qualname__, replacement.__name__ = "datetime", name, name

# Arithmetic and `.date()` still return the real classes, which pickle can no longer find by their names.
copyreg.pickle(_RealDate, lambda date: (_Date, date.__reduce__()[1]))  # type: ignore[arg-type,return-value]
copyreg.pickle(_RealDateTime, lambda moment: (_DateTime, moment.__reduce__()[1]))  # type: ignore[arg-type,return-value]
