"""The other end of a simulated node's pipes, for tests that decide what happens."""

import io
import itertools
import json
import os
import subprocess
import sys
import tempfile
import textwrap
from collections.abc import Sequence
from pathlib import Path
from typing import IO, Any

PACKAGES = Path(__file__).parent.parent
EPOCH = 1_800_000_000
# How many bytes a connection can hold.
ROOM = 1000


class Node:
    """A running node. Times are in ms since the simulation began."""

    def __init__(self, inbox: IO[bytes], outbox: IO[bytes]) -> None:
        self.now = 0.0
        self.until: float | None = None
        """The latest time at which the node wants to continue."""
        self.output = ""
        self.line = b""
        """The last line that the node sent."""
        self._inbox = inbox
        self._outbox = outbox

    def turn(self, *events: list[Any], at: float | None = None) -> list[Any]:
        """Tells the node what happens, and returns what it does in response, except for what it prints."""
        self._inbox.write(json.dumps([self.now if at is None else at, events]).encode() + b"\n")
        self.line = self._outbox.readline()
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
        self._interpreter = subprocess.Popen(
            [sys.executable, "-m", "simulation", self._pipes],
            cwd=PACKAGES,
            env={"PATH": os.environ["PATH"], "PYTHONHASHSEED": "0", "PYTHONDONTWRITEBYTECODE": "1"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            bufsize=0,
        )
        self._program: tuple[IO[bytes], IO[bytes]] = io.BytesIO(), io.BytesIO()
        self.load(folder, modules)

    def load(self, folder: Path, modules: Sequence[str]) -> None:
        """Replaces the program."""
        assert self._interpreter.stdin and self._interpreter.stdout
        for in_advance in (True, False):
            for pipe in self._program:
                pipe.close()
            program = {"folder": os.path.realpath(folder), "modules": modules, "inAdvance": in_advance}
            self._program = self._fork(self._interpreter.stdin, self._interpreter.stdout, program)
            if self._program[1].readline().strip():
                break

    def start(self, *args: str, env: dict[str, str] | None = None, seed: int = 1) -> Node:
        order = {"main": "main", "args": args, "env": env or {}, "seed": seed, "epoch": EPOCH}
        return Node(*self._fork(*self._program, order))

    def call(self, module: str, name: str, reloads: bool = False) -> Any:
        """Calls a function directly, in a new process. Returns the response."""
        inbox, outbox = self._fork(*self._program, {"epoch": EPOCH})
        with inbox, outbox:
            inbox.write(b"null\n" * reloads)
            inbox.write(json.dumps([{"calls": [{"of": module, "name": name, "args": []}]}]).encode() + b"\n")
            return json.loads(outbox.readline())

    def close(self) -> None:
        for pipe in self._program:
            pipe.close()
        with self._interpreter:
            pass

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

    def close(self) -> None:
        self._host.close()
        self._folder.cleanup()
