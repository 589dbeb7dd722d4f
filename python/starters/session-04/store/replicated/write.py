from collections.abc import Awaitable, Callable, Sequence
from typing import Protocol

from shared.http_error import HttpError
from store.replicated.entry import Change, ReplicationLogEntry


class LeadersLog(Protocol):
    """What a write needs from the leader."""

    # Adds an entry to the end of the leader's log: in memory, not yet on disk.
    def append(self, key: str, change: Change) -> ReplicationLogEntry: ...

    # Sends the followers what they're missing, without waiting for any of them.
    def send_to_followers(self) -> None: ...

    # Waits until an entry and all earlier ones are on the leader's own disk, and counts that copy.
    async def store(self, entry: ReplicationLogEntry) -> None: ...


async def write(
    leadership: LeadersLog, key: str, change: Change, is_safe: Callable[[int], Awaitable[bool]]
) -> ReplicationLogEntry:
    """Writes a key on the leader. Every write gets an entry of its own, and doesn't wait for other writes.

    Args:
        is_safe: Returns True when enough nodes have the entry with this index on disk, and False when the leader has
            waited long enough or no longer leads.

    Returns:
        The entry that was written.

    Raises:
        HttpError: 504 `timeout` if too few nodes confirmed the entry, which might still be lost.
    """
    # TODO(session 4): When this returns, the write is safe:
    # - The change is in the leader's log, and on its disk.
    # - It has been sent to the followers.
    # - is_safe has returned True for its entry.
    # If is_safe returns False, the client gets the error from _may_be_lost.
    # Helpers: leadership.append(key, change), which makes the ReplicationLogEntry to return, await
    # leadership.store(<entry>), leadership.send_to_followers(), await is_safe(<index>), and
    # _may_be_lost(key).
    raise NotImplementedError("not implemented: write")


def majority_index(stored: Sequence[int]) -> int:
    """The index of the last entry that a majority of all nodes have on disk. Whichever majority elects the next leader,
    it includes one of these nodes.

    Args:
        stored: For each node, including the leader, the index of the last of the leader's entries that it's known to
            have on disk.
    """
    # TODO(session 4): Two of three nodes are enough. If the logs of three nodes end at [7, 9, 4], which is
    # the last entry that two of them have?
    raise NotImplementedError("not implemented: write")


def _may_be_lost(key: str) -> HttpError:
    message = f'"{key}" is in the leader\'s log, but not enough nodes confirmed it. It might still be lost.'
    return HttpError(504, "timeout", message)
