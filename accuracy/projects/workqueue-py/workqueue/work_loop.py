"""A worker's loop: lease a task, keep the lease alive while doing it, and report the outcome."""

import asyncio
from typing import Any
from urllib.parse import quote

from shared.background import in_background
from workqueue.task import RetryTiming, Task, backoff_ms, task_from_wire
from workqueue.worker import Worker

POLL_WAIT_MS = 5000
REQUEST_TIMEOUT_MS = 2000
RETRY_TIMING = RetryTiming(backoff_base_ms=100, backoff_max_ms=2000)


async def work_loop(worker: Worker) -> None:
    """Leases tasks, does them, and reports on them, until `worker.stopping`."""
    failures = 0
    while not worker.stopping:
        request = {"worker": worker.id, "waitMs": POLL_WAIT_MS}
        answer = await worker.send("/lease", request, POLL_WAIT_MS + REQUEST_TIMEOUT_MS)
        if answer is None or answer.status not in (200, 204):
            await worker.pause(backoff_ms(failures, RETRY_TIMING))
            failures += 1
            continue
        failures = 0
        if answer.status == 200:
            task = task_from_wire(answer.body["task"])
            await worker.finish_before_exit(_process(worker, task, answer.body["leaseId"]))


async def _process(worker: Worker, task: Task, lease_id: str) -> None:
    path = f"/task/{quote(task.id, safe='')}"
    heartbeat = in_background(_keep_lease(worker, f"{path}/extend", lease_id))
    try:
        result = await worker.receive(task, lease_id)
    except Exception as error:
        await _report(worker, f"{path}/fail", {"leaseId": lease_id, "error": str(error) or repr(error)})
    else:
        await _report(worker, f"{path}/complete", {"leaseId": lease_id, "result": result})
    finally:
        heartbeat.cancel()


async def _keep_lease(worker: Worker, path: str, lease_id: str) -> None:
    """Extends the lease until it's lost, or this is cancelled."""
    interval_ms = worker.lease_ms / 3
    while True:
        await asyncio.sleep(interval_ms / 1000)
        answer = await worker.send(path, {"leaseId": lease_id}, interval_ms)
        if answer is not None and answer.status in (404, 409):
            return


async def _report(worker: Worker, path: str, body: dict[str, Any]) -> None:
    """Repeats a report until the broker accepts or refuses it."""
    failures = 0
    while True:
        answer = await worker.send(path, body, REQUEST_TIMEOUT_MS)
        if (answer is not None and answer.status < 500) or worker.stopping:
            return
        await worker.pause(backoff_ms(failures, RETRY_TIMING))
        failures += 1
