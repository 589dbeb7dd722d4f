"""What programmers put in their files works in the simulation as it does in real Python, or leaves it."""

import json
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from typing import Any

from counterpart import TOGETHER, Host

MAIN = """
import asyncio

async def main():
    import learner
    await learner.work()

asyncio.run(main())
"""
IMPORTS = "import asyncio, logging, os, signal, socket, sys, threading, time; from pathlib import Path"
# The numbers of a program's first lines, in `learner.py`.
TOP, BODY = 2, 4
OTHER_FILE = "a file outside DATA_DIR"
WAITS = "a call that waits for another thread"
SOCKET = "a socket of its own"

folder: Path
host: Host


def setUpModule() -> None:
    global folder, host
    folder = Path(os.path.realpath(unittest.enterModuleContext(tempfile.TemporaryDirectory())))
    (folder / "main.py").write_text(MAIN)
    host = Host(folder)
    unittest.addModuleCleanup(host.close)


def write(top: str, body: str, **others: str) -> None:
    """Replaces the learner's code with a module that has `top` and the function `work`, and with other modules."""
    for file in folder.iterdir():
        if file.name != "main.py":
            file.unlink()
    work = textwrap.indent(textwrap.dedent(body), "    ")
    (folder / "learner.py").write_text(f"{IMPORTS}\n{textwrap.dedent(top)}\nasync def work():\n{work}\n")
    for name, code in others.items():
        (folder / f"{name}.py").write_text(code)
    host.load(folder, ["learner"])


def in_a_node() -> tuple[list[Any], str]:
    node = host.start(env={"NODE_ID": "node1"})
    return node.run()[-1], node.output


