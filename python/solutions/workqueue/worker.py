import asyncio
import contextlib
import time
from typing import Any
from urllib.parse import quote

from shared.background import in_background
from shared.config import Config
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.rpc_client import NoAnswer, PeerAnswer, RpcClient
from shared.trace import Trace
from workqueue.handler import handle_task
from workqueue.task import RetryTiming, Task, backoff_ms, task_from_wire

# How long the broker can hold a request while no task is ready.
WAIT_MS = 2000
ANSWER_TIMEOUT_MS = 2000
# Pauses between attempts while the broker isn't responding.
RECONNECT = RetryTiming(backoff_base_ms=100, backoff_max_ms=2000)
# How long a worker has to finish its task when it's told to stop.
STOP_GRACE_MS = 1500


class Worker:
    """Gets tasks from the broker, and does one after another."""

    def __init__(self, config: Config, lease_ms: float) -> None:
        self._config = config
        self._lease_ms = lease_ms
        self._trace = Trace(config)
        self._server = HttpServer(config, self._trace, [Route("GET", "/health", self._answer_health)])
        self._broker = RpcClient(config, self._trace)
        self._stopping = asyncio.Event()
        self._started_at = time.monotonic()
        # Done when the current task is done.
        self._working: asyncio.Task[None] | None = None
        self._completed = 0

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
            "id": self._config.node_id,
            "status": "ok",
            "role": "worker",
            "uptimeMs": uptime_ms,
            "completed": self._completed,
        }

    async def _answer_health(self, _: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, self.health())

    async def _run(self) -> None:
        while not self._stopping.is_set():
            request = {"worker": self._config.node_id, "waitMs": WAIT_MS}
            answer = await self.send("/lease", request, WAIT_MS + ANSWER_TIMEOUT_MS)
            if answer is not None and answer.status == 200:
                task = task_from_wire(answer.body["task"])
                self._working = asyncio.create_task(self.receive(task, answer.body["leaseId"]))
                await self._working
            elif answer is not None and answer.status != 204:
                await self._pause(RECONNECT.backoff_max_ms)

    async def receive(self, task: Task, lease_id: str) -> None:
        """Does a task that the broker has handed out, and reports how it went."""
        path = f"/task/{quote(task.id, safe='')}"
        if task.retries > 0:
            self._trace.say(f"retries task {task.id}: {task.error}")
        print(f"{self._config.node_id} starts task {task.id} (lease {lease_id}, retries {task.retries})")
        extending = asyncio.create_task(self._extend(path, lease_id))
        try:
            result = await handle_task(task)
            done = {"leaseId": lease_id, "result": result}
            answer = await self.send(f"{path}/complete", done, ANSWER_TIMEOUT_MS)
        except Exception as error:
            failed = {"leaseId": lease_id, "error": str(error)}
            answer = await self.send(f"{path}/fail", failed, ANSWER_TIMEOUT_MS)
        finally:
            extending.cancel()
        body = answer.body if answer is not None else {}
        outcome = body.get("status") or body.get("error") or "unknown"
        if outcome == "completed":
            self._completed += 1
        print(f"{self._config.node_id} ends task {task.id}: {outcome}")

    async def _extend(self, path: str, lease_id: str) -> None:
        while True:
            await asyncio.sleep(self._lease_ms / 3 / 1000)
            # If an extension gets lost, it isn't sent again, because the next one follows soon.
            await self._attempt(f"{path}/extend", {"leaseId": lease_id}, self._lease_ms / 3)

    async def send(self, path: str, body: Any, timeout_ms: float) -> PeerAnswer | None:
        """Repeats a request until the broker responds; None if the worker is stopped first."""
        failures = 0
        while True:
            answer = await self._attempt(path, body, timeout_ms)
            if answer is not None and answer.status < 500:
                return answer
            if self._stopping.is_set():
                return None
            await self._pause(backoff_ms(failures, RECONNECT))
            failures += 1

    async def _attempt(self, path: str, body: Any, timeout_ms: float) -> PeerAnswer | None:
        """Sends a request once. Returns None if there was no response."""
        try:
            return await self._broker.post("broker", path, body, timeout_ms)
        except NoAnswer:
            return None

    async def _pause(self, ms: float) -> None:
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._stopping.wait(), ms / 1000)
