import asyncio
import time
from typing import Any
from urllib.parse import quote

from shared.background import in_background
from shared.rpc_client import PeerAnswer
from workqueue.task import RetryTiming, Task, backoff_ms, task_from_wire
from workqueue.worker import Worker

# How long the broker can hold a request while no task is ready.
WAIT_MS = 2000
# The shortest time between two requests that find no task, in case the broker doesn't hold them.
MIN_POLL_MS = 100
ANSWER_TIMEOUT_MS = 2000
# Pauses between attempts while the broker isn't responding.
RECONNECT = RetryTiming(backoff_base_ms=100, backoff_max_ms=2000)


async def work_loop(worker: Worker) -> None:
    """Gets tasks from the broker, and does one after another."""
    while not worker.stopping:
        request = {"worker": worker.id, "waitMs": WAIT_MS}
        asked_at = time.monotonic()
        answer = await _repeat(worker, "/lease", request, WAIT_MS + ANSWER_TIMEOUT_MS)
        if answer is not None and answer.status == 200:
            task = task_from_wire(answer.body["task"])
            await worker.finish_before_exit(_work_on(worker, task, answer.body["leaseId"]))
        elif answer is not None and answer.status != 204:
            await worker.pause(RECONNECT.backoff_max_ms)
        elif (time.monotonic() - asked_at) * 1000 < MIN_POLL_MS:
            await worker.pause(MIN_POLL_MS)


async def _work_on(worker: Worker, task: Task, lease_id: str) -> None:
    """Does a task while extending its lease, and reports how it went."""
    path = f"/task/{quote(task.id, safe='')}"
    extending = asyncio.create_task(_extend(worker, path, lease_id))
    try:
        result = await worker.receive(task, lease_id)
        done = {"leaseId": lease_id, "result": result}
        answer = await _repeat(worker, f"{path}/complete", done, ANSWER_TIMEOUT_MS)
    except Exception as error:
        failed = {"leaseId": lease_id, "error": str(error)}
        answer = await _repeat(worker, f"{path}/fail", failed, ANSWER_TIMEOUT_MS)
    finally:
        extending.cancel()
    body = answer.body if answer is not None else {}
    outcome = body.get("status") or body.get("error") or "unknown"
    print(f"{worker.id} ends task {task.id}: {outcome}")


async def _extend(worker: Worker, path: str, lease_id: str) -> None:
    while True:
        await asyncio.sleep(worker.lease_ms / 3 / 1000)
        # If an extension gets lost, it isn't sent again, because the next one follows soon.
        in_background(worker.send(f"{path}/extend", {"leaseId": lease_id}, worker.lease_ms / 3))


async def _repeat(worker: Worker, path: str, body: Any, timeout_ms: float) -> PeerAnswer | None:
    """Repeats a request until the broker responds; None if the worker is stopped first."""
    failures = 0
    while True:
        answer = await worker.send(path, body, timeout_ms)
        if answer is not None and answer.status < 500:
            return answer
        if worker.stopping:
            return None
        await worker.pause(backoff_ms(failures, RECONNECT))
        failures += 1
