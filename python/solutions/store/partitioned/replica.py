from collections.abc import Sequence
from dataclasses import asdict

from shared.trace import Trace
from store.partitioned.entry import Entry, stamp_of
from store.partitioned.journal import Journal, Remembered
from store.partitioned.merge import Conflict, conflict_between, resolve
from store.partitioned.settings import Mode

# `GET /_conflicts` shows only the latest conflicts, at most this many.
MAX_CONFLICTS = 1000


class Replica:
    """The entries that this node holds: in memory and in the journal."""

    def __init__(self, journal: Journal, remembered: Remembered, mode: Mode, trace: Trace) -> None:
        self._journal = journal
        self._mode: Mode = mode
        self._trace = trace
        self._entries = remembered.entries
        self._conflicts = remembered.conflicts
        self._changed_keys: set[str] = set()

    def take_changed_keys(self) -> list[str]:
        """The keys whose entries were stored or dropped since the last call."""
        keys = sorted(self._changed_keys)
        self._changed_keys.clear()
        return keys

    @property
    def conflicts(self) -> Sequence[Conflict]:
        """Oldest first."""
        return self._conflicts

    def get(self, key: str) -> Entry | None:
        return self._entries.get(key)

    def all(self) -> list[Entry]:
        return list(self._entries.values())

    # ANCHOR: store
    def store(self, entry: Entry) -> None:
        """Stores an entry, unless this node has a better one. Safe on disk only after `sync`."""
        mine = self._entries.get(entry.key)
        kept = entry if mine is None else resolve(mine, entry, self._mode)
        if mine is not None and self._mode == "ap":
            self._note_loss(mine, entry, kept)
        if mine is not None and stamp_of(kept) == stamp_of(mine):
            return
        self._entries[entry.key] = kept
        self._journal.append({"entry": asdict(kept)})
        self._changed_keys.add(entry.key)

    # ANCHOR_END: store

    def drop(self, key: str) -> None:
        """Drops an entry that other nodes own."""
        self._entries.pop(key, None)
        self._journal.append({"dropped": key})
        self._changed_keys.add(key)

    async def sync(self) -> None:
        """Returns when everything stored so far is on disk."""
        await self._journal.sync()

    def _note_loss(self, mine: Entry, theirs: Entry, kept: Entry) -> None:
        """Records a conflict if an entry was replaced by a writer that didn't know about it."""
        conflict = conflict_between(kept, mine) or conflict_between(kept, theirs)
        if conflict is None or self._is_noted(conflict):
            return
        self._conflicts.append(conflict)
        if len(self._conflicts) > MAX_CONFLICTS:
            self._conflicts.pop(0)
        self._journal.append({"conflict": asdict(conflict)})
        writers = {"kept": f"by {kept.writer}", "lost": f"by {conflict.lost.writer}"}
        self._trace.event("state", {"key": conflict.key, **writers})
        self._trace.say(f"keeps {kept.writer}'s write to {conflict.key}, and loses {conflict.lost.writer}'s")

    def _is_noted(self, conflict: Conflict) -> bool:
        """The same loss can come up again, because several owners send the same entry."""
        lost = conflict.lost
        return any(
            known.key == conflict.key
            and known.lost.writer == lost.writer
            and known.lost.seen[lost.writer] == lost.seen[lost.writer]
            for known in self._conflicts
        )
