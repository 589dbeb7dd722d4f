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
    # TODO(session 4): Accept the leader's entries, or refuse them.
    # - A leader from an earlier term is refused.
    # - The entries are refused unless both logs agree on the entry right before them.
    # - A refusal changes nothing.
    # - Accepted entries survive a power failure.
    # Helpers: log.term_at(<index>), log.merge(<entries>), and await log.sync().
    raise NotImplementedError("not implemented: take-over")
