"""The other end of a simulated node's pipes, for tests that decide what happens."""

import io
import itertools
import json
import os
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import IO, Any

PACKAGES = Path(__file__).parent.parent
EPOCH = 1_800_000_000
# How many bytes a connection can hold.
ROOM = 1000
# Whether to test `simulation.together` rather than forked nodes.
TOGETHER = "TOGETHER" in os.environ

Exchange = Callable[[Any], bytes]


def _exchange(inbox: Any, outbox: Any, message: Any) -> bytes:
    inbox.write(json.dumps(message).encode() + b"\n")
    return bytes(outbox.readline())


def _start_python(module: str, folder: str) -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [sys.executable, "-m", module, folder],
        cwd=PACKAGES,
        env={"PATH": os.environ["PATH"], "PYTHONHASHSEED": "0", "PYTHONDONTWRITEBYTECODE": "1"},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        bufsize=0,
    )


class Node:
    """A running node. Times are in ms since the simulation began."""

    def __init__(self, exchange: Exchange) -> None:
        self.now = 0.0
        self.until: float | None = None
        """The latest time at which the node wants to continue."""
        self.output = ""
        self.line = b""
        """The last line that the node sent."""
        self._exchange = exchange

    def turn(self, *events: list[Any], at: float | None = None) -> list[Any]:
        """Tells the node what happens, and returns what it does in response, except for what it prints."""
        self.line = self._exchange([self.now if at is None else at, events])
        self.now, self.until, actions = json.loads(self.line)
        self.output += "".join(action[1] for action in actions if action[0] == "print")
        return [action for action in actions if action[0] != "print"]

    def run(self) -> list[Any]:
        """Lets time pass until the node does something."""
        while not (actions := self.turn(at=self.until)):
            pass
        return actions


class Host:
    """The process that loads a program and starts its nodes."""

    def __init__(self, folder: Path, modules: Sequence[str] = ()) -> None:
        """
        Args:
            modules: What to load in advance.
        """
        self._pipes = tempfile.mkdtemp()
        self._numbers = itertools.count()
        self._interpreter = _start_python("simulation.together" if TOGETHER else "simulation", self._pipes)
        self._program: tuple[IO[bytes], IO[bytes]] = io.BytesIO(), io.BytesIO()
        self._ask = partial(_exchange, self._interpreter.stdin, self._interpreter.stdout)
        self._started: list[int] = []
        if not TOGETHER:
            assert self._interpreter.stdout and self._interpreter.stdout.readline() == b"true\n"
        self.load(folder, modules)

    def load(self, folder: Path, modules: Sequence[str]) -> None:
        """Replaces the program."""
        if TOGETHER:
            while self._started:
                self._ask(["end", self._started.pop()])
            self._loaded = os.path.realpath(folder), modules
            return
        assert self._interpreter.stdin and self._interpreter.stdout
        for in_advance in (True, False):
            for pipe in self._program:
                pipe.close()
            program = {"folder": os.path.realpath(folder), "modules": modules, "inAdvance": in_advance}
            self._program = self._fork(self._interpreter.stdin, self._interpreter.stdout, program)
            if self._program[1].readline().strip():
                break

    def start(self, *args: str, env: dict[str, str] | None = None, seed: int = 1) -> Node:
        order = {"main": "main", "args": args, "env": env or {}, "seed": seed, "epoch": EPOCH, "booted": 0}
        return Node(self._start(order))

    def call(self, module: str, name: str, texts: dict[str, str] | None = None) -> Any:
        """Calls a function directly, in a new process. Returns the response. `texts` replace some files."""
        exchange = self._start({"epoch": EPOCH})
        if texts is not None:
            exchange(texts)
        return json.loads(exchange([{"calls": [{"of": module, "name": name, "args": []}]}]))

    def close(self) -> None:
        for pipe in self._program:
            pipe.close()
        with self._interpreter:
            pass

    def _start(self, order: Any) -> Exchange:
        if TOGETHER:
            self._started.append(number := next(self._numbers))
            self._ask(["start", number, *self._loaded, order])
            return lambda message: self._ask(["exchange", number, message])
        return partial(_exchange, *self._fork(*self._program, order))

    def _fork(self, requests: IO[bytes], responses: IO[bytes], request: Any) -> tuple[IO[bytes], IO[bytes]]:
        inbox, outbox = (f"{self._pipes}/{next(self._numbers)}" for _ in range(2))
        requests.write(json.dumps({**request, "inbox": inbox, "outbox": outbox}).encode() + b"\n")
        responses.readline()
        return open(inbox, "wb", buffering=0), open(outbox, "rb")


class Programs:
    """Runs any number of small programs, each of them a `main.py`."""

    def __init__(self, modules: dict[str, str] | None = None) -> None:
        """
        Args:
            modules: The source code of the modules to load in advance.
        """
        self._folder = tempfile.TemporaryDirectory()
        self._main = Path(self._folder.name, "main.py")
        self._main.touch()
        for name, code in (modules or {}).items():
            self._main.with_name(f"{name}.py").write_text(code)
        self._host = Host(self._main.parent, [*(modules or {})])

    def start(self, code: str, seed: int = 1) -> Node:
        self._main.write_text(textwrap.dedent(code))
        return self._host.start(seed=seed)

    def reload(self) -> None:
        self._host.load(self._main.parent, [])

    def close(self) -> None:
        self._host.close()
        self._folder.cleanup()
