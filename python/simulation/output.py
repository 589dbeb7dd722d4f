"""What a program prints, and the files that it writes outside its DATA_DIR."""

import builtins
import codecs
import io
import os
import sys
from collections.abc import Callable
from typing import Any

from simulation.channel import Channel
from simulation.unsimulated import OTHER_FILE, Guard

STANDARD_STREAMS = (1, 2, "/dev/stdout", "/dev/stderr")
# A file that's overwritten might hold a node's state, unless its name ends like this.
DEBUG_ENDINGS = (".log", ".out", "debug.txt", "log.txt")
# How many characters of one turn's output are kept. With more, a loop that prints would use up the memory.
MAX_AT_ONCE = 1_000_000


class Output:
    """Collects stdout, stderr, and debug files. The streams never change, because loggers hold on to them."""

    def __init__(self, guard: Guard, channel: Channel) -> None:
        self.receiver: Callable[[str], object] = lambda _: None
        """Gets all text."""
        self._guard = guard
        self._channel = channel
        self._turn = self._printed = 0

    def print(self, text: str) -> None:
        if self._turn != self._channel.turns:
            self._turn, self._printed = self._channel.turns, 0
        if self._printed <= MAX_AT_ONCE:
            self._printed += len(text)
            self.receiver(text if self._printed <= MAX_AT_ONCE else f"{text}\n")

    def install(self) -> None:
        real_open, real_write = io.open, os.write

        def open(file: Any, mode: str = "r", *args: Any, **options: Any) -> Any:
            is_written = "a" in mode or "w" in mode
            if is_written and file in STANDARD_STREAMS:
                return _opened(_Stream(self, file), mode)
            if is_written and not options.get("opener") and (path := self._guard.outside(file)):
                if "+" not in mode and ("a" in mode or path.endswith(DEBUG_ENDINGS)):
                    self._guard.note_debug_file(path)
                    return _opened(_DebugFile(self, path, self._guard), mode)
            return real_open(file, mode, *args, **options)

        def write(fd: int, data: Any) -> int:
            return _Stream(self, fd).write(data) if fd in STANDARD_STREAMS else real_write(fd, data)

        builtins.open = io.open = staticmethod(open)
        os.write = write
        for fd, name in ((1, "stdout"), (2, "stderr")):
            setattr(sys, name, _opened(_Stream(self, fd), "w"))
            setattr(sys, f"__{name}__", getattr(sys, name))


class _Stream(io.RawIOBase):
    def __init__(self, output: Output, name: int | str) -> None:
        self.name = name
        self._output = output
        self._decode = codecs.getincrementaldecoder("utf-8")("replace").decode

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return self.name if isinstance(self.name, int) else 2

    def write(self, data: Any) -> int:
        self._print(self._decode(data))
        return len(data)

    def close(self) -> None:
        """Stays open, because a program can wrap `sys.stdout.buffer` in a stream of its own."""
        self.flush()

    def _print(self, text: str) -> None:
        self._output.print(text)


class _DebugFile(_Stream):
    """Its lines are printed after its name. Thousands of simulated nodes would fill a real file with nonsense."""

    def __init__(self, output: Output, path: str, guard: Guard) -> None:
        super().__init__(output, path)
        self._guard = guard
        self._line = ""

    def seekable(self) -> bool:
        return True

    def seek(self, *_: int) -> int:
        return 0

    def fileno(self) -> int:
        self._guard.notice(OTHER_FILE)

    def flush(self) -> None:
        if self._line:
            self._print("\n")

    def _print(self, text: str) -> None:
        *lines, self._line = (self._line + text).split("\n")
        for line in lines:
            self._output.print(f"{os.path.basename(str(self.name))}: {line}\n")


def _opened(stream: Any, mode: str) -> Any:
    if "b" in mode:
        return stream
    return io.TextIOWrapper(stream, "utf-8", "backslashreplace", newline="\n", write_through=True)
