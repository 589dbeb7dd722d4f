"""Runs programs in virtual time. Use pytest, or: python3 -m unittest discover -s python/tests"""

import contextlib
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from counterpart import EPOCH, ROOM, TOGETHER, Host, Node, Programs

SOLUTIONS = Path(__file__).parent.parent / "solutions"

programs: Programs


def setUpModule() -> None:
    global programs
    programs = Programs()
    unittest.addModuleCleanup(programs.close)


def outcome(code: str) -> tuple[list[Any], str]:
    """Runs a program to its end. Returns its last action and its output."""
    node = programs.start(code)
    return node.run()[-1], node.output


class Time(unittest.TestCase):
    def test_passes_only_by_waiting(self) -> None:
        ended, output = outcome("""
            import asyncio, time
            from datetime import datetime, timezone

            async def main():
                began = time.monotonic(), time.time(), datetime.now(timezone.utc)
                await asyncio.sleep(3600)
                time.sleep(9)
                ended = time.monotonic(), time.time(), datetime.now(timezone.utc)
                print([round(after - before, 3) for before, after in zip(began[:2], ended[:2])])
                print(round((ended[2] - began[2]).total_seconds(), 3), int(began[1]), int(began[2].timestamp()))
                print(isinstance(began[2], datetime), datetime.now().date() == datetime.today().date())

            asyncio.run(main())
            """)
        self.assertEqual(output, f"[3609.0, 3609.0]\n3609.0 {EPOCH} {EPOCH}\nTrue True\n")
        self.assertEqual(ended, ["exit", 0])

    def test_is_exact_enough_to_end_every_sleep(self) -> None:
        code = """
            import time
            for number in range(1000):
                time.sleep(number / 70_000)
            """
        self.assertEqual(outcome(code), (["exit", 0], ""))

    def test_ends_a_busy_wait(self) -> None:
        code = """
            import time
            until = time.monotonic() + 0.1
            while time.monotonic() < until:
                pass
            """
        self.assertEqual(outcome(code), (["exit", 0], ""))

    def test_passes_for_others_while_a_program_yields_without_end(self) -> None:
        node = programs.start("""
            import asyncio

            async def main():
                while True:
                    await asyncio.sleep(0)

            asyncio.run(main())
            """)
        times = [(node.turn(), node.now)[1] for _ in range(4)]
        self.assertTrue(0 < times[0] < times[1] < times[2] < times[3] < 10, times)

    def test_ends_with_the_line_if_a_program_yields_for_seconds(self) -> None:
        code = """
            import asyncio

            async def spin():
                while True:
                    await asyncio.sleep(0)

            async def main():
                await asyncio.gather(asyncio.sleep(60), spin())

            asyncio.run(main())
            """
        last, _ = outcome(code)
        self.assertEqual((last[:2], last[3]), (["unsimulated", "a busy loop"], 6))


class End(unittest.TestCase):
    def test_has_the_programs_exit_code(self) -> None:
        for code, status in {
            "import os; os._exit(3)": 3,
            "import sys; sys.exit(4)": 4,
            "import sys; sys.exit('no')": 1,
            "raise ValueError": 1,
            "pass": 0,
        }.items():
            with self.subTest(code):
                self.assertEqual(outcome(code)[0], ["exit", status])

    def test_can_come_by_a_signal(self) -> None:
        waits = "import asyncio, signal, sys\nasync def main():\n"
        handles = "    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, sys.exit, 5)\n"
        forever = "    await asyncio.Future()\nasyncio.run(main())"
        for code, status in {waits + forever: -15, waits + handles + forever: 5}.items():
            with self.subTest(status):
                node = programs.start(code)
                self.assertEqual(node.turn(), [])
                self.assertIsNone(node.until)
                self.assertEqual(node.turn(["signal", 15]), [["exit", status]])

    def test_comes_to_endless_loops(self) -> None:
        code = "def forever():\n    while True: len('x')\n\nforever()"
        self.assertEqual(outcome(code)[0][2:], ["main.py", 2, {"runaway": "loop"}])

    def test_comes_to_loops_that_sleep(self) -> None:
        code = "import time\nwhile True: time.sleep(0.3)"
        self.assertEqual(outcome(code)[0][2:], ["main.py", 2, {"runaway": "blocks"}])

    def test_comes_to_loops_that_take_memory(self) -> None:
        code = "kept = []\nwhile True: kept.append([0] * 100)"
        self.assertEqual(outcome(code)[0][2:], ["main.py", 2, {"runaway": "memory"}])


