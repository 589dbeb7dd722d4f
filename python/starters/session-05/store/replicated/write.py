# @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-4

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
    entry = leadership.append(key, change)
    leadership.send_to_followers()
    await leadership.store(entry)
    if not await is_safe(entry.index):
        raise _may_be_lost(key)
    return entry


def majority_index(stored: Sequence[int]) -> int:
    """The index of the last entry that a majority of all nodes have on disk. Whichever majority elects the next leader,
    it includes one of these nodes.

    Args:
        stored: For each node, including the leader, the index of the last of the leader's entries that it's known to
            have on disk.
    """
    descending = sorted(stored, reverse=True)
    return descending[len(stored) // 2]


def _may_be_lost(key: str) -> HttpError:
    message = f'"{key}" is in the leader\'s log, but not enough nodes confirmed it. It might still be lost.'
    return HttpError(504, "timeout", message)
