from shared.http_server import HttpAnswer, HttpRequest, Route
from shared.retry_read import Reader, retry_read
from store.key_value import parse_key, parse_value
from store.replicated.entry import Change
from store.replicated.levels import SESSION_TOKEN, parse_ack
from store.replicated.read_key import read_key
from store.replicated.store import Store
from store.replicated.unavailable import no_leader


def client_routes(store: Store) -> list[Route]:
    """What clients can request from any node: `PUT`, `GET`, and `DELETE` of a key."""
    node_id = store.state.node_id

    # ANCHOR: to-the-leader
    async def forward(request: HttpRequest) -> HttpAnswer:
        """Forwards a request to the leader, but only once, so that it can't go around in circles."""
        leader = store.state.leader
        by = request.headers.get("x-forwarded-by")
        if by is not None:
            raise no_leader(f"{by} thinks that {node_id} leads, but it doesn't.")
        if leader is None or leader == node_id:
            raise no_leader(f"{node_id} has no leader right now.")
        return await store.forwarder.forward(leader, request)

    # ANCHOR_END: to-the-leader

    async def apply(request: HttpRequest, key: str, change: Change) -> HttpAnswer:
        # @since 5
        version = await store.protocol.write(key, change, parse_ack(request.query))
        # ~ version = await store.protocol.write(key, change)
        # @end
        if version is None:
            return await forward(request)
        body = {"key": key, "value": change.value, "version": version, "servedBy": node_id}
        if change.deleted:
            del body["value"]
        # @since 5
        return HttpAnswer(200, body, {SESSION_TOKEN: str(version)})
        # ~ return HttpAnswer(200, body)
        # @end

    reader = Reader(
        read_here=lambda request: read_key(store, request),
        forward=forward,
        leader=lambda: store.state.leader,
        timeout_ms=store.forwarder.timeout_ms,
    )

    async def get(request: HttpRequest) -> HttpAnswer:
        return await retry_read(reader, request)

    async def put(request: HttpRequest) -> HttpAnswer:
        key = parse_key(request.params["key"])
        return await apply(request, key, Change(parse_value(request.body), deleted=False))

    async def remove(request: HttpRequest) -> HttpAnswer:
        key = parse_key(request.params["key"])
        return await apply(request, key, Change(None, deleted=True))

    return [Route("GET", "/:key", get), Route("PUT", "/:key", put), Route("DELETE", "/:key", remove)]
