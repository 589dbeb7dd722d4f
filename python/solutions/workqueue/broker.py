import time
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from shared.http_error import HttpError
from shared.json_body import same_json
from workqueue.lease import (
    Entry,
    bury,
    expired_entries,
    grant_lease,
    make_pending,
    now_ms,
    oldest_ready,
    require_lease,
)
from workqueue.task import ABSENT, BrokerSettings, Grant, Task, TaskStatus, backoff_ms, new_task
from workqueue.task_table import TaskTable


class Broker:
    """Accepts tasks, hands them out under leases, and never responds before the change is on disk."""

    def __init__(self, settings: BrokerSettings, tasks: TaskTable, wall_clock: Callable[[], int]) -> None:
        """`wall_clock` is only for a task's `created_at`. All other times come from `now_ms`."""
        self._settings = settings
        self._tasks = tasks
        self._wall_clock = wall_clock

    # ANCHOR: enqueue
    async def enqueue(self, id: str, payload: Any) -> tuple[Task, bool]:
        """Accepts a task. The same id with the same payload is the same task, and isn't added again.

        Returns:
            The task, once it's on disk, and whether this call added it.

        Raises:
            HttpError: 409 `id_conflict` if the id exists with a different payload, and a message that says so.
        """
        known = self._tasks.get(id)
        if known is not None and not same_json(known.task.payload, payload):
            raise HttpError(409, "id_conflict", f"Task {id} already exists with different data.")
        entry = known or Entry(new_task(id, payload, self._wall_clock(), now_ms()), leases=0)
        # @exercise 2 enqueue
        if known is None:
            self._tasks.add(entry)
        # Wait even if the task isn't new, because it might not be on disk yet.
        await self._tasks.sync()
        return entry.task, known is None

    # ANCHOR_END: enqueue

    # ANCHOR: lease
    async def lease(self, worker: str) -> Grant | None:
        """Gives the oldest ready task to a worker for `lease_ms`. No other worker gets it during that time.

        Returns:
            The task and the lease that this call granted, once that's on disk; None if no task is ready.
        """
        now = now_ms()
        entry = oldest_ready(self._tasks.unfinished(), now)
        if entry is None:
            return None
        # @exercise 2 lease
        # Take the task before awaiting anything. Otherwise, two workers could both find it ready.
        lease = grant_lease(entry, worker, now, self._settings.lease_ms)
        self._tasks.changed(entry)
        grant = Grant(replace(entry.task), lease.id, lease.expires_at)
        await self._tasks.sync()
        return grant

    # ANCHOR_END: lease

    # ANCHOR: settle
    async def complete(self, id: str, lease_id: str, result: Any = ABSENT) -> Task:
        """The worker has finished the task. Repeating the call changes nothing and gets the same response.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task.
        """
        entry = self._tasks.find(id)
        # @exercise 2 settle
        if entry.completed_by != lease_id:
            require_lease(entry, lease_id)
            entry.lease = None
            entry.task.error = None
            entry.completed_by = lease_id
            entry.task.status = TaskStatus.COMPLETED
            entry.task.result = result
            self._tasks.changed(entry)
        await self._tasks.sync()
        return entry.task

    async def fail(self, id: str, lease_id: str, error: str) -> Task:
        """The worker couldn't do the task. It's tried again after a pause, or set aside after `max_retries`.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task.
        """
        entry = self._tasks.find(id)
        require_lease(entry, lease_id)
        pause = backoff_ms(entry.task.retries, self._settings)
        # @exercise 2 settle
        entry.task.retries += 1
        entry.task.error = error
        if entry.task.retries > self._settings.max_retries:
            bury(entry)
        else:
            make_pending(entry, now_ms() + pause)
        self._tasks.changed(entry)
        await self._tasks.sync()
        return entry.task

    # ANCHOR_END: settle

    # ANCHOR: expire
    def expire_leases(self, now: float) -> None:
        """Takes back the tasks whose leases have run out. Each counts as a failed delivery, with an error that says so,
        and is available again at once.

        Args:
            now: Epoch ms.
        """
        # @exercise 2 expire-leases
        for entry in expired_entries(self._tasks.unfinished(), now):
            entry.task.retries += 1
            entry.task.error = f"lease expired on delivery {entry.task.retries}"
            if entry.task.retries > self._settings.max_retries:
                bury(entry)
            else:
                make_pending(entry, now)
            self._tasks.changed(entry)

    # ANCHOR_END: expire

    async def lease_within(self, worker: str, wait_ms: float, gone: Callable[[], bool]) -> Grant | None:
        """Like `lease`, but waits up to `wait_ms` for a task. Gives nothing to a client that has hung up."""
        until = time.monotonic() * 1000 + wait_ms
        # During the wait, the table's timer takes care of this.
        self.expire_due()
        while not gone():
            changes = self._tasks.changes
            grant = await self.lease(worker)
            time_left = until - time.monotonic() * 1000
            if grant is not None or time_left <= 0 or self._tasks.closed:
                return grant
            await self._tasks.next_change(time_left, changes)
        return None

    async def extend(self, id: str, lease_id: str) -> Task:
        """Gives the holder of a lease another `lease_ms`. Raises HttpError 404 `not_found`, 409 `lease_lost`."""
        entry = self._tasks.find(id)
        lease = require_lease(entry, lease_id)
        lease.expires_at = now_ms() + self._settings.lease_ms
        # A change during the wait wouldn't be on disk yet, so respond with a copy.
        task = replace(entry.task)
        await self._tasks.sync()
        return task

    async def revive(self, id: str) -> Task:
        """Takes a task out of the dead letters, and gives it all its retries back. Raises HttpError
        404, 409 `not_failed`.
        """
        entry = self._tasks.find(id)
        if entry.task.status != TaskStatus.FAILED:
            raise HttpError(409, "not_failed", f"Task {id} is {entry.task.status}, not failed.")
        entry.task.retries = 0
        make_pending(entry, now_ms())
        self._tasks.changed(entry)
        task = replace(entry.task)
        await self._tasks.sync()
        return task

    def expire_due(self) -> None:
        """Calls `expire_leases` if any lease has run out: on a timer, and before requests that depend on it."""
        now = now_ms()
        if expired_entries(self._tasks.unfinished(), now):
            self.expire_leases(now)
