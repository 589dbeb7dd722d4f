"""A node: the learner's program, and what it gets in place of an operating system."""

import asyncio
import contextlib
import gc
import importlib
import io
import json
import os
import runpy
import sys
import traceback
import warnings
from collections.abc import Sequence
from types import FrameType
from typing import IO, Any, NoReturn

from simulation.alone import Alone
from simulation.blocking import BlockingCalls
from simulation.channel import Channel, Pipes, SimulationEnded
from simulation.clock import Clock
from simulation.dataclass_speed import speed_up_asdict
from simulation.entropy import Entropy
from simulation.event_loop import VirtualEventLoop
from simulation.functions import Functions
from simulation.identity import number_objects
from simulation.loading import PACKAGES, forget_modules, load_in_advance
from simulation.unsimulated import Guard
from simulation.values import NotCallable
from simulation.watchdog import MAX_CPU_S, Watchdog

_end_process = os._exit

# How much CPU time one list of scenarios can take, in s. The watchdog gets the first chance, because it names the line.
SCENARIOS_CPU_S = MAX_CPU_S + 2


class Node:
    """Created before any of the learner's code is loaded, so that this code finds the replacements
    when it looks for the clock or the event loop. Each process that runs a node has its own copy.
    """

    def __init__(self) -> None:
        self._folder = ""
        self._clock = Clock()
        self._channel = Channel(self._clock)
        self._blocking = BlockingCalls(self._clock, self._channel)
        self._entropy = Entropy()
        self._guard = Guard()
        self._install()

    def _install(self) -> None:
        """Replaces the parts of Python that depend on the operating system."""
        number_objects()
        speed_up_asdict()
        self._clock.install()
        self._entropy.install()
        self._blocking.install()
        self._guard.install()
        os._exit = self._exit
        with warnings.catch_warnings(action="ignore"):
            policy: Any = asyncio.get_event_loop_policy()
        policy._loop_factory = lambda: VirtualEventLoop(
            self._clock, self._channel, self._blocking, self._guard
        )

    def load_packages(self) -> None:
        """Loads the course's packages, which takes up most of the startup time."""
        for package in PACKAGES:
            # If it's missing, the nodes will say so.
            with contextlib.suppress(ImportError):
                importlib.import_module(package)

    def use(self, folder: str) -> None:
        """Makes imports find the learner's code in this folder."""
        self._folder = sys.path[0] = folder

    def load(self, folder: str, modules: Sequence[str]) -> None:
        """Loads modules of the learner's code, for all nodes that will run it.

        Args:
            folder: The learner's code.
        """
        self.use(folder)
        os.chdir(folder)
        self._guard.is_active = True
        load_in_advance(folder, modules, self._clock, self._entropy)
        self._guard.is_active = False

    def run(
        self,
        inbox: IO[bytes],
        outbox: IO[bytes],
        args: Sequence[str],
        env: dict[str, str],
        seed: int,
        epoch: float,
    ) -> NoReturn:
        """Runs the program to its end, and then ends the process.

        Args:
            inbox: The pipe from the simulation.
            outbox: The pipe to the simulation.
            args: The command line of the learner's `main.py`.
            epoch: When the simulation began, in s since 1970.
        """
        self._clock.epoch = epoch
        self._entropy.begin(seed)
        os.environ.clear()
        os.environ.update(env)
        sys.argv = ["main.py", *args]
        sys.stdout = sys.stderr = Output(self._channel)
        self._guard.report = self._report_unsimulated
        self._guard.is_active = True
        try:
            self._channel.open(Pipes(inbox, outbox))
            Watchdog(self._channel, self._report_endless, self._report_blocked).start()
            runpy.run_module("main", run_name="__main__", alter_sys=True)
        except SimulationEnded:
            _end_process(0)
        except SystemExit as exit:
            if exit.code is not None and not isinstance(exit.code, int):
                print(exit.code)
            self._exit(exit.code if isinstance(exit.code, int) else int(exit.code is not None))
        except BaseException as error:
            place = error.__traceback__
            # Print only the program's own frames, as Python would if it ran the program itself.
            while place and place.tb_next and not self._is_learners(place.tb_frame.f_code.co_filename):
                place = place.tb_next
            traceback.print_exception(error.with_traceback(place))
            self._exit(1)
        self._exit(0)

    def perform(self, inbox: IO[bytes], outbox: IO[bytes], epoch: float) -> NoReturn:
        """Calls the program's functions until the inbox is closed, and then ends the process.

        Args:
            inbox: Has a list of scenarios on each line, as JSON. `null` makes the modules load again.
            outbox: Gets a line of JSON for each list: `outcomes`, and `endless` or `notCallable` if not all
                scenarios have ended. In that case, the process ends.
        """
        sys.stdout = sys.stderr = output = io.StringIO()
        self._clock.epoch = epoch
        functions = Functions(self._clock, self._entropy, output)

        def answer(**why: Any) -> None:
            watchdog.lift_limit()
            # The watchdog must not blame the program for the time that dsc takes.
            self._channel.is_listening = True
            line = json.dumps({"outcomes": functions.outcomes, **why}, check_circular=False)
            outbox.write(line.encode() + b"\n")
            outbox.flush()

        def give_up(**why: Any) -> NoReturn:
            answer(**why)
            _end_process(0)

        def report_endless(frame: FrameType | None) -> NoReturn:
            give_up(endless=self._learners_place(frame))

        self._guard.report = lambda what: give_up(notCallable=what)
        self._guard.is_active = True
        self._channel.is_listening = True
        watchdog = Watchdog(self._channel, report_endless, report_endless)
        watchdog.start()
        for scenarios in map(json.loads, inbox):
            if scenarios is None:
                forget_modules(self._folder)
                continue
            # A loop that lets time pass, like one with `time.sleep` or `asyncio.sleep(0)`, always ends its turn.
            watchdog.limit(SCENARIOS_CPU_S, lambda _: give_up(notCallable="it takes too long"))
            self._channel.open(Alone())
            try:
                # Only for now, because Windows can't delete a folder that a process is in.
                with contextlib.chdir(self._folder):
                    functions.perform(scenarios)
            except NotCallable as error:
                give_up(notCallable=str(error))
            answer()
            # The next scenarios reuse this memory, which is much cheaper than getting more from the system.
            gc.collect(0)
        _end_process(0)

    def _exit(self, status: int) -> NoReturn:
        self._end("exit", status)

    def _end(self, *action: Any) -> NoReturn:
        self._channel.do(*action)
        self._channel.leave()
        _end_process(0)

    def _report_unsimulated(self, what: str) -> NoReturn:
        self._end("unsimulated", what, *self._learners_place(sys._getframe()))

    def _report_blocked(self, frame: FrameType | None) -> NoReturn:
        self._end("unsimulated", "a call that blocks outside the simulation", *self._learners_place(frame))

    def _report_endless(self, frame: FrameType | None) -> NoReturn:
        frames = [each for each in traceback.extract_stack(frame) if self._is_learners(each.filename)]
        lines = ["Traceback (most recent call last):\n", *traceback.format_list(frames)]
        print(*lines, f"EndlessLoop: this ran for {MAX_CPU_S} s without waiting for anything", sep="")
        self._exit(1)

    def _learners_place(self, frame: FrameType | None) -> tuple[str, int] | tuple[None, None]:
        """The innermost line of the learner's code that led to this frame."""
        while frame is not None:
            file = frame.f_code.co_filename
            if self._is_learners(file):
                return file.removeprefix(self._folder + os.sep).replace(os.sep, "/"), frame.f_lineno
            frame = frame.f_back
        return None, None

    def _is_learners(self, file: str) -> bool:
        return file.startswith(self._folder + os.sep) and "site-packages" not in file.split(os.sep)


class Output(io.TextIOBase):
    """stdout and stderr."""

    def __init__(self, channel: Channel) -> None:
        self._channel = channel

    def writable(self) -> bool:
        return True

    def write(self, text: str) -> int:
        self._channel.print(text)
        return len(text)