class Unsimulated(unittest.TestCase):
    def test_actions_are_reported_with_their_line(self) -> None:
        for code, what in {
            "import threading\nthreading.Thread(target=print).start()": "a thread",
            "import subprocess\nsubprocess.run(['true'])": "a child process",
            "import os\nos.system('true')": "os.system",
            "import multiprocessing as m\nm.get_context('fork').Process().start()": "os.fork",
            "import urllib.request\nurllib.request.urlopen('http://127.0.0.1:1/')": "a socket of its own",
            "import socket\nsocket.socket().connect(('127.0.0.1', 1))": "a socket of its own",
            "import sqlite3\nsqlite3.connect(':memory:')": "an SQLite database",
        }.items():
            with self.subTest(code):
                self.assertEqual(outcome(code)[0], ["unsimulated", what, "main.py", 2])


class Chance(unittest.TestCase):
    def test_depends_only_on_the_seed(self) -> None:
        code = """
            import os, random, secrets, uuid

            class Thing: pass

            things = [Thing() for _ in range(100)]
            print([things.index(thing) for thing in set(things)])
            print(set("abcdefgh"), random.random(), random.Random().random(), secrets.token_hex())
            print(uuid.uuid4(), uuid.uuid1(), os.urandom(8), os.getpid())
            """
        # A function's hash is its address, which is fixed only for forked nodes on Linux.
        if sys.platform == "linux" and not TOGETHER:
            code += "print([function() for function in {(lambda n=n: n) for n in range(100)}])"
        outputs = []
        for seed in (1, 1, 2):
            with contextlib.closing(Programs()) as others:
                node = others.start(code, seed)
                node.run()
                outputs.append(node.output)
        self.assertEqual(outputs[0], outputs[1])
        self.assertNotEqual(outputs[0], outputs[2])

    def test_changes_the_hash_of_a_string_without_breaking_earlier_sets(self) -> None:
        one = "import enum\nclass Role(enum.Enum): LEADER = 1\nROLES = {Role.LEADER}"
        code = (
            "from one import *; print(hash('a'), hash('a') == hash('a'), hash((1, 2)), Role.LEADER in ROLES)"
        )
        with contextlib.closing(Programs({"one": one})) as others:
            nodes = [others.start(code, seed) for seed in (1, 2)]
            self.assertEqual([node.run() for node in nodes], [[["exit", 0]]] * 2)
        first, second = (node.output.split() for node in nodes)
        self.assertNotEqual(first[0], second[0])
        self.assertEqual([first[1:], second[1:]], [["True", str(hash((1, 2))), "True"]] * 2)

    def test_is_each_nodes_own_even_in_modules_loaded_in_advance(self) -> None:
        modules = {"one": "import random\nVALUE = random.random()", "two": "import os\nVALUE = os.urandom(8)"}
        with contextlib.closing(Programs(modules)) as others:
            nodes = [others.start("import one, two; print(one.VALUE, two.VALUE)", seed) for seed in (1, 2)]
            self.assertEqual([node.run() for node in nodes], [[["exit", 0]]] * 2)
        one, two = (node.output.split() for node in nodes)
        self.assertTrue(one[0] != two[0] and one[1] != two[1], (one, two))


class Hash(unittest.TestCase):
    def test_is_the_same_wherever_it_was_taken(self) -> None:
        code = """
            from dataclasses import dataclass

            class Plain: pass

            @dataclass(frozen=True)
            class Equal:
                number: int

            @dataclass
            class Unhashable:
                number: int

            early = Plain()
            known = {early, Equal(1)}
            print(early in known, Plain() in known, Equal(1) in known, Unhashable.__hash__)
            """
        self.assertEqual(outcome(code), (["exit", 0], "True False True None\n"))


