"""Runs `forking` in a process whose objects have the same addresses in every run."""

import ctypes
import os
import sys

ADDR_NO_RANDOMIZE = 0x0040000
"""From Linux's sys/personality.h."""


def fix_addresses() -> None:
    """Restarts this process without random addresses, if the system can do that. Numbering objects isn't
    enough, because it doesn't cover functions, or the addresses that `id` and `repr` show.
    """
    if sys.platform != "linux":
        return
    personality = ctypes.CDLL(None).personality
    current = personality(0xFFFFFFFF)
    if current == -1 or current & ADDR_NO_RANDOMIZE or personality(current | ADDR_NO_RANDOMIZE) == -1:
        return
    if personality(0xFFFFFFFF) & ADDR_NO_RANDOMIZE:
        os.execv(sys.executable, sys.orig_argv)


if __name__ == "__main__":
    fix_addresses()
    # Loaded only now, because the restart would have to load it again.
    from simulation.forking import main

    main(*sys.argv[1:])
