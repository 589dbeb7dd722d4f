"""How much memory this process uses, and which line keeps taking more."""

import ctypes
import sys
import tracemalloc
from collections.abc import Callable

if sys.platform != "win32":
    import resource

MB = 2**20
# How much memory a node can take, in MB. It's what a container has in all.
MAX_MB = 256
# After that, a line that takes this much more is a leak, in MB.
LEAK_MB = 16
# How many calls are recorded for each allocation.
FRAMES = 12


def used_mb() -> float:
    """On Windows, it's the current amount, and elsewhere, the most so far."""
    if sys.platform == "win32":
        # PROCESS_MEMORY_COUNTERS, from psapi.h. Word 7 is PagefileUsage, and -1 is this process.
        counters = (ctypes.c_size_t * 9)()
        ctypes.windll.psapi.GetProcessMemoryInfo(ctypes.c_void_p(-1), counters, ctypes.sizeof(counters))
        return float(counters[7] / MB)
    most = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return most / MB if sys.platform == "darwin" else most / 1024


def reserved_on_mac() -> int:
    """The size of this process's address space, in bytes. It's hundreds of GB from the start."""
    # struct proc_taskinfo, from proc_info.h. Word 0 is pti_virtual_size, and 4 is PROC_PIDTASKINFO.
    info = (ctypes.c_uint64 * 12)()
    system = ctypes.CDLL(None)
    # `os.getpid` is simulated.
    system.proc_pidinfo(system.getpid(), 4, ctypes.c_uint64(0), info, ctypes.sizeof(info))
    return int(info[0])


def find_leak(is_learners: Callable[[str], bool]) -> tuple[str, int] | None:
    """Call this repeatedly. Returns the learner's line that has kept `LEAK_MB` since the first call, if one has."""
    if not tracemalloc.is_tracing():
        tracemalloc.start(FRAMES)
    if tracemalloc.get_traced_memory()[0] < LEAK_MB * MB:
        return None
    snapshot = tracemalloc.take_snapshot()
    tracemalloc.stop()
    largest = snapshot.statistics("traceback")[0]
    calls = [(call.filename, call.lineno) for call in largest.traceback if is_learners(call.filename)]
    return calls[-1] if calls else None
