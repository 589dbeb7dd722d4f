import re
import time
from dataclasses import asdict
from typing import Any

from consensus.command_api import command_routes
from consensus.core import create_state
from consensus.kv_api import kv_routes
from consensus.log import last_index, last_term
from consensus.messages import (
    AppendEntriesResponse,
    RaftMessage,
    RequestVoteResponse,
    message_to_wire,
    parse_message,
)
from consensus.settings import RaftSettings
from consensus.shell import Shell
from consensus.storage import RaftStorage
from shared.config import Config
from shared.forwarder import Forwarder
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.json_body import MAX_INTEGER
from shared.rpc_client import NoAnswer, RpcClient
from shared.trace import Trace

# A single message can have many entries, each with a value of up to 1 MiB, or more when escaped.
MAX_RAFT_BYTES = 256 * 1024 * 1024


class ConsensusNode:
    """A node of the cluster, with its HTTP interface."""

    def __init__(self, config: Config, settings: RaftSettings) -> None:
        self._config = config
        self._settings = settings
        self._trace = Trace(config)
        self._client = RpcClient(config, self._trace)
        self._started_at = time.monotonic()
        self._storage: RaftStorage | None = None
        self._shell: Shell | None = None
        self._server: HttpServer | None = None

    async def start(self) -> None:
        """Reads its state from disk, accepts requests, and waits for a leader."""
        storage, durable = RaftStorage.open(self._config.data_dir)
        peers = list(self._config.peers)
        state = create_state(self._config.node_id, peers, durable, self._settings.max_entries_per_append)
        shell = Shell(state, storage, self.send, self._settings, self._trace)
        self._storage = storage
        self._shell = shell
        self._server = HttpServer(self._config, self._trace, self._routes(shell))
        await self._server.start()
        self._trace.say("has started")
        shell.start()
        started = {"status": "started", "term": state.current_term, "entries": last_index(state.log)}
        self._trace.event("state", started)

    async def stop(self) -> None:
        """Finishes the open requests, and closes the storage last, because they need it."""
        if self._server is None or self._shell is None or self._storage is None:
            return
        await self._server.stop()
        self._shell.stop()
        await self._storage.close()

    async def send(self, message: RaftMessage) -> RaftMessage:
        """Sends a request to another node and returns the response. Raises NoAnswer if none arrives in time,
        or if it's malformed.
        """
        wire, timeout_ms = message_to_wire(message), self._settings.rpc_timeout_ms
        answer = await self._client.post(message.to, "/raft", wire, timeout_ms)
        if answer.status != 200:
            raise NoAnswer(f"{message.to} responded with {answer.status}")
        try:
            return parse_message(answer.body, [message.to], message.from_)
        except HttpError as error:
            raise NoAnswer(f"{message.to} sent a malformed response: {error.message}") from None

    async def receive(self, message: RaftMessage) -> RaftMessage:
        """Handles a request from another node and returns the response."""
        kind = type(message.data).__name__
        if isinstance(message.data, RequestVoteResponse | AppendEntriesResponse):
            raise HttpError(400, "bad_request", f'"{kind}" is a response, but there was no request.')
        answer = await self._shell.receive(message) if self._shell else None
        if answer is not None:
            return answer
        raise HttpError(501, "not_implemented", f"step has no reply to {kind}.")

    def health(self) -> dict[str, Any]:
        uptime_ms = round((time.monotonic() - self._started_at) * 1000)
        base = {"id": self._config.node_id, "status": "ok", "uptimeMs": uptime_ms}
        if self._shell is None:
            return base
        node = self._shell.node
        return {
            **base,
            "role": node.state,
            "term": node.current_term,
            "leader": node.leader,
            "commitIndex": node.commit_index,
            "lastLogIndex": last_index(node.log),
        }

    def _routes(self, shell: Shell) -> list[Route]:
        node_id = self._config.node_id
        peers = list(self._config.peers)

        async def health(_: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, self.health())

        async def raft(request: HttpRequest) -> HttpAnswer:
            answer = await self.receive(parse_message(request.body, peers, node_id))
            return HttpAnswer(200, message_to_wire(answer))

        async def status(_: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, await self._status(shell))

        async def show_log(request: HttpRequest) -> HttpAnswer:
            start = max(0, _whole_number(request.query, "from", 1) - 1)
            limit = _whole_number(request.query, "limit", MAX_INTEGER)
            entries = shell.node.log[start : start + limit]
            # Don't show anything that a crash could still undo.
            await shell.sync()
            return HttpAnswer(200, [asdict(entry) for entry in entries])

        # @since 10
        # A node that forwards a request waits a little longer than the leader does.
        forward_timeout_ms = self._settings.request_timeout_ms + self._settings.rpc_timeout_ms
        forwarder = Forwarder(self._config, self._trace, forward_timeout_ms)
        # @end
        return [
            Route("GET", "/health", health),
            Route("POST", "/raft", raft, MAX_RAFT_BYTES),
            Route("GET", "/status", status),
            Route("GET", "/log", show_log),
            # @since 9
            *command_routes(shell),
            # @end
            # @since 10
            *kv_routes(shell, forwarder),
            # @end
        ]

    async def _status(self, shell: Shell) -> dict[str, Any]:
        node = shell.node
        status = {
            "id": node.id,
            "state": node.state,
            "currentTerm": node.current_term,
            "votedFor": node.voted_for,
            "leader": node.leader,
            "commitIndex": node.commit_index,
            "lastApplied": node.last_applied,
            "lastLogIndex": last_index(node.log),
            "lastLogTerm": last_term(node.log),
        }
        await shell.sync()
        return status


def _whole_number(query: dict[str, str], name: str, fallback: int) -> int:
    """Reads a whole number from the query. Raises HttpError 400."""
    text = query.get(name)
    if text is None:
        return fallback
    if re.fullmatch(r"[0-9]{1,15}", text):
        return int(text)
    raise HttpError(400, "bad_request", f'"{name}" must be a whole number, not "{text}".')
