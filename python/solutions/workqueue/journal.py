from collections.abc import Iterable
from typing import Any

from shared.storage import Storage
from workqueue.lease import Entry, make_pending
from workqueue.task import TaskStatus, task_from_wire, task_to_wire


class Journal:
    """The broker's tasks on disk."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage

    def append(self, entry: Entry) -> None:
        """Records the entry as it is now. It's safe only after `sync`."""
        record = {"task": task_to_wire(entry.task), "leases": entry.leases}
        if entry.completed_by is not None:
            record["completedBy"] = entry.completed_by
        self._storage.append(record)

    async def sync(self) -> None:
        """Returns when everything recorded so far is on disk."""
        await self._storage.sync()


def replay(records: Iterable[dict[str, Any]], now: float) -> dict[str, Entry]:
    """Rebuilds the tasks from the journal's records, in order of arrival. Each record is a task as it was after a
    change, and only the last one for a task counts.

    Leases from before the restart are void, because no broker was running to watch the time. Their tasks are
    available again at once, and that doesn't count as a failed delivery.

    Args:
        now: Epoch ms.
    """
    entries: dict[str, Entry] = {}
    for record in records:
        task = task_from_wire(record["task"])
        entries[task.id] = Entry(task, record["leases"], completed_by=record.get("completedBy"))
    for entry in entries.values():
        if entry.task.status == TaskStatus.PROCESSING:
            make_pending(entry, now)
    return entries
