import time
from collections.abc import Iterable
from dataclasses import dataclass

from shared.http_error import HttpError
from workqueue.task import Task, TaskStatus


@dataclass(slots=True)
class Lease:
    """The right to work on a task until a certain time."""

    id: str
    """`<taskId>:<n>`. `n` increases with each lease of the task, so a higher one is newer. That makes the id
    a fencing token.
    """
    worker: str
    expires_at: float
    """In epoch ms, according to `now_ms`."""


@dataclass(slots=True)
class Entry:
    """A task, and what only the broker knows about it."""

    task: Task
    leases: int
    """How many times the task has been leased."""
    lease: Lease | None = None
    """Set while the task is `processing`."""
    completed_by: str | None = None
    """The lease under which it was completed."""


def now_ms() -> int:
    """This machine's time in epoch ms, for timers. CLOCK_SKEW_MS doesn't affect it."""
    return time.time_ns() // 1_000_000


def grant_lease(entry: Entry, worker: str, now: float, lease_ms: float) -> Lease:
    """Hands out the entry's task, which is `processing` from now on.

    Args:
        now: Epoch ms.
    """
    entry.leases += 1
    entry.lease = Lease(f"{entry.task.id}:{entry.leases}", worker, now + lease_ms)
    entry.task.status = TaskStatus.PROCESSING
    entry.task.worker = worker
    entry.task.available_at = None
    return entry.lease


def make_pending(entry: Entry, available_at: float) -> None:
    """Ends the entry's lease, if any, and makes the task available from this time on (epoch ms)."""
    entry.lease = None
    entry.task.status = TaskStatus.PENDING
    entry.task.available_at = available_at


def bury(entry: Entry) -> None:
    """Ends the entry's lease, if any, and gives up on the task, which becomes a dead letter."""
    entry.lease = None
    entry.task.available_at = None
    entry.task.status = TaskStatus.FAILED


def require_lease(entry: Entry, lease_id: str) -> Lease:
    """The entry's lease, if it is this one. Raises HttpError 409 `lease_lost` if another lease holds the task, or
    none does.
    """
    if entry.lease is None or entry.lease.id != lease_id:
        message = f"The lease {lease_id} no longer holds task {entry.task.id}."
        raise HttpError(409, "lease_lost", message)
    return entry.lease


def oldest_ready(entries: Iterable[Entry], now: float) -> Entry | None:
    """The pending entry that has been available the longest. In a tie, the one that arrived first."""
    oldest: Entry | None = None
    since = float("inf")
    for entry in entries:
        available_at = entry.task.available_at or 0
        if entry.task.status == TaskStatus.PENDING and available_at <= now and available_at < since:
            oldest = entry
            since = available_at
    return oldest


def expired_entries(entries: Iterable[Entry], now: float) -> list[Entry]:
    """Entries whose lease has run out."""
    return [entry for entry in entries if entry.lease is not None and entry.lease.expires_at <= now]


def next_due(entries: Iterable[Entry], now: float) -> float | None:
    """The next moment after `now` when a lease runs out or a pause ends; None if there is none."""
    soonest: float | None = None
    for entry in entries:
        due = entry.lease.expires_at if entry.lease is not None else entry.task.available_at
        if due is not None and (entry.lease is not None or due > now):
            soonest = due if soonest is None else min(soonest, due)
    return soonest
