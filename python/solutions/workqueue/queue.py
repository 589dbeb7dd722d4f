from collections.abc import Awaitable, Callable, Iterator
from dataclasses import replace
from typing import Any

from shared.storage import Storage
from workqueue.broker import Broker
from workqueue.journal import Journal, replay
from workqueue.lease import now_ms
from workqueue.task import BrokerSettings, Grant, Task, TaskStatus
from workqueue.task_table import TaskTable


class Queue:
    """The queue as clients see it. `Broker` makes the changes. This class keeps reads and refusals from showing a
    change that isn't on disk yet, or a lease that has run out.
    """

    def __init__(
        self,
        settings: BrokerSettings,
        storage: Storage,
        records: Iterator[Any],
        wall_clock: Callable[[], int],
    ) -> None:
        entries = replay(records, now_ms())
        self._tasks = TaskTable(Journal(storage), entries, lambda: self._broker.expire_due())
        self._broker: Broker = Broker(settings, self._tasks, wall_clock)

    async def enqueue(self, id: str, payload: Any) -> tuple[Task, bool]:
        # A known task can change while `enqueue` waits, and that change wouldn't be on disk yet.
        known = self._tasks.get(id)
        before = replace(known.task) if known else None
        task, added = await self._sync_if_refused(self._broker.enqueue(id, payload))
        return before or task, added

    async def get(self, id: str) -> Task:
        return await self._read(lambda: replace(self._tasks.find(id).task))

    async def list_tasks(self, status: TaskStatus | None, limit: int) -> list[Task]:
        return await self._read(lambda: self._tasks.list(status, limit))

    async def stats(self) -> dict[str, int]:
        return await self._read(self._tasks.stats)

    async def lease(self, worker: str, wait_ms: float, gone: Callable[[], bool]) -> Grant | None:
        return await self._broker.lease_within(worker, wait_ms, gone)

    async def extend(self, id: str, lease_id: str) -> Task:
        self._broker.expire_due()
        return await self._sync_if_refused(self._broker.extend(id, lease_id))

    async def complete(self, id: str, lease_id: str, result: Any) -> Task:
        self._broker.expire_due()
        return await self._sync_if_refused(self._broker.complete(id, lease_id, result))

    async def fail(self, id: str, lease_id: str, error: str) -> Task:
        self._broker.expire_due()
        return await self._sync_if_refused(self._broker.fail(id, lease_id, error))

    async def retry(self, id: str) -> Task:
        return await self._sync_if_refused(self._broker.revive(id))

    def stop(self) -> None:
        self._tasks.let_go()

    async def _read[Data](self, take_copy: Callable[[], Data]) -> Data:
        """Reads wait for the disk, too, so that a crash can't undo what a client has seen."""
        self._broker.expire_due()
        copy = take_copy()
        await self._tasks.sync()
        return copy

    async def _sync_if_refused[Data](self, change: Awaitable[Data]) -> Data:
        """A refusal, such as "that task exists," also tells a client something that a crash must not undo."""
        try:
            return await change
        except Exception:
            await self._tasks.sync()
            raise
