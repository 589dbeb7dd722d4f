from collections.abc import Iterable
from dataclasses import asdict
from typing import Any

from consensus.basic_state import PersistentState
from consensus.log import last_index
from consensus.messages import LogEntry
from shared.storage import Storage

FILE = "raft.log"

# A record in the file: a single change. It has "entry"; or "cutFrom", if all entries from this index on were
# removed; or "currentTerm" and "votedFor".
_Record = dict[str, Any]


class RaftStorage:
    """A node's term, vote, and log on disk."""

    def __init__(self, storage: Storage, written: PersistentState) -> None:
        self._storage = storage
        # What's on disk, or on its way there.
        self._written = written

    @staticmethod
    def open(data_dir: str) -> tuple[RaftStorage, PersistentState]:
        """Opens the file, and reads what the node has saved."""
        storage, records = Storage.open(data_dir, FILE)
        durable = replay(records)
        written = PersistentState(durable.current_term, durable.voted_for, list(durable.log))
        return RaftStorage(storage, written), durable

    # ANCHOR: raft-save
    def save(self, state: PersistentState) -> None:
        """Records what has changed since the last call. It's safe only after `sync`."""
        written = self._written
        if (state.current_term, state.voted_for) != (written.current_term, written.voted_for):
            self._storage.append({"currentTerm": state.current_term, "votedFor": state.voted_for})
            written.current_term, written.voted_for = state.current_term, state.voted_for
        # Entries never change. They're only added or removed at the end.
        same = min(last_index(state.log), last_index(written.log))
        while same > 0 and state.log[same - 1] is not written.log[same - 1]:
            same -= 1
        if same < last_index(written.log):
            self._storage.append({"cutFrom": same + 1})
        added = state.log[same:]
        for entry in added:
            self._storage.append({"entry": asdict(entry)})
        written.log[same:] = added

    # ANCHOR_END: raft-save

    async def sync(self) -> None:
        """Returns when everything recorded so far is on disk."""
        await self._storage.sync()

    async def close(self) -> None:
        await self._storage.close()


def replay(records: Iterable[_Record]) -> PersistentState:
    """Rebuilds a node's state from its records."""
    durable = PersistentState(current_term=0, voted_for=None, log=[])
    for record in records:
        match record:
            case {"entry": entry}:
                durable.log.append(LogEntry(**entry))
            case {"cutFrom": index}:
                del durable.log[index - 1 :]
            case {"currentTerm": current_term, "votedFor": voted_for}:
                durable.current_term = current_term
                durable.voted_for = voted_for
    return durable