class Connection(unittest.TestCase):
    def echo(self) -> Node:
        node = programs.start("""
            import asyncio

            async def echo(reader, writer):
                while data := await reader.read(10_000):
                    writer.write(data * 2)
                    await writer.drain()
                writer.close()

            async def main():
                async with await asyncio.start_server(echo, port=80) as server:
                    await server.serve_forever()

            asyncio.run(main())
            """)
        self.assertEqual(node.turn(), [["listen", 80]])
        self.assertEqual(node.turn(["listening", 80, None], ["accepted", 80, -1, 5000, ROOM]), [])
        return node

    def test_carries_bytes_both_ways(self) -> None:
        node = self.echo()
        self.assertEqual(node.turn(["received", -1, "a\xff"]), [["send", -1, "a\xffa\xff"]])
        self.assertEqual(node.turn(["ended", -1]), [["close", -1]])

    def test_keeps_what_the_network_does_not_take(self) -> None:
        node = self.echo()
        self.assertEqual(node.turn(["received", -1, "x" * ROOM]), [["send", -1, "x" * ROOM]])
        self.assertEqual(node.turn(["room", -1, 10]), [["send", -1, "x" * 10]])
        node.turn(["ended", -1])
        rest = [["send", -1, "x" * (ROOM - 10)], ["close", -1]]
        self.assertEqual(node.turn(["room", -1, ROOM]), rest)

    def test_fails_like_a_real_one(self) -> None:
        node = programs.start("""
            import asyncio

            async def main():
                for _ in range(2):
                    try:
                        reader, writer = await asyncio.open_connection("node2", 80)
                        await reader.read()
                    except OSError as error:
                        print(type(error).__name__)

            asyncio.run(main())
            """)
        self.assertEqual(node.turn(), [["connect", 1, 80]])
        self.assertEqual(node.turn(["connected", 1, "ECONNREFUSED", 0]), [["connect", 2, 80]])
        node.turn(["connected", 2, None, ROOM])
        self.assertEqual(node.turn(["closed", 2, "ECONNRESET"]), [["exit", 0]])
        self.assertEqual(node.output, "ConnectionRefusedError\nConnectionResetError\n")


class Disk(unittest.TestCase):
    def test_confirms_what_was_synced(self) -> None:
        node = programs.start("""
            import asyncio, os, signal, tempfile

            def write(file, text):
                os.write(file, text)
                os.fsync(file)

            async def main():
                asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, print, "signal")
                with tempfile.TemporaryFile() as file:
                    write(file.fileno(), b"one")
                    await asyncio.to_thread(write, file.fileno(), b"two")
                    print("done")

            asyncio.run(main())
            """)
        [[name, number, [[inode, size]]]] = node.turn()
        self.assertEqual((name, size), ("sync", 3))
        # The main thread is blocked, so the signal has to wait.
        self.assertEqual((node.turn(["signal", 15]), node.output), ([], ""))
        [[name, number, files]] = node.turn(["synced", number])
        self.assertEqual((name, files, node.output), ("sync", [[inode, 6]], "signal\n"))
        self.assertEqual((node.turn(["synced", number]), node.output), ([["exit", 0]], "signal\ndone\n"))


class Solution(unittest.TestCase):
    """The course's own programs, with aiohttp and websockets."""

    def test_speaks_http_and_websockets(self) -> None:
        upgrade = "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
        key = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
        with contextlib.closing(Host(SOLUTIONS, ["chat.main"])) as host:
            for path, headers, expected in (
                ("/health", "", "HTTP/1.1 200 OK"),
                ("/ws?userId=ann", upgrade + key, "HTTP/1.1 101 Switching Protocols"),
            ):
                with self.subTest(path), tempfile.TemporaryDirectory() as data:
                    env = {"NODE_ID": "chat1", "HOST": "chat1", "PORT": "80", "DATA_DIR": data}
                    node = host.start("chat", env=env)
                    self.listen(node)
                    node.turn(["accepted", 80, -1, 5000, 100_000])
                    request = f"GET {path} HTTP/1.1\r\nHost: chat1\r\n{headers}\r\n"
                    [[name, connection, response], *_] = node.turn(["received", -1, request])
                    self.assertEqual((name, connection), ("send", -1))
                    self.assertEqual(response.split("\r\n")[0], expected)

    def listen(self, node: Node) -> None:
        actions = node.run()
        while actions[0][0] == "sync":
            actions = node.turn(["synced", actions[0][1]])
        self.assertEqual(actions, [["listen", 80]])
        node.turn(["listening", 80, None])


if __name__ == "__main__":
    unittest.main()
