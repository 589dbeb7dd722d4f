"""Gives up on more slow readers at once than nested calls could handle."""

import asyncio
import io
import sys
import unittest
from contextlib import redirect_stderr
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).parent.parent / "solutions"))

from chat.clients import Clients
from chat.message import ChatMessage
from chat.room_log import Excerpt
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


class Topics:
    async def read(self, room_id: str, after: int | None) -> Excerpt:
        return Excerpt([], 0)


class Socket:
    """A client that has stopped reading once `waiting` isn't 0."""

    waiting = 0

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
        clients = Clients(config, read_settings(ENVIRONMENT), Trace(config))
        topics: Any = Topics()
        clients.topics = topics
        for number in range(READERS):
            listener = clients.accept(f"reader{number}", Socket())
            assert listener is not None
            await listener.on_frame(b'{"type":"join","roomId":"r1"}', False)
        Socket.waiting = 10**9
        errors = io.StringIO()
        with redirect_stderr(errors):
            clients.tell(ChatMessage("1", "r1", "alice", "hi", 1, 1))
            for _ in range(READERS):
                await asyncio.sleep(0)
        self.assertNotIn("RecursionError", errors.getvalue())
        self.assertEqual(clients.rooms.members_of("r1"), [])


if __name__ == "__main__":
    unittest.main()
