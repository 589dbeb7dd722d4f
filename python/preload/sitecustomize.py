"""On Windows, Python loads this before a node's own code, so that dsc can send it a SIGTERM.

See src/machine/processes/windows.ts.
"""

import os
import signal
import threading
import time
from pathlib import Path

LOOK_EVERY_S = 0.025


def raise_sigterm_once_deleted(file: Path) -> None:
    while os.path.exists(file):
        time.sleep(LOOK_EVERY_S)
    if signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
        os._exit(128 + signal.SIGTERM)
    signal.raise_signal(signal.SIGTERM)


_file = Path(os.environ["DSC_SIGTERM_FOLDER"], str(os.getpid()))
_file.touch()
threading.Thread(target=raise_sigterm_once_deleted, args=[_file], daemon=True).start()
