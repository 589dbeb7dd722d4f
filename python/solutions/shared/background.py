import asyncio
import sys
import traceback
from collections.abc import Coroutine
from typing import Any

# If nothing refers to a task, Python might discard it before it's done.
_running: set[asyncio.Task[Any]] = set()


def in_background(work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
    """Starts work that no one waits for. If it fails, the node prints the error and exits with 1. Otherwise,
    it would look healthy, but no longer do its job.
    """
    task = asyncio.create_task(work)
    _running.add(task)
    task.add_done_callback(_on_done)
    return task


def _on_done(task: asyncio.Task[Any]) -> None:
    _running.discard(task)
    if not task.cancelled() and (error := task.exception()):
        traceback.print_exception(error)
        sys.exit(1)
