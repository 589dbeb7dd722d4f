"""Notices when a program leaves the simulation, so that it never gets a wrong verdict."""

import contextlib
import importlib
import os
import re
import selectors
import signal
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from types import BuiltinFunctionType
from typing import Any, NoReturn

ENDLESS_WAIT = "a call that waits without a timeout"
SPINS = "a busy loop"
OTHER_FILE = "a file outside DATA_DIR"

# What Python reports to audit hooks (PEP 578), in words that learners know.
AUDITED = {
    "socket.connect": "a socket of its own",
    "socket.bind": "a socket of its own",
    "socket.sendto": "a socket of its own",
    "socket.sendmsg": "a socket of its own",
    "socket.getaddrinfo": "a socket of its own",
    "sqlite3.connect": "an SQLite database",
    "mmap.__new__": "a file mapped into memory",
}
# Ways to reach the disk that the simulation can't see: flags of `os.open`, macOS's F_FULLFSYNC and F_BARRIERFSYNC,
# and the databases in C behind `dbm` and `shelve`.
SYNC_FLAGS = getattr(os, "O_SYNC", 0) | getattr(os, "O_DSYNC", 0)
SYNC_COMMANDS = (51, 85)
DATABASES = ("_dbm", "_gdbm")
# The events that change files, and how many of their first arguments are paths.
CHANGES = {"os.remove": 1, "os.rmdir": 1, "os.truncate": 1, "shutil.rmtree": 1, "os.rename": 2, "os.link": 2}

# The modules that reach the operating system, and their built-in functions that can stay as they are. Any other
# one leaves the simulation, unless the simulation has replaced it.
HARMLESS = {
    "time": "clock_getres|get_clock_info|mktime|strptime",
    "os": """W[A-Z]+|access|chdir|f?ch(mod|own)|close|(process_)?cpu_count|device_encoding|dup|fspath|[fl]?stat
        |f?statvfs|f?truncate|[gs]et_(blocking|inheritable)|get_terminal_size|getcwdb?|gete?[gu]id|getlogin|isatty
        |link|(list|scan|mk|rm)dir|listxattr|lseek|open|pipe|p?read(v|into|link)?|pwrite|writev|putenv|unsetenv
        |register_at_fork|remove|rename|replace|sched_getaffinity|sendfile|copy_file_range|strerror|sysconf|umask
        |uname|unlink|utime""",
    "socket": "close|dup|[gs]etdefaulttimeout|gethostname|get(proto|serv)by.*|hton.|ntoh.|inet_.*|CMSG_.*",
    "signal": "default_int_handler|raise_signal|set_wakeup_fd|siginterrupt|strsignal",
    "select": "",
    "_thread": "(?!start|interrupt|exit).*",
    "_posixsubprocess": "",
}


