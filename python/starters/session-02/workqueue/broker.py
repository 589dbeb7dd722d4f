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
        # TODO(session 2): If the task is new, add its entry to _tasks. When can the response leave? What does
        # a copy of the request have to wait for?
        # Helpers: self._tasks.add(entry) and await self._tasks.sync(). Return a tuple of the Task and whether
        # it's new.
        raise NotImplementedError("not implemented: enqueue")

    async def lease(self, worker: str) -> Grant | None:
        """Gives the oldest ready task to a worker for `lease_ms`. No other worker gets it during that time.

        Returns:
            The task and the lease that this call granted, once that's on disk; None if no task is ready.
        """
        now = now_ms()
        entry = oldest_ready(self._tasks.unfinished(), now)
        if entry is None:
            return None
        # TODO(session 2): Take the task with grant_lease, and then call _tasks.changed and _tasks.sync.
        # Nothing can interrupt your code before the first await, so how could two workers get the same task?
        # Helpers: grant_lease(entry, worker, now, self._settings.lease_ms), which returns a Lease,
        # self._tasks.changed(entry), and await self._tasks.sync(). Return a Grant, with the fields task,
        # lease_id, and expires_at.
        raise NotImplementedError("not implemented: lease")

    async def complete(self, id: str, lease_id: str, result: Any = ABSENT) -> Task:
        """The worker has finished the task. Repeating the call changes nothing and gets the same response.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task.
        """
        entry = self._tasks.find(id)
        # TODO(session 2):
        # - A worker that got no response reports again, so if the entry's completed_by is already this
        #   lease's id, change nothing.
        # - Otherwise, check the lease with require_lease, mark the task as completed, and keep its result.
        #   End the lease (entry.lease = None), keep its id in completed_by, and call changed.
        # - In both cases, wait for sync.
        # Helpers: require_lease(entry, lease_id), TaskStatus.COMPLETED, self._tasks.changed(entry), and await
        # self._tasks.sync(). Return the Task.
        raise NotImplementedError("not implemented: settle")

    async def fail(self, id: str, lease_id: str, error: str) -> Task:
        """The worker couldn't do the task. It's tried again after a pause, or set aside after `max_retries`.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task.
        """
        entry = self._tasks.find(id)
        require_lease(entry, lease_id)
        pause = backoff_ms(entry.task.retries, self._settings)
        # TODO(session 2):
        # - Count the failure in the task's retries, keep its error, and use make_pending to offer it again
        #   at now_ms() + pause.
        # - If it has failed more than max_retries times, bury it instead.
        # - Then call changed and sync, as before.
        # Helpers: make_pending(entry, <available_at>), bury(entry), and self._settings.max_retries. Return
        # the Task.
        raise NotImplementedError("not implemented: settle")

    def expire_leases(self, now: float) -> None:
        """Takes back the tasks whose leases have run out. Each counts as a failed delivery, with an error that says so,
        and is available again at once.

        Args:
            now: Epoch ms.
        """
        # TODO(session 2):
        # - For each of expired_entries, count a failure and set the error to a string with the word
        #   "expired".
        # - Then make the task pending from now on, or bury it if it has failed more than max_retries times.
        # - In both cases, call changed.
        # Helpers: expired_entries(self._tasks.unfinished(), now), and for each entry, make_pending(entry,
        # <available_at>), bury(entry), and self._tasks.changed(entry).
        raise NotImplementedError("not implemented: expire-leases")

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
