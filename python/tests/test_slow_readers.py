"""Gives up on more slow readers at once than nested calls could handle."""

import asyncio
import io
import sys
import unittest
from contextlib import redirect_stderr
from pathlib import Path
from unittest.mock import Mock

sys.path.insert(0, str(Path(__file__).parent.parent / "solutions"))

from chat.chat import Chat
from chat.context import ChatContext
from chat.message import ChatMessage
from chat.servers import Servers
from chat.settings import read_settings
from shared.config import read_config
from shared.trace import Trace

READERS = 300
ENVIRONMENT = {
    "NODE_ID": "chat1",
    "CLUSTER_ID": "test",
    "HOST": "localhost",
    "PORT": "1",
    "DATA_DIR": "/nowhere",
    "TRACE": "json",
}


class Socket:
    """A client that has stopped reading once `waiting` isn't 0."""

    waiting = 0

    def __init__(self, user_id: str) -> None:
        self.user_id = user_id
        self.is_open = True

    def buffered_bytes(self) -> int:
        return Socket.waiting

    def send(self, text: str) -> None:
        pass

    async def send_and_wait(self, text: str) -> None:
        pass

    def close(self, code: int, reason: str) -> None:
        pass


class SlowReaders(unittest.IsolatedAsyncioTestCase):
    async def test_hundreds_at_once(self) -> None:
        config = read_config(ENVIRONMENT)
        trace = Trace(config)
        servers = Servers(config, trace, 1000)
        settings = read_settings(ENVIRONMENT)
        chat = Chat(ChatContext(config, settings, trace, servers, journal=Mock(), records=[]))
        for number in range(READERS):
            socket = Socket(f"reader{number}")
            chat.on_connect(socket)
            await chat.on_join(socket, "r1", None)
        Socket.waiting = 10**9
        errors = io.StringIO()
        with redirect_stderr(errors):
            chat.send(ChatMessage("1", "r1", "alice", "hi", 1, 1))
            for _ in range(READERS):
                await asyncio.sleep(0)
        self.assertNotIn("RecursionError", errors.getvalue())
        self.assertEqual(chat.presence_in("r1"), [])


if __name__ == "__main__":
    unittest.main()