class Guard:
    """Watches a process for actions that aren't simulated."""

    def __init__(self) -> None:
        self.report: Callable[[str], NoReturn] | None = None
        """Ends the process, so that no `except` can hide what happened. None while dsc's own code runs."""
        self.own_paths: list[str] = []
        """The files and folders that belong to this process alone."""
        # Other paths, and whether they're debug files. A program that reads one of those expects it to be real.
        self._is_debug_file: dict[str, bool] = {}

    def install(self) -> None:
        """Call this after the simulation has replaced what it simulates."""
        # Python finds this folder by writing a file.
        tempfile.gettempdir()
        sys.addaudithook(self._audit)
        for module, name in real_functions():
            self._forbid(module, name, f"{module.__name__}.{name}")
        self._forbid(threading.Thread, "start", "a thread")
        self._forbid(subprocess.Popen, "__init__", "a child process")
        # Events, queues, semaphores, and futures all wait here.
        self._forbid(threading.Condition, "wait", "a call that waits for another thread")
        self._forbid(threading.Condition, "wait", ENDLESS_WAIT, lambda _, timeout=None: timeout is None)
        # Audit hooks hear of these only after the host was looked up, which fails for a simulated node's name.
        for name in ("bind", "connect", "connect_ex", "listen", "sendto"):
            self._forbid(socket.socket, name, "a socket of its own")
        self._forbid(selectors._BaseSelectorImpl, "__init__", "a selector or an event loop of its own")
        self._forbid(
            signal, "signal", "SIGALRM", lambda number, _: number == getattr(signal, "SIGALRM", None)
        )
        # The simulation has only some of a node's variables, and none for a function that's called directly.
        self._forbid(os._Environ, "__getitem__", "an environment variable that isn't set here", _is_missed)

    def notice(self, what: str) -> NoReturn:
        """Ends the program, because it uses something that isn't simulated: "a thread"."""
        assert self.report is not None
        self.report(what)

    def outside(self, file: Any) -> str | None:
        """The absolute path of a file, unless it's the process's own, or is already open."""
        if self.report is None or isinstance(file, int) or file == os.devnull:
            return None
        path = os.path.abspath(os.fsdecode(file))
        return None if any((path + os.sep).startswith(own + os.sep) for own in self.own_paths) else path

    def note_debug_file(self, path: str, is_debug_file: bool = True) -> None:
        """Notes that a file outside is written as a debug file, or is read. It can't be both."""
        if self._is_debug_file.setdefault(path, is_debug_file) != is_debug_file:
            self.notice(OTHER_FILE)

    def _forbid(self, owner: Any, name: str, what: str, when: Callable[..., bool] | None = None) -> None:
        real = getattr(owner, name)

        def guarded(*args: Any, **options: Any) -> Any:
            if self.report is not None and (when is None or when(*args, **options)):
                self.report(what)
            return real(*args, **options)

        setattr(owner, name, guarded)

    def _audit(self, event: str, args: tuple[Any, ...]) -> None:
        if self.report is None:
            return
        if event in AUDITED:
            self.report(AUDITED[event])
        elif event == "open" and args[2] & SYNC_FLAGS:
            self.report("a file opened with O_SYNC or O_DSYNC")
        elif event == "fcntl.fcntl" and args[1] in SYNC_COMMANDS:
            self.report("F_FULLFSYNC")
        elif event == "import" and args[0] in DATABASES:
            self.report("a dbm database")
        elif event in ("tempfile.mkstemp", "tempfile.mkdtemp"):
            self.own_paths.append(os.path.abspath(os.fsdecode(args[0])))
        elif event == "open" and (path := self.outside(args[0])):
            if not args[2] & (os.O_WRONLY | os.O_RDWR):
                self.note_debug_file(path, is_debug_file=False)
            # A temporary file can be opened by the name of its folder.
            elif not os.path.isdir(path):
                self.report(OTHER_FILE)
        # While it removes a folder, Python has only relative names, and the folder's descriptor.
        elif event in CHANGES and (event == "os.truncate" or args[-1] in (None, -1)):
            if any(map(self.outside, args[: CHANGES[event]])):
                self.report(OTHER_FILE)


def real_functions() -> Iterator[tuple[Any, str]]:
    """The built-in functions that are neither harmless nor replaced, each as its module and its name."""
    for module_name, harmless in HARMLESS.items():
        with contextlib.suppress(ImportError):
            module = importlib.import_module(module_name)
            is_harmless = re.compile(f"_.*|{harmless}", re.VERBOSE).fullmatch
            for name, value in list(vars(module).items()):
                if isinstance(value, BuiltinFunctionType) and not is_harmless(name):
                    yield module, name


def refuse_the_rest(simulated: type[Any], real: type[Any], inherited: str, called: str) -> None:
    """Makes each public method of a real class leave the simulation, unless the simulated class defines it.

    Args:
        simulated: Its objects have a `_guard`.
        inherited: A pattern for the methods that it can inherit.
        called: What learners call such an object.
    """
    for name in dir(real):
        if name not in vars(simulated) and not re.fullmatch(f"_.*|{inherited}", name, re.VERBOSE):
            setattr(
                simulated, name, lambda self, *_, _name=name, **__: self._guard.notice(f"{called}.{_name}")
            )


def _is_missed(environment: Any, name: str) -> bool:
    """Whether `os.environ[name]` fails. Python's own modules expect that, and so do `get` and `in`."""
    caller = sys._getframe(2).f_code.co_filename
    is_pythons = caller.startswith(("<frozen", os.path.dirname(os.__file__), sys.prefix))
    return not is_pythons and environment.encodekey(name) not in environment._data
