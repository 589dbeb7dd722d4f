import asyncio
import contextlib
import time
import traceback
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

from shared.background import in_background
from shared.config import Config
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.rpc_client import NoAnswer, PeerAnswer, RpcClient
from shared.trace import Trace
from workqueue.handler import handle_task
from workqueue.task import Task

# How long a worker has to finish its task when it's told to stop.
STOP_GRACE_MS = 1500


class Worker:
    """A worker's process. It serves `GET /health`, and runs the loop that decides what to send to the broker."""

    def __init__(self, config: Config, lease_ms: float, loop: Callable[[Worker], Awaitable[None]]) -> None:
        self.id = config.node_id
        self.lease_ms = lease_ms
        self._loop = loop
        self._trace = Trace(config)
        self._server = HttpServer(config, self._trace, [Route("GET", "/health", self._answer_health)])
        self._broker = RpcClient(config, self._trace)
        self._stopping = asyncio.Event()
        self._started_at = time.monotonic()
        # Done when the current task is done.
        self._working: asyncio.Task[None] | None = None
        self._completed = 0

    @property
    def stopping(self) -> bool:
        """Whether the worker has been told to stop."""
        return self._stopping.is_set()

    async def start(self) -> None:
        await self._server.start()
        self._trace.say("has started")
        in_background(self._run())

    async def stop(self) -> None:
        """Takes no more tasks. If the current one can't be finished in time, its lease runs out."""
        self._stopping.set()
        if self._working is not None:
            await asyncio.wait([self._working], timeout=STOP_GRACE_MS / 1000)
        await self._server.stop()

    def health(self) -> dict[str, Any]:
        uptime_ms = round((time.monotonic() - self._started_at) * 1000)
        return {
            "id": self.id,
            "status": "ok",
            "role": "worker",
            "uptimeMs": uptime_ms,
            "completed": self._completed,
        }

    async def _answer_health(self, _: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, self.health())

    async def receive(self, task: Task, lease_id: str) -> Any:
        """Does a task that the broker has handed out, and returns its result. Raises if the work failed."""
        if task.retries > 0:
            self._trace.say(f"retries task {task.id}: {task.error}")
        print(f"{self.id} starts task {task.id} (lease {lease_id}, retries {task.retries})")
        return await handle_task(task)

    async def send(self, path: str, body: Any, timeout_ms: float) -> PeerAnswer | None:
        """Posts to the broker once. Returns its response, whatever the status, or None if none came in time."""
        try:
            answer = await self._broker.post("broker", path, body, timeout_ms)
        except NoAnswer:
            return None
        if answer.body and answer.body.get("status") == "completed":
            self._completed += 1
        return answer

    async def pause(self, ms: float) -> None:
        """Waits for `ms`, or until the worker is told to stop."""
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._stopping.wait(), ms / 1000)

    async def finish_before_exit(self, work: Coroutine[Any, Any, None]) -> None:
        """Waits for `work`. If the worker is told to stop in the meantime, the work gets a moment to finish."""
        self._working = asyncio.create_task(work)
        await self._working

    async def _run(self) -> None:
        try:
            await self._loop(self)
        except NotImplementedError:
            # If the loop isn't written yet, the worker stays up. Any other error ends the process.
            traceback.print_exc()
