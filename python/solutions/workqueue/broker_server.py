import time
import uuid
from collections.abc import Awaitable, Callable
from typing import Any

from shared.config import Config, wall_clock
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.json_body import any_field, number_field, object_body, string_field
from shared.storage import Storage
from shared.trace import Trace
from workqueue.queue import Queue
from workqueue.task import (
    ABSENT,
    BrokerSettings,
    Task,
    grant_to_wire,
    parse_id,
    parse_limit,
    parse_status,
    task_to_wire,
)

FILE = "broker.log"
MAX_WAIT_MS = 30_000
DEFAULT_LIMIT = 1000
# A result can be longer than the request that brought its payload, because a worker writes it in its own way.
MAX_REPORT_BYTES = 8 * 1024 * 1024


class BrokerServer:
    """The broker's HTTP interface. It validates each request, and passes it on to the queue."""

    def __init__(self, config: Config, settings: BrokerSettings) -> None:
        self._config = config
        self._settings = settings
        self._started_at = time.monotonic()
        self._server: HttpServer | None = None
        self._storage: Storage | None = None
        self._queue: Queue | None = None

    async def start(self) -> None:
        """Reads the journal, and then accepts requests."""
        storage, records = Storage.open(self._config.data_dir, FILE)
        queue = Queue(self._settings, storage, records, lambda: wall_clock(self._config))
        trace = Trace(self._config)
        self._storage = storage
        self._queue = queue
        routes = [
            Route("GET", "/health", self._answer_health),
            *_read_routes(queue),
            Route("POST", "/task", lambda request: self.receive(request, queue)),
            Route("POST", "/lease", lambda request: self.send(request, queue)),
            *_write_routes(queue),
        ]
        self._server = HttpServer(self._config, trace, routes)
        await self._server.start()
        trace.say("has started")
        trace.event("state", {"status": "started"})

    async def stop(self) -> None:
        """Releases the waiting workers, finishes the open requests, and closes the journal last, because the requests
        need it.
        """
        if self._queue is not None:
            self._queue.stop()
        if self._server is not None:
            await self._server.stop()
        if self._storage is not None:
            await self._storage.close()

    async def receive(self, request: HttpRequest, queue: Queue) -> HttpAnswer:
        """Receives a task from a producer."""
        fields = object_body(request.body)
        payload = any_field(fields, "data")
        id = parse_id(string_field(fields, "id")) if "id" in fields else str(uuid.uuid4())
        task, added = await queue.enqueue(id, payload)
        return HttpAnswer(201 if added else 200, task_to_wire(task))

    async def send(self, request: HttpRequest, queue: Queue) -> HttpAnswer:
        """Sends a task to a worker. The broker never calls anyone, so the task travels in a response."""
        fields = object_body(request.body)
        wait_ms = min(number_field(fields, "waitMs", fallback=0), MAX_WAIT_MS)
        grant = await queue.lease(string_field(fields, "worker"), wait_ms, request.client_gone)
        return HttpAnswer(204) if grant is None else HttpAnswer(200, grant_to_wire(grant))

    def health(self) -> dict[str, Any]:
        uptime_ms = round((time.monotonic() - self._started_at) * 1000)
        return {"id": self._config.node_id, "status": "ok", "role": "broker", "uptimeMs": uptime_ms}

    async def _answer_health(self, _: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, self.health())


def _read_routes(queue: Queue) -> list[Route]:
    async def stats(_: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, await queue.stats())

    async def get(request: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, task_to_wire(await queue.get(request.params["id"])))

    async def list_tasks(request: HttpRequest) -> HttpAnswer:
        status = parse_status(request.query.get("status"))
        limit = parse_limit(request.query.get("limit"), DEFAULT_LIMIT)
        return HttpAnswer(200, [task_to_wire(task) for task in await queue.list_tasks(status, limit)])

    return [
        Route("GET", "/stats", stats),
        Route("GET", "/task/:id", get),
        Route("GET", "/tasks", list_tasks),
    ]


def _write_routes(queue: Queue) -> list[Route]:
    def settle(action: str, change: Callable[[str, str, dict[str, Any]], Awaitable[Task]]) -> Route:
        """`POST /task/:id/<action>`, with which a worker reports on its task."""

        async def handle(request: HttpRequest) -> HttpAnswer:
            fields = object_body(request.body)
            lease_id = string_field(fields, "leaseId")
            return HttpAnswer(200, task_to_wire(await change(request.params["id"], lease_id, fields)))

        return Route("POST", f"/task/:id/{action}", handle, MAX_REPORT_BYTES)

    async def retry(request: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, task_to_wire(await queue.retry(request.params["id"])))

    return [
        settle(
            "complete", lambda id, lease_id, body: queue.complete(id, lease_id, body.get("result", ABSENT))
        ),
        settle("fail", lambda id, lease_id, body: queue.fail(id, lease_id, string_field(body, "error"))),
        settle("extend", lambda id, lease_id, _: queue.extend(id, lease_id)),
        Route("POST", "/task/:id/retry", retry),
    ]
