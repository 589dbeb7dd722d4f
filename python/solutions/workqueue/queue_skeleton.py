"""The broker (session 2). You write its tasks, leases, retries, and recovery. The methods are in the order in
which the stages need them, and "What the Work Queue Promises" in the book has all the rules.

What the plumbing does for you:
- broker_server.py validates each request, calls one of these methods, and sends what it returns as JSON. To
  refuse a request, `raise HttpError(status, code, message)`, from shared/http_error.py.
- It opens the journal, cuts off a torn record, and closes the journal when the broker stops.
- task.py has the types, `new_task`, and `backoff_ms`. Its `task_to_wire` and `task_from_wire` convert a task to
  JSON and back. To compare payloads, use `same_json` from shared/json_body.py.

What it doesn't do:
- It keeps no tasks, writes no records, and doesn't wait for the disk before it responds.
- It starts no timers. Yours can fire a millisecond before the clock shows the time that they were set for. To
  run a coroutine without awaiting it, use `in_background` from shared/background.py.
- It doesn't make requests take turns. At each `await`, another one can change the task that you're about to
  return.
"""

from collections.abc import Callable, Iterator
from typing import Any

from shared.storage import Storage
from workqueue.task import BrokerSettings, Grant, Task, TaskStatus


class Queue:
    def __init__(
        self,
        settings: BrokerSettings,
        storage: Storage,
        records: Iterator[Any],
        wall_clock: Callable[[], int],
    ) -> None:
        """Runs each time the broker starts, before the first request. The event loop is already running.

        Args:
            storage: The journal. `storage.append(record)` takes any JSON value, which is on disk once a later
                `await storage.sync()` has returned. If nothing is left to write, `sync` returns at once.
            records: The records that earlier runs wrote, oldest first. You can iterate over them only once.
            wall_clock: Gives the time for a task's `created_at`, in epoch ms. For leases and pauses, use
                `time.time() * 1000`, because a monotonic time would mean nothing on disk. If that clock jumps,
                they end early or late.
        """

    async def enqueue(self, id: str, payload: Any) -> tuple[Task, bool]:
        """`POST /task`: adds a task, unless the broker already has it.

        Args:
            id: The client's id for the task, or a generated one.
            payload: Any JSON value, even None.

        Returns:
            The task, and whether this call added it (201) or found it (200).

        Raises:
            HttpError: 409 `id_conflict` if the id exists with a different payload.
        """
        raise NotImplementedError("not implemented: enqueue")

    async def get(self, id: str) -> Task:
        """`GET /task/:id`: returns a task.

        Raises:
            HttpError: 404 `not_found`.
        """
        raise NotImplementedError("not implemented: get")

    async def list_tasks(self, status: TaskStatus | None, limit: int) -> list[Task]:
        """`GET /tasks`: returns the first `limit` tasks that have this status, in order of arrival.

        Args:
            status: None for tasks of any status.
        """
        raise NotImplementedError("not implemented: list_tasks")

    async def stats(self) -> dict[str, int]:
        """`GET /stats`: returns the number of tasks for each of the four statuses, even if it's 0."""
        raise NotImplementedError("not implemented: stats")

    async def lease(self, worker: str, wait_ms: float, gone: Callable[[], bool]) -> Grant | None:
        """`POST /lease`: gives a worker the task that has been available the longest, for `settings.lease_ms`.
        A lease that runs out counts as a failed delivery, but no pause follows it. A restart ends all leases.

        Args:
            wait_ms: How long to wait if no task is available, from 0 to 30,000.
            gone: Tells you whether the worker has hung up by now.

        Returns:
            The task, the lease's id (`<task id>:<n>`), and its end in epoch ms; None (204) if there's no task
                in time, or the worker has hung up.
        """
        raise NotImplementedError("not implemented: lease")

    async def extend(self, id: str, lease_id: str) -> Task:
        """`POST /task/:id/extend`: moves the end of the lease to `settings.lease_ms` from now.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this isn't the task's current lease.
        """
        raise NotImplementedError("not implemented: extend")

    async def complete(self, id: str, lease_id: str, result: Any) -> Task:
        """`POST /task/:id/complete`: the work is done. Repeating the call changes nothing, and succeeds again.

        Args:
            result: Any JSON value, or `ABSENT` (from task.py) if the worker sent none.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this lease neither holds the task nor completed it.
        """
        raise NotImplementedError("not implemented: complete")

    async def fail(self, id: str, lease_id: str, error: str) -> Task:
        """`POST /task/:id/fail`: this delivery has failed. The task is available again after a pause, or
        becomes a dead letter once its `retries` is above `settings.max_retries`.

        Raises:
            HttpError: 404 `not_found`, 409 `lease_lost` if this isn't the task's current lease.
        """
        raise NotImplementedError("not implemented: fail")

    async def retry(self, id: str) -> Task:
        """`POST /task/:id/retry`: makes a dead letter pending again, with `retries` at 0.

        Raises:
            HttpError: 404 `not_found`, 409 `not_failed` if the task isn't a dead letter.
        """
        raise NotImplementedError("not implemented: retry")

    def stop(self) -> None:
        """Called on SIGTERM, before the server and the journal close. Each `lease` that's waiting should return
        None now, and your timers should stop.
        """
        pass  # Not written yet. If your design doesn't need it, delete this line.
