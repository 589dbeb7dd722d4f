"""Serves the driver's requests, one on each line.

    python -m simulation.together <folder> [<pipe>]

They come from stdin, or from a named pipe on Windows. The folder is for temporary files, and is removed at the end.
"""

import contextlib
import faulthandler
import os
import shutil
import sys
import tempfile
from _thread import interrupt_main, start_new_thread
from os import _exit as end_process
from time import sleep
from typing import IO

from simulation.forking import take_standard_streams
from simulation.together.driver import Driver
from simulation.watchdog import EVERY_S

# Nothing can interrupt a library that blocks or computes, so a request that takes this long ends the process, in s.
LAST_REAL_S = 50
PIPE_BYTES = 2**20

# Counts the beginnings and ends of requests, so it's odd during one.
steps = 0


def connect() -> tuple[IO[bytes], IO[bytes]]:
    if sys.platform == "win32":
        import _winapi
        import msvcrt

        pipe = _winapi.CreateNamedPipe(
            sys.argv[2], _winapi.PIPE_ACCESS_DUPLEX, 0, 1, PIPE_BYTES, PIPE_BYTES, 0, 0
        )
        # It's an error if the other end got there first.
        with contextlib.suppress(OSError):
            _winapi.ConnectNamedPipe(pipe, False)
        descriptor = msvcrt.open_osfhandle(pipe, os.O_BINARY)
        return open(descriptor, "rb"), open(descriptor, "wb", closefd=False)
    return take_standard_streams()


def keep_interrupting() -> None:
    """Stands in for the timer that Windows doesn't have."""
    seen = None
    while True:
        if steps != seen or steps % 2 == 0:
            faulthandler.dump_traceback_later(LAST_REAL_S, exit=True, file=nowhere)
        seen = steps
        sleep(EVERY_S)
        interrupt_main()


folder = tempfile.tempdir = sys.argv[1]
nowhere = os.open(os.devnull, os.O_WRONLY)
faulthandler.dump_traceback_later(LAST_REAL_S, exit=True, file=nowhere)
requests, responses = connect()
faulthandler.cancel_dump_traceback_later()
driver = Driver()
start_new_thread(keep_interrupting, ())
with contextlib.suppress(OSError):
    for request in requests:
        steps += 1
        responses.write(driver.handle(request.decode()).encode() + b"\n")
        responses.flush()
        steps += 1
driver.handle('["close"]')
shutil.rmtree(folder, ignore_errors=True)
end_process(0)
