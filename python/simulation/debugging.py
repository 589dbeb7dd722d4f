"""Carries out one test case in virtual time, with a real terminal, real threads, and no watchdog.

    python -m simulation.debugging <file>

The file has a `DebuggedCall` (src/verify/functions/calling/debugged-call.ts), as JSON.
"""

import contextlib
import importlib
import json
import os
import pdb
import sys
import time
import types
from pathlib import Path
from typing import Any

from simulation.other_loops import replace_loops

# An editor's debugger runs in this process, and has to keep the real clock. Later imports get a copy.
sys.modules["time"] = types.ModuleType("time")
vars(sys.modules["time"]).update(vars(time))

call = json.loads(Path(sys.argv[1]).read_bytes())


def is_learners(frame: types.FrameType) -> bool:
    return frame.f_code.co_filename.startswith(call["folder"] + os.sep)


class Debugger(pdb.Pdb):
    """Stops only in the learner's code."""

    def stop_here(self, frame: types.FrameType) -> bool:
        return is_learners(frame) and super().stop_here(frame)

    def user_exception(self, frame: types.FrameType, exc_info: Any) -> None:
        if is_learners(frame):
            super().user_exception(frame, exc_info)

    def do_quit(self, arg: str) -> Any:
        """Ends the call. An exception would only count as its result."""
        sys.stdout.flush()
        os._exit(0)

    do_q = do_exit = do_quit
    do_EOF = pdb.Pdb.do_continue


def stop_at_beginning(frame: types.FrameType, event: str, _: object) -> None:
    code, stop = frame.f_code, call["stop"]
    # A coroutine is called again after each `await`.
    is_new = event == "call" and frame.f_lineno <= stop["line"]
    if is_new and (code.co_filename, code.co_name) == (stop["path"], stop["name"]):
        Debugger().set_trace(frame)


def perform() -> None:
    from simulation import (
        alone,
        blocking,
        channel,
        clock,
        entropy,
        event_loop,
        functions,
        identity,
        unsimulated,
        values,
    )

    now, chance, guard = clock.Clock(), entropy.Entropy(), unsimulated.Guard()
    turns = channel.Channel(now)
    calls = blocking.BlockingCalls(now, turns, guard)
    real_getpid = os.getpid
    identity.number_objects()
    now.install()
    chance.install()
    os.getpid = real_getpid
    vars(sys.modules["time"])["sleep"] = calls._sleep
    replace_loops(lambda: event_loop.VirtualEventLoop(now, turns, calls, guard))
    now.begin(call["epoch"])
    turns.open(alone.Alone())
    performer = functions.Functions(now, chance)
    sys.path[0] = call["folder"]
    with contextlib.suppress(Exception):
        for module in call["modules"]:
            importlib.import_module(module)
    test_case = json.loads(json.dumps(call["testCase"]), object_hook=values.read_floats)
    if "stop" in call:
        sys.setprofile(stop_at_beginning)
    performer.perform([test_case])


pdb.Pdb = Debugger  # type: ignore[misc]
os.environ.update(NODE_ID="node1", DATA_DIR=os.path.dirname(sys.argv[1]))
with contextlib.chdir(call["folder"]):
    perform()
print(call.get("ending", ""), end="")
