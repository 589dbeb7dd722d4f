"""A worker's loop (session 2). The stages need it once your broker works.

What the plumbing (worker.py) does for you, besides serving `GET /health`:
- `await worker.send(path, body, timeout_ms)` posts JSON to the broker once. It returns the response, with its
  `status` and its parsed `body`, or None if the connection failed or the time ran out.
- `await worker.receive(task, lease_id)` does a task's work. It returns the result, or raises an exception whose
  message says why the work failed.
- `await worker.pause(ms)` waits. `backoff_ms` in task.py computes pauses that grow.
- `worker.id` is the worker's name, and `worker.lease_ms` is how long a lease lasts.
- On SIGTERM, `worker.stopping` becomes true, and the process exits. If you'd like to finish a task first, use
  `await worker.finish_before_exit(coroutine)`.

What it doesn't do: it never asks for a task, extends a lease, reports, or repeats a request. It also doesn't
percent-encode a task's id in a path: use `urllib.parse.quote(id, safe="")`.
"""

from workqueue.worker import Worker


async def work_loop(worker: Worker) -> None:
    """Leases tasks, does them, and reports on them, until `worker.stopping`. It's called once, when the worker
    starts, and the broker might not be up yet. If it raises, the worker crashes.

    The body of a 200 from `POST /lease` is a dict with "task", "leaseId", and "expiresAt". `task_from_wire` in
    task.py turns its "task" into a `Task`.
    """
    raise NotImplementedError("not implemented: work_loop")
