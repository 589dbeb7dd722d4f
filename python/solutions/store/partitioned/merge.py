from dataclasses import dataclass, replace

from store.partitioned.entry import Entry, newer
from store.partitioned.settings import Mode


@dataclass(slots=True)
class Conflict:
    """A write that was acknowledged, and then lost to another one."""

    key: str
    kept: Entry
    lost: Entry
    reason: str
    """An explanation for people to read."""


# ANCHOR: merge
def merge(a: Entry, b: Entry) -> Entry:
    """Last write wins: the entry with the larger timestamp. If the timestamps are equal, it's the one whose writer
    has the larger id, according to `>`. A node never uses a timestamp twice, so if that's equal, too, they're copies
    of one write, and either will do. All owners choose the same write, whichever they saw first.
    """
    # @exercise 3 merge
    if a.timestamp != b.timestamp:
        return a if a.timestamp > b.timestamp else b
    return a if a.writer > b.writer else b


# ANCHOR_END: merge


def resolve(a: Entry, b: Entry, mode: Mode) -> Entry:
    """Decides which of two entries for a key to keep. In mode `ap`, it's the one that `merge` chooses, with
    the higher version of the two, so that readers never see the version decrease.
    """
    if mode == "cp":
        return newer(a, b)
    return replace(merge(a, b), version=max(a.version, b.version))


# ANCHOR: knows
def knows(entry: Entry, other: Entry) -> bool:
    """Whether the writer of `entry` knew about the `other` write. If not, the two writes are concurrent."""
    return entry.seen.get(other.writer, 0) >= other.seen.get(other.writer, 0)


# ANCHOR_END: knows


def conflict_between(kept: Entry, other: Entry) -> Conflict | None:
    """Describes the loss if the writer of `kept` didn't know about `other`. None if it did, because
    then `kept` simply replaces `other`.
    """
    if knows(kept, other):
        return None
    if kept.timestamp == other.timestamp:
        reason = f"Both have the timestamp {kept.timestamp}: the larger writer id, {kept.writer}, wins."
    else:
        times = f"{kept.writer} wrote at {kept.timestamp}, {other.writer} at {other.timestamp}"
        reason = f"{times}: the larger timestamp wins."
    return Conflict(kept.key, kept, other, reason)
