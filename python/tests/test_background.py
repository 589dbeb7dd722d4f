"""A node must not look healthy after one of its background tasks has failed."""

import subprocess
import sys
import unittest
from pathlib import Path

PROGRAM = """
import asyncio
from shared.background import in_background

async def fail():
    raise ValueError("the loop broke")

async def main():
    in_background(fail())
    await asyncio.Event().wait()

asyncio.run(main())
"""


class BackgroundTest(unittest.TestCase):
    def test_a_failure_ends_the_process(self) -> None:
        solutions = Path(__file__).parent.parent / "solutions"
        command = [sys.executable, "-B", "-c", PROGRAM]
        ended = subprocess.run(command, cwd=solutions, capture_output=True, text=True, timeout=60)
        self.assertEqual(ended.returncode, 1)
        self.assertIn("ValueError: the loop broke", ended.stderr)
