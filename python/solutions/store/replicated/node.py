import re
import time
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from shared.config import Config
from shared.forwarder import Forwarder
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest, HttpServer, Route
from shared.rpc_client import PeerAnswer, RpcClient
from shared.trace import Trace
from store.replicated.client_api import client_routes
from store.replicated.dispatcher import Dispatcher
from store.replicated.journal import Journal
from store.replicated.key_values import Held
from store.replicated.lag import lag_to_wire, measure_lag
from store.replicated.node_state import Role
from store.replicated.protocol import ReplicationProtocol
from store.replicated.replica import Replica
from store.replicated.rpc import Peers, RpcMessage, parse_rpc, rpc_to_wire
from store.replicated.settings import ReplicationSettings
from store.replicated.store import Store

# A message between nodes can hold several values, and escaping makes them longer.
MAX_RPC_BYTES = 8 * 1024 * 1024


# ANCHOR: store-node
class StoreNode:
    """A node of the store, with its HTTP interface."""

    def __init__(self, config: Config, settings: ReplicationSettings) -> None:
        self.id = config.node_id
        # The ids of the other nodes.
        self.peers = list(config.peers)
        self._config = config
        self._settings = settings
        self._trace = Trace(config)
        self._client = RpcClient(config, self._trace)
        self._started_at = time.monotonic()
        self._journal: Journal | None = None
        self._replica: Replica | None = None
        self._protocol: ReplicationProtocol | None = None
        self._dispatcher: Dispatcher | None = None
        self._server: HttpServer | None = None

    @property
    def role(self) -> Role:
        return self._replica.state.role if self._replica else "follower"

    @property
    def term(self) -> int:
        return self._replica.state.term if self._replica else 0

    @property
    def data(self) -> Mapping[str, Held]:
        """This node's copy of the keys and values."""
        return self._replica.key_values.all if self._replica else {}

    # ANCHOR_END: store-node

    async def start(self) -> None:
        """Reads the journal, accepts requests, and waits for a leader."""
        journal, remembered = Journal.open(self._config.data_dir)
        replica = Replica(self.id, journal, remembered)
        peers = Peers(self._config, self.send, lambda term: protocol.on_term(term))
        protocol = ReplicationProtocol(replica, peers, self._settings, self._trace)
        # A node that forwards a request waits a little longer than the leader does.
        forward_timeout_ms = self._settings.request_timeout_ms + self._settings.rpc_timeout_ms
        forwarder = Forwarder(self._config, self._trace, forward_timeout_ms)
        store = Store(replica.state, replica.key_values, forwarder, protocol)
        self._journal = journal
        self._replica = replica
        self._protocol = protocol
        self._dispatcher = Dispatcher(replica, protocol)
        self._server = HttpServer(
            self._config, self._trace, [*self._own_routes(replica), *client_routes(store)]
        )
        await self._server.start()
        self._trace.say("has started")
        protocol.start()
        started = {
            "status": "started",
            "term": self.term,
            "entries": replica.log.last_index,
            "keys": len(self.data),
        }
        self._trace.event("state", started)

    async def stop(self) -> None:
        """Finishes the open requests, and closes the journal last, because they need it."""
        if self._server is None or self._protocol is None or self._journal is None:
            return
        await self._server.stop()
        self._protocol.stop()
        await self._journal.close()

    async def send(self, message: RpcMessage) -> PeerAnswer:
        """Sends a message to another node, once. Raises NoAnswer."""
        body = rpc_to_wire(message)
        return await self._client.post(message.to, "/_rpc", body, self._settings.rpc_timeout_ms)

    async def receive(self, body: Any) -> RpcMessage:
        """Receives a message from another node, and returns the response. Raises HttpError."""
        assert self._dispatcher is not None
        return await self._dispatcher.receive(parse_rpc(body, self.peers, self.id))

    def health(self) -> dict[str, Any]:
        uptime_ms = round((time.monotonic() - self._started_at) * 1000)
        base = {"id": self.id, "status": "ok", "uptimeMs": uptime_ms}
        replica = self._replica
        if replica is None:
            return base
        return {
            **base,
            "role": self.role,
            "term": self.term,
            "leader": replica.state.leader,
            "lastLogIndex": replica.log.last_index,
            "commitIndex": replica.key_values.commit_index,
        }

    def _own_routes(self, replica: Replica) -> list[Route]:
        async def health(_: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, self.health())

        async def rpc(request: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, rpc_to_wire(await self.receive(request.body)))

        async def show_log(request: HttpRequest) -> HttpAnswer:
            entries = replica.log.entries_from(_parse_from(request.query))
            # Don't show anything that a crash could still undo.
            await replica.log.sync()
            return HttpAnswer(200, [asdict(entry) for entry in entries])

        # @since 5
        async def lag(_: HttpRequest) -> HttpAnswer:
            return HttpAnswer(200, lag_to_wire(measure_lag(replica)))

        # @end
        return [
            Route("GET", "/health", health),
            Route("POST", "/_rpc", rpc, MAX_RPC_BYTES),
            Route("GET", "/_log", show_log),
            Route("GET", "/_lag", lag),  # @since 5
        ]


def _parse_from(query: dict[str, str]) -> int:
    """Reads `?from=`: an index, 1 by default. Raises HttpError 400."""
    from_ = query.get("from", "1")
    if re.fullmatch(r"[0-9]{1,15}", from_):
        return int(from_)
    raise HttpError(400, "bad_request", f'"from" must be an index, not "{from_}".')
