import asyncio
import contextlib
import traceback
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from shared.http_error import HttpError
from workqueue.journal import Journal
from workqueue.lease import Entry, next_due, now_ms
from workqueue.task import Task, TaskStatus


class TaskTable:
    """The broker's tasks: in memory, in the journal, and watched by workers that wait for a change."""

    def __init__(self, journal: Journal, entries: dict[str, Entry], on_due: Callable[[], None]) -> None:
        """`on_due` is called when a lease has run out."""
        self._journal = journal
        # By task id, in order of arrival.
        self._entries = entries
        # The entries that aren't completed, by task id. Dead letters stay, because they can be revived.
        self._unfinished: dict[str, Entry] = {}
        for id in entries:
            self._track(id)
        self._on_due = on_due
        self._waiting: set[asyncio.Future[None]] = set()
        # How many times something has changed that a waiting worker should look at.
        self.changes = 0
        self._alarm: asyncio.TimerHandle | None = None
        self._closed = False
        self._set_alarm()

    @property
    def closed(self) -> bool:
        return self._closed

    def get(self, id: str) -> Entry | None:
        return self._entries.get(id)

    def find(self, id: str) -> Entry:
        """The entry of a task, which must exist. Raises HttpError 404 `not_found`."""
        entry = self._entries.get(id)
        if entry is None:
            raise HttpError(404, "not_found", f"There's no task {id}.")
        return entry

    def all(self) -> Iterable[Entry]:
        """All entries, in order of arrival."""
        return self._entries.values()

    def unfinished(self) -> Sequence[Entry]:
        """The entries that aren't completed, in order of arrival. There are usually far fewer than in `all`."""
        return [*self._unfinished.values()]

    def add(self, entry: Entry) -> None:
        self._entries[entry.task.id] = entry
        self.changed(entry)

    def changed(self, entry: Entry) -> None:
        """Call this after every change to an entry. Records it in the journal and tells the waiting workers."""
        self._journal.append(entry)
        self._track(entry.task.id)
        self._reschedule()

    async def sync(self) -> None:
        """Returns when every change so far is on disk."""
        await self._journal.sync()

    async def next_change(self, within_ms: float, since: int) -> None:
        """Returns when `changes` is no longer `since`, or after `within_ms`."""
        if since != self.changes:
            return
        wake: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting.add(wake)
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(wake, within_ms / 1000)
        self._waiting.discard(wake)

    def list(self, status: TaskStatus | None, limit: int) -> list[Task]:
        found = [entry for entry in self.all() if status is None or entry.task.status == status]
        return [replace(entry.task) for entry in found[:limit]]

    def stats(self) -> dict[str, int]:
        counts = {str(status): 0 for status in TaskStatus}
        for entry in self._entries.values():
            counts[entry.task.status] += 1
        return counts

    def let_go(self) -> None:
        """Releases all waiting workers, and stops the timer."""
        self._closed = True
        if self._alarm is not None:
            self._alarm.cancel()
        self._wake_all()

    def _track(self, id: str) -> None:
        entry = self._entries.get(id)
        if entry and entry.task.status != TaskStatus.COMPLETED:
            self._unfinished[id] = entry
        else:
            self._unfinished.pop(id, None)

    def _reschedule(self) -> None:
        self._set_alarm()
        self._wake_all()

    def _wake_all(self) -> None:
        self.changes += 1
        for wake in self._waiting:
            if not wake.done():
                wake.set_result(None)

    def _set_alarm(self) -> None:
        """Sets a timer for the next moment when a lease runs out or a pause ends."""
        if self._alarm is not None:
            self._alarm.cancel()
        due = next_due(self.unfinished(), now_ms())
        if due is None or self._closed:
            return
        delay_ms = max(due - now_ms(), 1)
        self._alarm = asyncio.get_running_loop().call_later(delay_ms / 1000, self._ring)

    def _ring(self) -> None:
        now = now_ms()
        try:
            self._on_due()
            self._reschedule()
        except Exception:
            # There's no request to respond to. The next change sets the timer again.
            traceback.print_exc()
        # If `on_due` has left an expired lease in place, the timer would fire again at once, forever.
        due = next_due(self.unfinished(), now)
        if due is not None and due < now and self._alarm is not None:
            self._alarm.cancel()