def in_real_python() -> tuple[list[Any], str]:
    command = [sys.executable, "-B", "-u", "-m", "main"]
    ended = subprocess.run(
        command,
        cwd=folder,
        env={"NODE_ID": "node1"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    return ["exit", ended.returncode], ended.stdout


def printed_by_a_call(texts: dict[str, str] | None = None) -> str:
    response = host.call("learner", "work", texts)
    [outcome] = response.pop("outcomes")
    assert not response and "threw" not in outcome["calls"][0], (response, outcome)
    return "".join(f"{text}\n" for kind, text, _ in outcome["events"] if kind == "print")


EVERYDAY = {
    "logging": (
        """
        logging.basicConfig(level=logging.INFO, format="%(name)s %(message)s")
        logging.Formatter.converter = time.gmtime
        log = logging.getLogger(__name__)
        log.addHandler(logging.StreamHandler(sys.stdout))
        log.handlers[0].setFormatter(logging.Formatter("%(asctime).2s %(message)s"))
        """,
        "log.info('grüß %s', 1); log.debug('no'); logging.error('root')",
    ),
    "a logger in a module that each node loads itself": (
        "log = logging.getLogger('x'); log.addHandler(logging.StreamHandler()); NODE = os.environ['NODE_ID']",
        "log.warning(NODE)",
    ),
    "logging without handlers": ("print('loaded')", "logging.getLogger('x').warning('last resort')"),
    "other ways to print": (
        "import pprint, traceback; from sys import stderr; sys.stdout.reconfigure(line_buffering=True)",
        """
        pprint.pprint({'a': 1}); print('early', file=stderr); print('original', file=sys.__stdout__)
        sys.stdout.buffer.write(b'bytes\\n'); os.write(2, b'descriptor\\n')
        with open(sys.stdout.fileno(), 'w', closefd=False) as out: out.write('reopened\\n')
        print(sys.stdout.isatty(), sys.stdout.encoding)
        try: raise KeyError(1)
        except KeyError: traceback.print_exc(limit=0)
        """,
    ),
    "clocks and randomness": (
        """
        import datetime as dt, pickle, random, secrets, uuid, zoneinfo
        class Timer: now = time.perf_counter
        """,
        """
        began = Timer().now(), time.monotonic_ns(), dt.datetime.now(dt.UTC)
        await asyncio.sleep(0.01)
        print(Timer().now() > began[0], time.monotonic_ns() > began[1], dt.datetime.now(dt.UTC) > began[2])
        print(len(time.strftime('%H:%M')), len(dt.datetime.now().astimezone().date().isoformat()))
        moments = [dt.datetime.now(), dt.datetime.now().date(), dt.datetime.min + dt.timedelta(1)]
        print(pickle.loads(pickle.dumps(moments)) == moments)
        print(random.SystemRandom().uniform(0, 1) < 1, len(secrets.token_hex(4)), uuid.uuid4().version)
        """,
    ),
    "asyncio": (
        """
        import concurrent.futures, contextvars
        lock, mutex, name = asyncio.Lock(), threading.Lock(), contextvars.ContextVar('name')
        pool = concurrent.futures.ThreadPoolExecutor()
        """,
        """
        name.set('mine'); queue = asyncio.Queue()
        async with lock, asyncio.TaskGroup() as group:
            with mutex: group.create_task(queue.put(await asyncio.to_thread(name.get)))
        print(await queue.get(), await asyncio.get_running_loop().run_in_executor(pool, len, 'ab'))
        try:
            async with asyncio.timeout(0.01): await queue.get()
        except TimeoutError: print('late')
        """,
    ),
    "executors": (
        """
        from concurrent.futures import ThreadPoolExecutor
        def nap(n): time.sleep(0.03 - n / 100); return n
        async def in_order(executor):
            jobs = [asyncio.get_running_loop().run_in_executor(executor, nap, n) for n in range(3)]
            ended = []
            for n, job in enumerate(jobs): job.add_done_callback(lambda _, n=n: ended.append(n))
            await asyncio.gather(*jobs)
            return ended
        """,
        """
        loop = asyncio.get_running_loop()
        with ThreadPoolExecutor(1) as one:
            print(await in_order(one))
            first, second = loop.run_in_executor(one, nap, 0), loop.run_in_executor(one, print, 'canceled')
            second.cancel(); print(await first, await loop.run_in_executor(one, nap, 1))
        try: await in_order(one)
        except RuntimeError as error: print(error)
        loop.set_default_executor(ThreadPoolExecutor(1)); print(await in_order(None))
        """,
    ),
    "classes": (
        """
        import dataclasses, enum, functools, typing
        class Role(enum.StrEnum): LEADER = enum.auto()
        class Mixin: pass
        class Name(Mixin, str): pass
        @typing.runtime_checkable
        class Sized(typing.Protocol):
            def size(self): ...
        @dataclasses.dataclass(slots=True)
        class Box:
            at: float = dataclasses.field(default_factory=time.time)
            def size(self): ...
        cached = functools.cache(str.upper)
        """,
        "print(cached(Role.LEADER), Name('a') in {'a'}, isinstance(Box(), Sized))",
    ),
    "files and the process": (
        "import helper, shutil, tempfile; signal.signal(signal.SIGTERM, print); HERE = Path(__file__).parent",
        """
        print(helper.VALUE, (HERE / 'helper.py').read_text(), Path.cwd() == HERE, os.getenv('DEBUG'))
        with tempfile.TemporaryDirectory() as name, tempfile.NamedTemporaryFile() as file:
            Path(name, 'a').write_text('kept'); os.replace(Path(name, 'a'), Path(name, 'b'))
            shutil.copy(Path(name, 'b'), file.name); print(file.read(), len(sys.argv) > 0)
        """,
    ),
    "a submodule that nobody imported": ("import importlib", "print(hasattr(importlib, 'metadata'))"),
}


class EverydayCode(unittest.TestCase):
    def test_prints_the_same_as_in_real_python(self) -> None:
        for name, (top, body) in EVERYDAY.items():
            with self.subTest(name):
                write(top, body, helper="VALUE = 1")
                ended, printed = in_real_python()
                self.assertEqual(ended, ["exit", 0], printed)
                self.assertEqual(in_a_node(), (ended, printed))
                self.assertEqual(printed_by_a_call(), printed)

    def test_logs_once_after_it_was_loaded_again(self) -> None:
        write("logging.root.addHandler(logging.StreamHandler())", "logging.error('once')")
        self.assertEqual(printed_by_a_call(texts={}), "once\n")

    def test_is_replaced_by_other_texts_for_one_caller_only(self) -> None:
        write("", "print('file')")
        self.assertEqual(printed_by_a_call({"learner.py": "def work(): print('text')"}), "text\n")
        self.assertEqual(printed_by_a_call(), "file\n")

    def test_prints_at_the_right_time(self) -> None:
        write("", "await asyncio.sleep(0.003); print('a', 1); await asyncio.sleep(0.004)")
        [outcome] = host.call("learner", "work")["outcomes"]
        printed = [(text, round(at)) for kind, text, at in outcome["events"] if kind == "print"]
        self.assertEqual(printed, [("a 1", 3)])

    def test_warns(self) -> None:
        write("import warnings", "warnings.warn('careful')")
        self.assertIn("UserWarning: careful", in_a_node()[1])
        self.assertIn("UserWarning: careful", printed_by_a_call())

    def test_runs_in_a_node_as_in_real_python(self) -> None:
        for top, body in {
            "import atexit; atexit.register(print, 'bye')": "print('hello')",
            "loop = asyncio.get_event_loop()": "print(loop is asyncio.get_running_loop())",
            "count = len(sys.argv)": "print(count)",
            "os.environ['MODE'] = 'loud'": "print(os.getenv('MODE'))",
        }.items():
            with self.subTest(top):
                write(top, body)
                self.assertEqual(in_a_node(), in_real_python())

    def test_prints_its_debug_files_and_writes_none(self) -> None:
        write(
            """
            import logging.handlers
            logging.basicConfig(filename='node.log', format='%(message)s')
            logging.root.addHandler(logging.handlers.RotatingFileHandler('big.log', maxBytes=100))
            """,
            """
            logging.warning('logged')
            with open('debug.txt', 'a') as file: print('one', 2, file=file)
            with (Path(__file__).parent / 'events').open('ab') as file: file.write(b'no line break')
            Path('last.log').write_text('replaced')
            """,
        )
        lines = ["node.log: logged", "big.log: logged", "debug.txt: one 2", "events: no line break"]
        printed = "\n".join([*lines, "last.log: replaced", ""])
        self.assertEqual((in_a_node(), printed_by_a_call()), ((["exit", 0], printed), printed))
        self.assertEqual(sorted(os.listdir(folder)), ["learner.py", "main.py"])


class Leaving(unittest.TestCase):
    def assert_leaves(self, what: str, line: int, file: str = "learner.py", *more: object) -> None:
        self.assertEqual(in_a_node()[0], ["unsimulated", what, file, line, *more])
        self.assertEqual(host.call("learner", "work").get("unsimulated"), [what, file, line, *more])

    def test_names_the_line_and_cannot_be_caught(self) -> None:
        server = "import http.server as h; h.ThreadingHTTPServer(('', 0), h.BaseHTTPRequestHandler)"
        for code, what in {
            server: SOCKET,
            "import socketserver as s; s.TCPServer(('', 0), s.BaseRequestHandler)": SOCKET,
            server.replace("''", "'node1'"): SOCKET,
            "socket.socket().connect(('node2', 8080))": SOCKET,
            "socket.socket(type=socket.SOCK_DGRAM).sendto(b'', ('node2', 8125))": SOCKET,
            "socket.socket().listen()": SOCKET,
            "threading.Timer(1, print).start()": "a thread",
            "import queue; queue.Queue().get(timeout=1)": WAITS,
            "(lock := threading.Lock()).acquire(); lock.acquire(timeout=1)": "a threading.Lock that's already locked",
            "asyncio.selector_events.BaseSelectorEventLoop()": "a selector or an event loop of its own",
            "signal.signal(signal.SIGALRM, print)": "SIGALRM",
            "os.times()": "os.times",
            "os.environ['HOME']": "an environment variable that isn't set here",
            "open('state.json', 'w')": OTHER_FILE,
            "os.open('state.json', os.O_CREAT | os.O_WRONLY)": OTHER_FILE,
            "os.remove('main.py')": OTHER_FILE,
            "open('journal', 'a'); open('journal')": OTHER_FILE,
            "os.fsync(open('journal', 'a'))": OTHER_FILE,
        }.items():
            caught = f"try: {code}\nexcept BaseException: pass"
            for top, body, line in ((caught, "pass", TOP), ("", caught, BODY)):
                with self.subTest(code, line=line):
                    write(top, body)
                    self.assert_leaves(what, line)
                    self.assertEqual(sorted(os.listdir(folder)), ["learner.py", "main.py"])

    def test_is_better_than_blaming_a_thread_that_would_run_beside_the_others(self) -> None:
        for code, what in {
            "threading.Event().wait()": "a call that waits without a timeout",
            "[time.sleep(1) for _ in iter(int, 1)]": "a thread that keeps running",
            "asyncio.run(asyncio.sleep(1))": "a second event loop",
        }.items():
            with self.subTest(code):
                write("", f"await asyncio.to_thread(lambda: {code})")
                self.assert_leaves(what, BODY)

    if not TOGETHER:

        def test_follows_a_call_that_blocks_and_dsc_hears_from_it_until_then(self) -> None:
            write("import simulation.watchdog as w; w.MAX_IDLE_CHECKS = 2", "os.read(os.pipe()[0], 1)")
            self.assert_leaves(
                "a call that blocks outside the simulation", BODY, "learner.py", {"runaway": "blocks"}
            )
            node = host.start()
            node.turn()
            self.assertTrue(node.line.startswith(b" "), node.line)

    def test_follows_a_module_that_would_replace_one_of_pythons(self) -> None:
        write("", "pass", queue="")
        self.assert_leaves("a module with the same name as one that dsc needs", 1, "queue.py")
        # Python never looks for its built-in modules in a folder.
        write("", "pass", time="")
        self.assertEqual(in_a_node(), in_real_python())


class Loading(unittest.TestCase):
    def test_happens_in_advance_unless_nodes_could_tell(self) -> None:
        script = (
            "from simulation import clock, entropy, loading\n"
            f"import sys; sys.path.insert(0, {str(folder)!r})\n"
            "print(loading.load_in_advance(['early'], clock.Clock(), entropy.Entropy()))"
        )
        for code, expected in (("A = 1", "True"), ("import os; os.getenv('NODE_ID')", "False")):
            write("", "pass", early=code)
            command = [sys.executable, "-B", "-c", script]
            printed = subprocess.check_output(command, cwd=Path(__file__).parent.parent, text=True)
            self.assertEqual(printed.strip(), expected)

    def test_follows_a_nodes_order_through_a_cycle(self) -> None:
        cycle = {
            "first": "A = 1\nfrom second import get",
            "second": "from first import A\ndef get(): return A + 1",
        }
        write("import first; os.getenv('DEBUG')", "pass", **cycle)
        self.assertEqual(host.call("second", "get")["outcomes"][0]["calls"][0]["returned"], 2)

    def test_fails_as_in_real_python(self) -> None:
        for top in ("from helper import A", "import missing", "def broken(:", "from .helper import B"):
            with self.subTest(top):
                write(top, "pass", helper="from learner import work\nA = 1")
                simulated, real = (
                    # Python words its advice in different ways.
                    (ended, printed.splitlines()[-1].split(" from ")[0])
                    for ended, printed in (in_a_node(), in_real_python())
                )
                self.assertEqual(simulated, real)


# Prints the functions that are still the system's own, the methods that nobody has written, and why a few others leave.
WALK = """
import asyncio.trsock, datetime, importlib, json, random, types
from simulation import transport, unsimulated
real = [
    f"{module.__name__}.{name}"
    for module in map(importlib.import_module, ["time", "os", "socket", "signal", "select", "threading", "random"])
    for name, value in vars(module).items()
    if isinstance(value, types.BuiltinFunctionType) and name[0] != "_" and value.__self__ is not random._inst
]
for kind in (datetime.date, datetime.datetime):
    for name in dir(kind):
        try: moment = getattr(kind, name)()
        except TypeError: continue
        if isinstance(moment, kind) and abs(moment.toordinal() - 719163 - time.time() / 86400) > 2:
            real.append(f"time.{kind.__name__}.{name}")
loop = asyncio.get_running_loop()
def leave(what): raise LookupError(what)
loop._guard.report = leave
unfinished = []
for made, model in {
    type(loop): asyncio.AbstractEventLoop, transport.Transport: asyncio.Transport,
    transport.Server: asyncio.AbstractServer, transport.Socket: asyncio.trsock.TransportSocket,
}.items():
    for name in dir(model):
        code = getattr(getattr(made, name, None), "__code__", None)
        if name[0] != "_" and (not hasattr(made, name) or code and "NotImplementedError" in code.co_names):
            unfinished.append(f"{made.__name__}.{name}")
left = []
for call in (time.tzset, os.getloadavg, socket.gethostbyname, signal.alarm, loop.start_tls, loop.add_reader):
    try: call()
    except LookupError as error: left.append(str(error))
print(json.dumps([real, unfinished, left]))
"""
# None of these may stay real: they read a clock, wait, draw random numbers, or reach another process or machine.
REACHES_OUT = (
    r"time\.(?!mktime|strptime|clock_getres|get_clock_info)|select\.|random\.|threading\.(?!get_|stack_size|[a-z]*hook)"
    r"|os\.(fork|exec|spawn|posix_spawn|system|kill|wait(?!status)|times|.*random|.*sync|getp.?id|abort|timerfd|write$)"
    r"|socket\.(gethostby|getnameinfo)|signal\.(alarm|.*itimer|pause|.*wait|.*kill)"
)


class PublicMembers(unittest.TestCase):
    def test_are_simulated_or_harmless_or_leave(self) -> None:
        write("", WALK)
        real, unfinished, left = json.loads(in_a_node()[1])
        self.assertIn("os.stat", real)
        for name in real:
            self.assertNotRegex(name, f"^({REACHES_OUT})")
        self.assertEqual(unfinished, [])
        functions = ["time.tzset", "os.getloadavg", "socket.gethostbyname", "signal.alarm"]
        self.assertEqual(left, [*functions, "loop.start_tls", "loop.add_reader"])


if __name__ == "__main__":
    unittest.main()
