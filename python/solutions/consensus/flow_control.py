import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from consensus.effects import Effects
from consensus.messages import AppendEntries, LogEntry, RaftMessage

# A batch of up to this many bytes is cheap enough to repeat with every heartbeat.
SMALL_BYTES = 8 * 1024
# How many bytes of entries fit in one request, unless a single entry is larger.
MAX_BYTES = 256 * 1024


class FlowControl:
    """Keeps a leader from flooding a peer that's behind. The core puts the missing entries into every
    heartbeat. If they're large, only one request at a time keeps them, and only while the peer responds.
    Raft allows that, because a leader can always send fewer entries.

    Limiting the number of requests is up to the core, which knows nothing about bytes or timeouts.
    """

    def __init__(self) -> None:
        # By peer: the large request that's on its way.
        self._large: dict[str, RaftMessage] = {}
        # The peers whose last request got no response.
        self._silent: set[str] = set()
        # By peer: the first entry of its latest large batch.
        self._large_from: dict[str, LogEntry] = {}

    def limit(self, message: RaftMessage) -> RaftMessage:
        """Returns what to send in place of this request. Pass that to `ended` afterward."""
        to, data = message.to, message.data
        if not isinstance(data, AppendEntries):
            return message
        if not self._is_large(to, data.entries):
            return message
        if to in self._large or to in self._silent:
            return replace(message, data=replace(data, entries=[]))
        count = max(1, _count_within(data.entries, MAX_BYTES))
        limited = replace(message, data=replace(data, entries=data.entries[:count]))
        self._large[to] = limited
        return limited

    def ended(self, sent: RaftMessage, outcome: Literal["response", "silence"]) -> None:
        if self._large.get(sent.to) is sent:
            del self._large[sent.to]
        if outcome == "silence":
            self._silent.add(sent.to)
        else:
            self._silent.discard(sent.to)

    def _is_large(self, to: str, entries: Sequence[LogEntry]) -> bool:
        """Measures a large batch only once, because that's slow, and every heartbeat brings the same one."""
        if entries and self._large_from.get(to) is entries[0]:
            return True
        if _count_within(entries, SMALL_BYTES) == len(entries):
            return False
        self._large_from[to] = entries[0]
        return True


# @since 10
def drop_older_requests(batch: Sequence[Effects]) -> None:
    """Keeps only the newest request of each type for each peer, because it makes the older ones unnecessary. That
    way, all reads in a batch share one round of heartbeats. (Ongaro's dissertation, section 6.4)
    """
    newest = {(type(message.data), message.to): message for effects in batch for message in effects.send}
    for effects in batch:
        effects.send = [each for each in effects.send if each is newest[type(each.data), each.to]]


# @end
def _count_within(entries: Sequence[LogEntry], max_bytes: int) -> int:
    """How many of the first entries fit in this many bytes."""
    size = 0
    for count, entry in enumerate(entries):
        size += len(json.dumps(entry.command))
        if size > max_bytes:
            return count
    return len(entries)
