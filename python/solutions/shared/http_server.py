import asyncio
import json
import re
import sys
import traceback
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal
from urllib.parse import unquote

from aiohttp import web

from shared.config import Config
from shared.http_error import HttpError
from shared.json_body import MISSING, parse_json
from shared.trace import Trace, describe_request

MAX_BODY_BYTES = 1024 * 1024
# After a 503, a client can try again in this many seconds.
RETRY_AFTER = "1"
# How long a stopping server waits for requests in progress.
STOP_GRACE_MS = 1500
# Hosts that no website controls: IP addresses, names without dots, private domains, and codespaces.
PRIVATE_HOST = re.compile(r"[\d.]+|\[[\da-f:.]+\]|[\w-]*|.+\.(localhost|internal|app\.github\.dev)")
LOOPBACK = ("localhost", "127.0.0.1", "[::1]")


@dataclass(slots=True)
class HttpRequest:
    method: str
    target: str
    """Path and query as they arrived."""
    params: dict[str, str]
    """Values of the path's `:names`, decoded."""
    query: dict[str, str]
    headers: dict[str, str]
    """By lowercase name."""
    body: Any
    """Parsed JSON; MISSING if the body was empty."""
    raw_body: bytes
    """The body as it arrived."""
    client_gone: Callable[[], bool]
    """Whether the client has hung up, so that a response wouldn't reach it."""


# @since 6
@dataclass(slots=True)
class Page:
    type: str
    text: str


# @end
@dataclass(slots=True)
class HttpAnswer:
    status: int
    body: Any = MISSING
    headers: dict[str, str] = field(default_factory=dict)
    # @since 6
    page: Page | None = None
    """What a browser gets instead of JSON."""
    # @end


@dataclass(slots=True)
class Route:
    method: Literal["GET", "POST", "PUT", "DELETE"]
    path: str
    """`/task/:id/complete`"""
    handle: Callable[[HttpRequest], Awaitable[HttpAnswer]]
    max_body_bytes: int = MAX_BODY_BYTES


# @since 6
# Listens in place of the HTTP server, to support another protocol on the same port. Takes the node's config and the
# HTTP server, and returns the port.
Upgrade = Callable[[Config, web.Server], Awaitable[int]]


# @end
class HttpServer:
    """Serves JSON over HTTP: finds the route, reads the body, and turns errors into responses."""

    # @since 6
    # ~ def __init__(self, config: Config, trace: Trace, routes: list[Route]) -> None:
    def __init__(
        self, config: Config, trace: Trace, routes: list[Route], upgrade: Upgrade | None = None
    ) -> None:
        """
        Args:
            upgrade: Without it, the server speaks only HTTP.
        """
        self._upgrade = upgrade
        # @end
        self._config = config
        self._trace = trace
        self._routes = routes
        # aiohttp waits for its `shutdown_timeout` twice.
        self._runner = web.ServerRunner(
            web.Server(self._serve, access_log=None), shutdown_timeout=STOP_GRACE_MS / 1000 / 2
        )

    async def start(self) -> int:
        """Returns the port when the server accepts connections. Raises OSError if the port is taken."""
        await self._runner.setup()
        # @since 6
        if self._upgrade is not None and self._runner.server is not None:
            return await self._upgrade(self._config, self._runner.server)
        # @end
        await web.TCPSite(self._runner, self._config.host, self._config.port).start()
        port: int = self._runner.addresses[0][1]
        return port

    async def stop(self) -> None:
        """Stops accepting requests, and gives the ones in progress a moment to finish."""
        await self._runner.cleanup()

    async def _serve(self, request: web.BaseRequest) -> web.StreamResponse:
        headers: dict[str, str] = {}
        try:
            answer = await self._answer(request, headers)
        except Exception as error:
            answer = _error_answer(error, request)
        headers.update(answer.headers)
        if answer.status == 503:
            headers["Retry-After"] = RETRY_AFTER
        # @since 6
        if answer.page is not None:
            page = answer.page
            return web.Response(
                status=answer.status, headers=headers, text=page.text, content_type=page.type, charset="utf-8"
            )
        # @end
        if answer.body is MISSING:
            return web.Response(status=answer.status, headers=headers)
        text = json.dumps(answer.body, separators=(",", ":"))
        return web.Response(
            status=answer.status, headers=headers, text=text, content_type="application/json", charset="utf-8"
        )

    async def _answer(self, request: web.BaseRequest, headers: dict[str, str]) -> HttpAnswer:
        path = request.rel_url.raw_path
        found: list[tuple[Route, dict[str, str]]] = []
        for route in self._routes:
            params = _match_path(route.path, path)
            if params is not None:
                found.append((route, params))
        method = "GET" if request.method == "HEAD" else request.method
        match = next(((route, params) for route, params in found if route.method == method), None)
        data = await _read_body(request, match[0].max_body_bytes if match else MAX_BODY_BYTES)
        if is_from_other_site(self._config, request.headers):
            site = request.headers.get("origin", request.host)
            message = f"{site} could be a website. Use localhost, or this node's IP address."
            raise HttpError(403, "foreign_origin", message)
        is_traced = self._config.traces_clients and "x-message-from" not in request.headers
        if is_traced:
            self._trace.client(f"{request.method} {request.raw_path}", data.decode(errors="replace"))
        if not is_for_cluster(self._config, request.headers):
            message = f'This node is not in cluster "{request.headers["x-cluster-id"]}".'
            raise HttpError(421, "wrong_cluster", message)
        if not found:
            raise HttpError(404, "not_found", f"There's nothing at {path}.")
        if match is None:
            methods = ["GET, HEAD" if route.method == "GET" else route.method for route, _ in found]
            allowed = ", ".join(dict.fromkeys(methods))
            headers["Allow"] = allowed
            raise HttpError(405, "method_not_allowed", f"{path} accepts {allowed}, not {request.method}.")
        body = parse_json(data) if data else MISSING
        if not is_traced:
            self._trace_arrival(request, path, body)
        route, params = match
        query = dict(request.rel_url.query)
        sent = {name.lower(): value for name, value in request.headers.items()}
        return await route.handle(
            HttpRequest(
                method=request.method,
                target=request.raw_path,
                params=params,
                query=query,
                headers=sent,
                body=body,
                raw_body=data,
                client_gone=lambda: _is_gone(request),
            )
        )

    def _trace_arrival(self, request: web.BaseRequest, path: str, body: Any) -> None:
        if request.method in ("GET", "HEAD"):
            return
        request_id = request.headers.get("x-message-id", "")
        sender = request.headers.get("x-message-from", "client")
        to = self._config.node_id
        message = describe_request(
            body, request_id=request_id, from_=sender, to=to, method=request.method, path=path
        )
        self._trace.message("recv", message)


