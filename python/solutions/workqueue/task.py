import random
import re
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from shared.http_error import HttpError

MAX_ID_BYTES = 1024


class TaskStatus(StrEnum):
    PENDING = "pending"
    PROCESSING = "processing"
    COMPLETED = "completed"
    FAILED = "failed"


# Stands for a missing result. None won't do, because a result can be null.
ABSENT = object()


# ANCHOR: task
@dataclass(slots=True)
class Task:
    """A task, as clients and workers see it. Times are in epoch ms."""

    id: str
    payload: Any
    status: TaskStatus
    created_at: int
    retries: int
    """Failed deliveries: the worker reported a failure, or its lease ran out."""
    available_at: float | None = None
    """When it can be handed out (again). Only for pending tasks."""
    worker: str | None = None
    """The last worker that got it."""
    result: Any = ABSENT
    error: str | None = None
    """Why the last delivery failed."""


# ANCHOR_END: task


@dataclass(slots=True)
class Grant:
    """What a worker gets when it leases a task."""

    task: Task
    lease_id: str
    expires_at: float


@dataclass(slots=True)
class RetryTiming:
    backoff_base_ms: float
    backoff_max_ms: float


@dataclass(slots=True)
class BrokerSettings(RetryTiming):
    lease_ms: float
    max_retries: int
    """A task can fail this many times and still be tried again."""


def new_task(id: str, payload: Any, created_at: int, available_at: float) -> Task:
    return Task(id, payload, TaskStatus.PENDING, created_at, retries=0, available_at=available_at)


def backoff_ms(failures: int, timing: RetryTiming) -> float:
    """How long to wait before the next try: a ceiling that doubles with each failure, with equal jitter (a random
    time between half the ceiling and the ceiling).

    Args:
        failures: How many times the task had failed before: 0, 1, 2, ...

    Returns:
        A pause in whole ms, like a task's other times.
    """
    ceiling: float = min(timing.backoff_base_ms * 2**failures, timing.backoff_max_ms)
    return round(random.uniform(ceiling / 2, ceiling))


def parse_status(text: str | None) -> TaskStatus | None:
    """Reads a query's `status=`. Raises HttpError 400 `bad_request`."""
    if text is None:
        return None
    try:
        return TaskStatus(text)
    except ValueError:
        message = f'"status" must be one of {", ".join(TaskStatus)}.'
        raise HttpError(400, "bad_request", message) from None


def parse_limit(text: str | None, fallback: int) -> int:
    """Reads a query's `limit=`. Raises HttpError 400 `bad_request`."""
    if text is None:
        return fallback
    if not re.fullmatch(r"[1-9][0-9]{0,8}", text):
        raise HttpError(400, "bad_request", '"limit" must be a whole number of at least 1.')
    return int(text)


def task_to_wire(task: Task) -> dict[str, Any]:
    wire = {
        "id": task.id,
        "payload": task.payload,
        "status": task.status,
        "createdAt": task.created_at,
        "retries": task.retries,
        "availableAt": task.available_at,
        "worker": task.worker,
        "error": task.error,
    }
    known = {name: value for name, value in wire.items() if value is not None or name == "payload"}
    return known if task.result is ABSENT else {**known, "result": task.result}


def task_from_wire(wire: dict[str, Any]) -> Task:
    return Task(
        id=wire["id"],
        payload=wire["payload"],
        status=TaskStatus(wire["status"]),
        created_at=wire["createdAt"],
        retries=wire["retries"],
        available_at=wire.get("availableAt"),
        worker=wire.get("worker"),
        result=wire.get("result", ABSENT),
        error=wire.get("error"),
    )


def grant_to_wire(grant: Grant) -> dict[str, Any]:
    return {"task": task_to_wire(grant.task), "leaseId": grant.lease_id, "expiresAt": grant.expires_at}


def parse_id(id: str) -> str:
    """Checks that an id can be part of a URL, or else no worker could report on its task. Raises HttpError 400."""
    has_half_a_character = re.search(r"[\ud800-\udfff]", id)
    if not has_half_a_character and len(id.encode()) <= MAX_ID_BYTES and id not in (".", ".."):
        return id
    message = f'"id" must be at most {MAX_ID_BYTES} bytes of valid UTF-8, and can\'t be "." or "..".'
    raise HttpError(400, "bad_request", message)
