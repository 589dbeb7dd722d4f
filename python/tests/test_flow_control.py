import sys
import unittest
from pathlib import Path
from unittest.mock import patch

sys.path.insert(0, str(Path(__file__).parent.parent / "solutions"))

from consensus.flow_control import FlowControl
from consensus.messages import AppendEntries, LogEntry, Message, RaftMessage


class FlowControlTest(unittest.TestCase):
    def test_a_large_entry_for_a_silent_peer_is_not_serialized_again(self) -> None:
        entry = LogEntry(1, 1, {"key": "k", "value": "x" * 500_000})
        heartbeat: RaftMessage = Message(1, "node1", "node2", AppendEntries(0, 0, [entry], 0, 0))
        flow_control = FlowControl()
        flow_control.ended(flow_control.limit(heartbeat), "silence")
        with patch("json.dumps") as dumps:
            sent = flow_control.limit(heartbeat)
        dumps.assert_not_called()
        self.assertEqual(sent.data, AppendEntries(0, 0, [], 0, 0))