def is_for_cluster(config: Config, headers: Mapping[str, str]) -> bool:
    """Nodes say which cluster they belong to. Clients don't, and are welcome everywhere."""
    return headers.get("x-cluster-id", config.cluster_id) == config.cluster_id


def is_from_other_site(config: Config, headers: Mapping[str, str]) -> bool:
    """Any website can make your browser send requests to this node, but the browser names that site in `Origin`.

    Only pages from the browser's machine or the node's are welcome, on any port. Other clients don't send the header.

    A site can also point its own name at your machine (DNS rebinding). Then that name is in `Host`.
    """
    name = _host_name(headers.get("host", ""))
    is_own_name = name in (config.host, config.node_id)
    if not is_own_name and not PRIVATE_HOST.fullmatch(name):
        return True
    return "origin" in headers and _host_name(headers["origin"]) not in (*LOOPBACK, name)


def _host_name(address: str) -> str:
    """An address without its protocol and port."""
    return re.sub(r"^https?://|:\d+$", "", address.lower())


async def _read_body(request: web.BaseRequest, limit: int) -> bytes:
    """Reads a whole body. Raises HttpError 413 if it is over the limit."""
    chunks: list[bytes] = []
    length = 0
    async for chunk in request.content.iter_any():
        length += len(chunk)
        # Anything over the limit is read and dropped, because a client that's still sending wouldn't get the
        # response.
        if length <= limit:
            chunks.append(chunk)
        else:
            chunks.clear()
    if length > limit:
        raise HttpError(413, "too_large", f"The body has more than {limit} bytes.")
    return b"".join(chunks)


def _match_path(pattern: str, path: str) -> dict[str, str] | None:
    """The values of the pattern's `:names`, or None if the path doesn't match. Raises HttpError 400."""
    names = pattern.split("/")
    parts = path.split("/")
    if len(names) != len(parts):
        return None
    params: dict[str, str] = {}
    for name, part in zip(names, parts, strict=True):
        if name.startswith(":") and part != "":
            params[name[1:]] = _decode(part)
        elif name != part:
            return None
    return params


def _decode(part: str) -> str:
    """Bytes that aren't ASCII must be percent-encoded, because different languages would read them differently."""
    try:
        part.encode("ascii")
        return unquote(part, errors="strict")
    except UnicodeError:
        message = f"The path has a part that is not percent-encoded UTF-8: {part}"
        raise HttpError(400, "bad_request", message) from None


def _is_gone(request: web.BaseRequest) -> bool:
    return request.transport is None or request.transport.is_closing()


def _error_answer(error: Exception, request: web.BaseRequest) -> HttpAnswer:
    if isinstance(error, HttpError):
        return HttpAnswer(error.status, {"error": error.code, "message": error.message, **error.details})
    # dsc keeps asking for what it displays, even if that code isn't written yet.
    is_expected = request.headers.get("x-message-from") == "dsc" and isinstance(error, NotImplementedError)
    # If the request was cut off, there's no client left. Anything else is a bug in the node's code.
    if not is_expected and not isinstance(error, ConnectionError | asyncio.IncompleteReadError):
        traceback.print_exception(error, file=sys.stderr)
    return HttpAnswer(500, {"error": "internal", "message": str(error)})
