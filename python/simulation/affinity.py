"""Keeps nodes on the same CPU as the thread that simulates them.

The two take turns thousands of times a second. On separate CPUs, each would have to wake up the
other's CPU every time, which can take longer than the turn itself, especially in a virtual machine.
"""

import os
import sys
from collections.abc import Sequence
from contextlib import suppress


def pin(ids: Sequence[int], lane: int | None) -> None:
    """Limits processes and threads, and those they start, to a single CPU, if the system allows it.

    Args:
        ids: The system's ids of the processes and threads.
        lane: Different lanes get different CPUs while there are enough. None lifts the limit.
    """
    if sys.platform != "linux":
        return
    cpus = sorted(os.sched_getaffinity(0))
    if lane is not None:
        # Another dsc on the same machine begins at another CPU.
        cpus = [cpus[(os.getppid() + lane) % len(cpus)]]
    for each in ids:
        with suppress(OSError):
            os.sched_setaffinity(each, cpus)
