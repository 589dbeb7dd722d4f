"""Python loads this before a node's own code, so that dsc can ask where it's stuck, and send it a SIGTERM on Windows.

See src/stack/process/stuck.ts and src/machine/processes/windows.ts.
"""

import os
import sys
from _thread import get_ident, start_new_thread
from time import sleep

LOOK_EVERY_S = 0.025
SAMPLES = 4
# A main thread that stays in these is waiting for requests, as it should.
IDLE_MODULES = ("asyncio", "selectors", "socketserver")


def raise_sigterm_once_deleted(file: str) -> None:
    import signal

    while os.path.exists(file):
        sleep(LOOK_EVERY_S)
    if signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
        os._exit(128 + signal.SIGTERM)
    signal.raise_signal(signal.SIGTERM)


def say_where_once_created(file: str, main_thread: int) -> None:
    while True:
        sleep(2 * LOOK_EVERY_S)
        if os.path.exists(file):
            with open(f"{file}.txt", "w", encoding="utf-8") as response:
                response.write(describe_stuck(main_thread))
            os.remove(file)


def describe_stuck(thread: int) -> str:
    """A traceback of the calls that don't return. Those inside them can be helpers that a loop uses."""
    import traceback

    lasting = [call for call, _ in traceback.walk_stack(sys._current_frames()[thread])]
    for _ in range(SAMPLES):
        sleep(0.001)
        running = [call for call, _ in traceback.walk_stack(sys._current_frames()[thread])]
        lasting = [call for call in lasting if call in running]
    if not lasting or lasting[0].f_globals.get("__name__", "").partition(".")[0] in IDLE_MODULES:
        return ""
    calls = "".join(traceback.format_stack(lasting[0]))
    return (
        f"Traceback (most recent call last):\n{calls}Stuck: this code keeps the node from doing anything else"
    )


if folder := os.environ.get("DSC_SIGTERM_FOLDER"):
    _file = os.path.join(folder, str(os.getpid()))
    open(_file, "w").close()
    start_new_thread(raise_sigterm_once_deleted, (_file,))
if _stuck_file := os.environ.get("DSC_STUCK_FILE"):
    start_new_thread(say_where_once_created, (_stuck_file, get_ident()))
