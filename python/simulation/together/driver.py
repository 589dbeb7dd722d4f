"""Takes the simulation's requests. Requests and responses are JSON.

    ["start", number, folder, modules, start]   creates a process; see `Node.use`, and `Node.run` or `Node.perform`
    ["exchange", number, message]               a node's turn, or test cases; null if the process has ended
    ["end", number]                             kills it
    ["close"]                                   kills all processes
    ["inode", path]                             what the action "sync" calls this file

src/simulator/python/windows.ts sends them.
"""

import asyncio
import builtins
import contextlib
import gc
import importlib.util
import io
import json
import linecache
import os
import random
import sys
from collections.abc import Callable
from gc import collect
from importlib.machinery import SourceFileLoader
from os import chdir
from signal import SIGINT
from signal import signal as handle_signal
from types import FrameType
from typing import IO, Any, NoReturn

from simulation import values
from simulation.channel import Ended, encode
from simulation.dataclass_speed import speed_up_definitions
from simulation.event_loop import VirtualEventLoop
from simulation.functions import Chances
from simulation.loading import load_packages
from simulation.node import TEST_CASES_CPU_S, TOO_SLOW, Node
from simulation.together.process import Process, Processes
from simulation.together.rewriting import CHECK, RUN, compile_module
from simulation.together.stepping import SteppedLoop, Turns, run_in_steps
from simulation.together.supervisor import Supervisor
from simulation.unsimulated import CHANGES
from simulation.watchdog import OnRunaway

# Garbage is collected between worlds, and whenever there are this many new objects.
MAX_NEW_OBJECTS = 500_000

Respond = Callable[[Any], str]

_decode = json.JSONDecoder(object_hook=values.read_floats).raw_decode


class Driver:
    """There can be only one. While it handles a request, it needs a SIGINT now and then: see `Supervisor`."""

    def __init__(self) -> None:
        self._supervisor = Supervisor()
        self._processes = Processes()
        self._running: dict[int, tuple[Process, Respond]] = {}
        self._home = os.getcwd()
        self._can_look = False
        self.node = SharedNode(self._processes, self._supervisor)
        handle_signal(SIGINT, self._look)
        speed_up_definitions()
        collect()
        gc.freeze()

    def handle(self, request: str) -> str:
        name, *args = _decode(request)[0]
        return getattr(self, f"_{name}")(*args) or "null"

    def _inode(self, path: str) -> str:
        return encode(str(os.stat(path).st_ino))

    def _close(self) -> None:
        self._supervisor.suspects.clear()
        for number in list(self._running):
            self._end(number)

    def _start(self, number: int, folder: str, modules: list[str], start: dict[str, Any]) -> None:
        if not self._running:
            # The files might have changed.
            for path in [path for path in sys.path_importer_cache if path.startswith(folder)]:
                del sys.path_importer_cache[path]
            linecache.clearcache()
            chdir(folder)
        process = self._processes.create()
        self.node.become(process)
        self.node.use(folder, modules)
        begin: Any = self.node.start_node if "args" in start else self.node.start_caller
        self._running[number] = process, begin(**start)

    def _exchange(self, number: int, message: Any) -> str:
        if gc.get_count()[0] > MAX_NEW_OBJECTS:
            self.node.become(self._processes.idle)
            collect()
        process, respond = self._running[number]
        self.node.become(process)
        self._supervisor.begin()
        self._can_look = True
        try:
            return process.context.run(respond, message)
        finally:
            self._can_look = False

    def _end(self, number: int) -> None:
        self.node.become(self._processes.idle)
        was_stopped = not self._running[number][0].is_alive
        self._running.pop(number)[0].kill()
        if not self._running:
            # Windows can't delete a folder that a process is in.
            chdir(self._home)
            self._processes.undo_patches()
            values.forget_types()
        # An endless loop can leave a lot behind.
        if was_stopped or not self._running:
            collect()

    def _look(self, _: int, frame: FrameType | None) -> None:
        if self._can_look:
            self._can_look = False
            try:
                self.node.look(frame)
            finally:
                self._can_look = True


