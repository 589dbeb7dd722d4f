"""Nodes can't affect each other, whether they're forked or share an interpreter."""

import contextlib
import os
import unittest
from pathlib import Path

from counterpart import TOGETHER, Programs

programs: Programs


def setUpModule() -> None:
    global programs
    programs = unittest.enterModuleContext(contextlib.closing(Programs({"state": "seen = []"})))


class Nodes(unittest.TestCase):
    def test_have_their_own_modules_loggers_environment_and_random_numbers(self) -> None:
        code = """
            import asyncio, logging, os, random
            logging.getLogger("asyncio").addHandler(logging.StreamHandler())

            async def main():
                for _ in range(3):
                    import state
                    state.seen.append(random.random())
                    os.environ["SEEN"] = os.getenv("SEEN", "") + os.urandom(1).hex()
                    logging.getLogger("asyncio").error((state.seen, os.environ["SEEN"]))
                    await asyncio.sleep(1)

            asyncio.run(main())
            """
        alone, *others = (programs.start(code) for _ in range(3))
        self.assertEqual(alone.run(), [["exit", 0]])
        for node in others * 3:
            node.turn(at=node.until)
        self.assertEqual([node.output for node in others], [alone.output] * 2)

    def test_do_nothing_after_their_end(self) -> None:
        node = programs.start("""
            import asyncio, os, tempfile
            folder = tempfile.mkdtemp()
            print(folder, end="")

            async def wait():
                with open(f"{folder}/buffered", "w") as file:
                    file.write("lost")
                    try: await asyncio.Future()
                    finally: os.mkdir(f"{folder}/finally")

            async def main():
                task = asyncio.create_task(wait())
                await asyncio.sleep(1)
                while True:
                    try: os._exit(3)
                    except: os.mkdir(f"{folder}/except")

            asyncio.run(main())
            """)
        self.assertEqual(node.run(), [["exit", 3]])
        programs.reload()
        left = {file.name: file.stat().st_size for file in Path(node.output).iterdir()}
        self.assertEqual(left, {"buffered": 0})

    def test_never_replace_a_file_before_it_is_synced(self) -> None:
        node = programs.start("""
            import os, tempfile
            folder = tempfile.mkdtemp()
            print(folder, end="")
            with open(f"{folder}/new", "wb", buffering=0) as file:
                file.write(b"term 2")
                os.fsync(file)
            os.replace(f"{folder}/new", f"{folder}/state")
            """)
        kept = [size for action in node.turn() if action[0] == "keep" for _, size in action[1]]
        self.assertEqual((os.listdir(node.output), kept), (["state"], [6]) if TOGETHER else (["new"], []))

    def test_leave_a_shared_interpreter_if_they_need_their_own(self) -> None:
        for code in (
            "def main(): asyncio.run(asyncio.sleep(1))\nmain()",
            "asyncio.new_event_loop().run_until_complete(asyncio.sleep(1))",
            "time.time = int\nasyncio.run(asyncio.sleep(1))",
            "assert time.time()\nos.chdir('..')",
        ):
            with self.subTest(code):
                [[ending, *_]] = programs.start(f"import asyncio, os, time\n{code}").run()
                self.assertEqual(ending, "unsupported" if TOGETHER else "exit")
