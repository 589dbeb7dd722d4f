# @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-4

from collections.abc import Sequence
from dataclasses import dataclass

from store.replicated.entry import ReplicationLogEntry
from store.replicated.replication_log import ReplicationLog


@dataclass(slots=True)
class LogPart:
    """Part of a leader's log."""

    term: int
    """The leader's term."""
    prev_index: int
    """Index and term of the entry right before `entries`."""
    prev_term: int
    entries: Sequence[ReplicationLogEntry]


async def take_over(log: ReplicationLog, current_term: int, part: LogPart) -> bool:
    """Copies part of the leader's log, unless the leader was replaced, or the entry right before that part is
    missing in this node's log or differs.

    Args:
        log: This node's log.
        current_term: This node's term.
        part: Must stay as it is.

    Returns:
        Whether the entries are now in this node's log, and on disk, even if they were here already.
    """
    if part.term < current_term:
        return False
    if log.term_at(part.prev_index) != part.prev_term:
        return False
    log.merge(part.entries)
    await log.sync()
    return True
