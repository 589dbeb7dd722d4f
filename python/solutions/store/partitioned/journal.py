from collections.abc import Iterable
from dataclasses import asdict, dataclass
from typing import Any

from shared.storage import Storage
from store.partitioned.entry import Entry
from store.partitioned.merge import Conflict
from store.partitioned.ring import RingState

FILE = "store.log"

# A record in the journal: a single change. Its only key is "entry", "dropped", "conflict", "pending", or "ring".
JournalRecord = dict[str, Any]


@dataclass(slots=True)
class PendingChange:
    """A change of the ring that has begun."""

    id: str
    """Tells it from other attempts at the same ring."""
    started_by: str
    """The node that started it. Only that node decides whether it happens."""
    ring: RingState


def change_to_wire(change: PendingChange) -> dict[str, Any]:
    return {"id": change.id, "startedBy": change.started_by, "ring": asdict(change.ring)}


@dataclass(slots=True)
class Remembered:
    """The state that a node restores from its journal."""

    entries: dict[str, Entry]
    conflicts: list[Conflict]
    ring: RingState | None
    """None if the ring was never changed."""
    pending: PendingChange | None


class Journal:
    """A node's state on disk."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage

    @staticmethod
    def open(data_dir: str) -> tuple[Journal, Remembered]:
        """Opens the journal and replays it."""
        storage, records = Storage.open(data_dir, FILE)
        return Journal(storage), replay(records)

    def append(self, record: JournalRecord) -> None:
        """Records a change. It's safe only after `sync`."""
        self._storage.append(record)

    async def sync(self) -> None:
        """Returns when everything recorded so far is on disk."""
        await self._storage.sync()

    async def close(self) -> None:
        await self._storage.close()


def replay(records: Iterable[JournalRecord]) -> Remembered:
    """Rebuilds a node's state from its journal. Only the last line for a key counts."""
    remembered = Remembered(entries={}, conflicts=[], ring=None, pending=None)
    for record in records:
        match record:
            case {"entry": entry}:
                remembered.entries[entry["key"]] = Entry(**entry)
            case {"dropped": key}:
                remembered.entries.pop(key, None)
            case {"conflict": {"key": key, "kept": kept, "lost": lost, "reason": reason}}:
                remembered.conflicts.append(Conflict(key, Entry(**kept), Entry(**lost), reason))
            case {"pending": None}:
                remembered.pending = None
            case {"pending": {"id": id, "startedBy": started_by, "ring": ring}}:
                remembered.pending = PendingChange(id, started_by, RingState(**ring))
            case {"ring": ring}:
                remembered.ring = RingState(**ring)
    return remembered
