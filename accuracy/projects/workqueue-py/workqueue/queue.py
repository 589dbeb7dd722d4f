"""The broker: its tasks, leases, retries, and recovery.

Each change appends the task's whole state to the journal, so the last record of a task is the one that counts.
A response is a copy of the state, and is sent only once that state is on disk.
"""

import asyncio
import contextlib
import time
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any, NoReturn

from shared.http_error import HttpError
from shared.json_body import same_json
from shared.storage import Storage
from workqueue.task import (
    BrokerSettings,
    Grant,
    Task,
    TaskStatus,
    backoff_ms,
    new_task,
    task_from_wire,
    task_to_wire,
)


def now_ms() -> int:
    return int(time.time() * 1000)


@dataclass(slots=True)
class Entry:
    """A task, and its latest lease."""

    task: Task
    leases: int = 0
    expires_at: float = 0

    @property
    def lease_id(self) -> str:
        return f"{self.task.id}:{self.leases}"


class Queue:
    def __init__(
        self,
        settings: BrokerSettings,
        storage: Storage,
        records: Iterator[Any],
        wall_clock: Callable[[], int],
    ) -> None:
        self._settings = settings
        self._storage = storage
        self._wall_clock = wall_clock
        self._entries: dict[str, Entry] = {}
        self._pending: dict[str, Entry] = {}
        self._lease_timers: dict[str, asyncio.TimerHandle] = {}
        self._wake_up = asyncio.Event()
        self._stopped = False

        for record in records:
            task = task_from_wire(record["task"])
            self._entries[task.id] = Entry(task, record["leases"])
        for entry in self._entries.values():
            if entry.task.status == TaskStatus.PROCESSING:
                # Leases from before the restart are void, and don't count as failures.
                entry.task.status = TaskStatus.PENDING
                entry.task.available_at = now_ms()
            self._schedule(entry)

    async def enqueue(self, id: str, payload: Any) -> tuple[Task, bool]:
        """Adds a task, unless it exists. Returns the task, and whether this call added it."""
        if existing := self._entries.get(id):
            if not same_json(existing.task.payload, payload):
                await self._refuse("id_conflict", f"Task {id} exists with a different payload.")
            return await self._durable(existing), False
        entry = Entry(new_task(id, payload, self._wall_clock(), now_ms()))
        self._entries[id] = entry
        self._save(entry)
        return await self._durable(entry), True

    async def get(self, id: str) -> Task:
        return await self._durable(self._find(id))

    async def list_tasks(self, status: TaskStatus | None, limit: int) -> list[Task]:
        """Returns the first `limit` tasks with this status (None for any), in order of arrival."""
        matching = (e.task for e in self._entries.values() if status is None or e.task.status == status)
        tasks = [replace(task) for task in islice(matching, limit)]
        await self._storage.sync()
        return tasks

    async def stats(self) -> dict[str, int]:
        counts = Counter(entry.task.status for entry in self._entries.values())
        await self._storage.sync()
        return {status.value: counts[status] for status in TaskStatus}

    async def lease(self, worker: str, wait_ms: float, gone: Callable[[], bool]) -> Grant | None:
        """Gives a worker the task that has been available the longest, waiting up to `wait_ms` for one."""
        deadline = now_ms() + wait_ms
        while not self._stopped and not gone():
            now = now_ms()
            wake_at = deadline
            if self._pending:
                entry = min(self._pending.values(), key=lambda e: e.task.available_at or 0)
                available_at = entry.task.available_at or 0
                if available_at <= now:
                    return await self._grant(entry, worker)
                wake_at = min(deadline, available_at)
            if now >= deadline:
                break
            self._wake_up.clear()
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout((wake_at - now) / 1000):
                    await self._wake_up.wait()
        return None

    async def extend(self, id: str, lease_id: str) -> Task:
        """Moves the end of the lease to `lease_ms` from now."""
        entry = self._find(id)
        await self._check_lease(entry, lease_id)
        entry.expires_at = now_ms() + self._settings.lease_ms
        self._schedule(entry)
        return await self._durable(entry)

    async def complete(self, id: str, lease_id: str, result: Any) -> Task:
        """Marks the work as done. Repeating the call changes nothing, and succeeds again."""
        entry = self._find(id)
        repeated = entry.task.status == TaskStatus.COMPLETED and entry.lease_id == lease_id
        if not repeated:
            await self._check_lease(entry, lease_id)
            entry.task.status = TaskStatus.COMPLETED
            entry.task.result = result
            self._save(entry)
        return await self._durable(entry)

    async def fail(self, id: str, lease_id: str, error: str) -> Task:
        """Marks this delivery as failed."""
        entry = self._find(id)
        await self._check_lease(entry, lease_id)
        self._fail_delivery(entry, error, now_ms() + backoff_ms(entry.task.retries, self._settings))
        return await self._durable(entry)

    async def retry(self, id: str) -> Task:
        """Makes a dead letter pending again."""
        entry = self._find(id)
        if entry.task.status != TaskStatus.FAILED:
            await self._refuse("not_failed", f"Task {id} is {entry.task.status}.")
        entry.task.status = TaskStatus.PENDING
        entry.task.retries = 0
        entry.task.available_at = now_ms()
        self._save(entry)
        return await self._durable(entry)

    def stop(self) -> None:
        """Releases the waiting workers, and stops the timers."""
        self._stopped = True
        self._wake_up.set()
        for timer in self._lease_timers.values():
            timer.cancel()

    def _find(self, id: str) -> Entry:
        if id not in self._entries:
            raise HttpError(404, "not_found", f"There's no task {id}.")
        return self._entries[id]

    async def _refuse(self, code: str, message: str) -> NoReturn:
        """Raises a 409, once the state that it reveals is on disk."""
        await self._storage.sync()
        raise HttpError(409, code, message)

    async def _check_lease(self, entry: Entry, lease_id: str) -> None:
        """Refuses any lease but the current one. If it returns, no other request has run in between."""
        if entry.task.status != TaskStatus.PROCESSING or entry.lease_id != lease_id:
            await self._refuse("lease_lost", f"{lease_id} isn't the task's current lease.")

    async def _grant(self, entry: Entry, worker: str) -> Grant:
        entry.task.status = TaskStatus.PROCESSING
        entry.task.worker = worker
        entry.task.available_at = None
        entry.leases += 1
        entry.expires_at = now_ms() + self._settings.lease_ms
        self._save(entry)
        grant = Grant(replace(entry.task), entry.lease_id, entry.expires_at)
        await self._storage.sync()
        return grant

    def _expire(self, entry: Entry) -> None:
        self._fail_delivery(entry, "the lease ran out", entry.expires_at)

    def _fail_delivery(self, entry: Entry, error: str, available_at: float) -> None:
        task = entry.task
        task.error = error
        task.retries += 1
        if task.retries > self._settings.max_retries:
            task.status = TaskStatus.FAILED
        else:
            task.status = TaskStatus.PENDING
            task.available_at = available_at
        self._save(entry)

    def _save(self, entry: Entry) -> None:
        """Journals a change to a task, and acts on its new status."""
        self._storage.append({"task": task_to_wire(entry.task), "leases": entry.leases})
        self._schedule(entry)

    def _schedule(self, entry: Entry) -> None:
        """Brings the pending tasks and the timers in line with the entry's status."""
        id = entry.task.id
        self._pending.pop(id, None)
        if timer := self._lease_timers.pop(id, None):
            timer.cancel()
        if entry.task.status == TaskStatus.PENDING:
            self._pending[id] = entry
            self._wake_up.set()
        elif entry.task.status == TaskStatus.PROCESSING and not self._stopped:
            self._lease_timers[id] = asyncio.get_running_loop().call_later(
                (entry.expires_at - now_ms()) / 1000, self._expire, entry
            )

    async def _durable(self, entry: Entry) -> Task:
        """Returns the task as it is now, once that's on disk."""
        task = replace(entry.task)
        await self._storage.sync()
        return task
