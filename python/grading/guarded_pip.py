"""Runs pip for `dsc grade`, so that it can't run any of the code that it downloads. Takes pip's arguments.

`--only-binary` isn't enough for that. If a wheel depends on the URL of a source distribution, pip builds it anyway.
A wheel can also replace one of pip's own modules that pip hasn't imported yet.
"""

import os
import runpy
import sys
import time
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType

BEGAN = time.time()


def refuse_processes(event: str, _arguments: tuple[object, ...]) -> None:
    """An audit hook (PEP 578). pip builds a package only in another process (PEP 517)."""
    if event == "subprocess.Popen":
        raise PermissionError("dsc grade installs only wheels, because a build would run the package's code")


class RefuseNewModules:
    """A finder that refuses each module whose file has changed since pip started, and leaves the rest to Python."""

    @staticmethod
    def find_spec(
        name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path)
        files = [spec.origin, spec.cached] if spec else []
        if any(file and os.path.exists(file) and os.stat(file).st_ctime >= BEGAN for file in files):
            raise ImportError(f"a package has replaced the module {name} while pip was running")
        return None


# Otherwise, pip's own imports would change cached files.
sys.dont_write_bytecode = True
sys.addaudithook(refuse_processes)
sys.meta_path.insert(0, RefuseNewModules)
runpy.run_module("pip", run_name="__main__", alter_sys=True)
