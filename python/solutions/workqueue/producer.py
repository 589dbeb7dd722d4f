import asyncio
import contextlib
import time
import uuid
from dataclasses import dataclass
from typing import Any

from shared.background import in_background
from shared.config import Config
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.rpc_client import NoAnswer, PeerAnswer, RpcClient
from shared.trace import Trace
from workqueue.task import RetryTiming, backoff_ms

ANSWER_TIMEOUT_MS = 2000
# Pauses between attempts while the broker isn't responding.
RECONNECT = RetryTiming(backoff_base_ms=100, backoff_max_ms=2000)


@dataclass(slots=True)
class ProducerSettings:
    tasks: int
    """How many tasks to send."""
    interval_ms: float
    """Time between two tasks."""


class Producer:
    """Sends a number of tasks to the broker, then idles."""

    def __init__(self, config: Config, settings: ProducerSettings) -> None:
        self._config = config
        self._settings = settings
        trace = Trace(config)
        self._server = HttpServer(config, trace, [Route("GET", "/health", self._answer_health)])
        self._broker = RpcClient(config, trace)
        self._stopping = asyncio.Event()
        self._started_at = time.monotonic()
        self._sent = 0

    async def start(self) -> None:
        await self._server.start()
        in_background(self._run())

    async def stop(self) -> None:
        self._stopping.set()
        await self._server.stop()

    def health(self) -> dict[str, Any]:
        uptime_ms = round((time.monotonic() - self._started_at) * 1000)
        return {
            "id": self._config.node_id,
            "status": "ok",
            "role": "producer",
            "uptimeMs": uptime_ms,
            "sent": self._sent,
        }

    async def _answer_health(self, _: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, self.health())

    async def _run(self) -> None:
        for number in range(1, self._settings.tasks + 1):
            id = f"{self._config.node_id}-{uuid.uuid4()}"
            await self.send({"id": id, "data": {"op": "echo", "number": number}})
            if self._stopping.is_set():
                return
            self._sent += 1
            await self._pause(self._settings.interval_ms)

    async def send(self, request: dict[str, Any]) -> None:
        """Keeps sending a task until the broker acknowledges it, always with the same id."""
        failures = 0
        while not self._stopping.is_set():
            with contextlib.suppress(NoAnswer):
                answer = await self._broker.post("broker", "/task", request, ANSWER_TIMEOUT_MS)
                if self.receive(answer, request["id"]):
                    return
            await self._pause(backoff_ms(failures, RECONNECT))
            failures += 1

    def receive(self, answer: PeerAnswer, task_id: str) -> bool:
        """Handles the broker's response to a task, and returns whether the broker has the task now."""
        if answer.status not in (200, 201):
            return False
        print(f"{self._config.node_id} sent task {task_id}")
        return True

    async def _pause(self, ms: float) -> None:
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._stopping.wait(), ms / 1000)