class SharedNode(Node):
    """Plays every node. As after a fork, each process has its own copy of this object's attributes."""

    def __init__(self, processes: Processes, supervisor: Supervisor) -> None:
        self._processes, self._supervisor = processes, supervisor
        self._turns: Turns | None = None
        self._on_runaway: OnRunaway = lambda *_: None
        processes.replace_signals()
        super().__init__()
        self._chances = Chances()
        load_packages()
        self._rewrite_imports()
        vars(builtins).update({CHECK: processes.check_alive, RUN: run_in_steps})
        vars(os)["chdir"] = self._change_folder
        sys.addaudithook(self._audit)
        parts = self, self._clock, self._channel, self._guard, self._blocking, self._output, self._hashing
        processes.install(parts, [random._inst, self._entropy.source])

    def become(self, process: Process) -> None:
        self._processes.switch(process, self._is_learners)

    def start_node(self, main: str, **start: Any) -> Respond:
        """Returns a function that takes a turn. The arguments are those of `run`."""
        turns = self._turns = Turns(self.leave)
        self._begin(main, **start)
        self._channel.open(turns)
        self._channel.is_listening = True
        program: Any = None

        def resume() -> None:
            nonlocal program
            self._channel.is_listening = False
            self._supervisor.limit(TEST_CASES_CPU_S, lambda _: self.leave(TOO_SLOW))
            with contextlib.suppress(Ended):
                if program:
                    events, turns.events = turns.events, []
                    program.send(events)
                else:
                    program = self._run_main(main)
                    program.send(None)
                    for name in self._processes.undo_patches():
                        self.leave(f"a replacement for {name}")

        def respond(message: Any) -> str:
            now, events = message
            self._clock.advance(now / 1000)
            return encode(turns.next(now, events, resume))

        return respond

    def start_caller(self, epoch: float) -> Respond:
        """Returns a function that takes a line of `perform`'s inbox."""
        outbox = io.BytesIO()
        take = self._prepare_calls(outbox, epoch)

        def respond(message: Any) -> str:
            outbox.seek(outbox.truncate(0))
            try:
                self._processes.check_alive()
                take(message)
            except BaseException:  # It would have ended a real process, too.
                self._processes.current.kill()
            asyncio._set_running_loop(None)
            self._chances.fix(None)
            return outbox.getvalue().partition(b"\n")[0].decode()

        return respond

    def look(self, frame: FrameType | None) -> None:
        if not self._processes.current.is_alive:
            # It has managed to catch the exception.
            if self._learners_place(frame)[0]:
                raise Ended
        elif not self._channel.is_listening:
            self._supervisor.look(self._channel, self._on_runaway, frame, self._learners_place(frame))

    def leave(self, what: str) -> NoReturn:
        """Ends a program for something that only a process of its own could do."""
        self._processes.check_alive()
        if self._turns:
            self._turns.forget()
        else:
            self._guard.notice(what)
        self._end("unsupported", what, *self._learners_place(sys._getframe()))

    async def _run_main(self, main: str) -> NoReturn:
        try:
            self._watch_node(io.BytesIO())
            spec: Any = importlib.util.find_spec(main)
            if spec is None or spec.submodule_search_locations is not None:
                self.leave("a main module that isn't a file")
            module = sys.modules["__main__"] = importlib.util.module_from_spec(spec)
            module.__name__, sys.argv[0] = "__main__", spec.origin
            code = compile_module(spec.loader.get_data(spec.origin), spec.origin, is_main=True)
            if rest := eval(code, vars(module)):
                await rest
        except BaseException as error:
            self._processes.check_alive()
            self._finish(error)
        self._finish(None)

    def _create_loop(self, kind: type[VirtualEventLoop] = VirtualEventLoop) -> VirtualEventLoop:
        if not self._turns:
            return super()._create_loop(kind)
        loop = super()._create_loop(SteppedLoop)
        what = "an event loop that isn't started by asyncio.run() at the top level of the main file"
        vars(loop)["run_forever"] = lambda: self.leave(what)
        return loop

    def _load_for_functions(self) -> None:
        super()._load_for_functions()
        self._processes.check_alive()

    def _start_watchdog(
        self, outbox: IO[bytes], on_runaway: OnRunaway, on_large: Callable[[], object]
    ) -> Supervisor:
        self._on_runaway = on_runaway
        return self._supervisor

    def _end(self, *action: Any) -> NoReturn:
        self._processes.check_alive()
        super()._end(*action)

    def _stop(self) -> NoReturn:
        self._processes.current.kill()
        raise Ended

    def _change_folder(self, path: Any) -> None:
        if os.path.abspath(path) != self._folder:
            self.leave("os.chdir")

    def _audit(self, event: str, args: tuple[Any, ...]) -> None:
        if (event in CHANGES or (event == "open" and args[2] & os.O_TRUNC)) and self._turns:
            self._processes.check_alive()
            self._turns.note_changed_file()

    def _rewrite_imports(self) -> None:
        loaders: Any = SourceFileLoader
        real_compile, real_stats = loaders.source_to_code, loaders.path_stats

        def source_to_code(loader: Any, source: Any, path: str, *args: Any, **options: Any) -> Any:
            if self._is_learners(path):
                return compile_module(source.encode() if isinstance(source, str) else source, path)
            return real_compile(loader, source, path, *args, **options)

        def path_stats(loader: Any, path: str) -> Any:
            if self._is_learners(path):
                raise OSError("The code in __pycache__ hasn't been rewritten.")
            return real_stats(loader, path)

        loaders.source_to_code, loaders.path_stats = source_to_code, path_stats
