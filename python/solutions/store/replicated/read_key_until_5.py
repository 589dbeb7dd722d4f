from shared.http_server import HttpAnswer, HttpRequest
from store.key_value import parse_key
from store.replicated.found import found
from store.replicated.store import Store


async def read_key(store: Store, request: HttpRequest) -> HttpAnswer | None:
    """Handles `GET` of a key.

    Returns:
        None if this node doesn't lead, because only the leader can respond.
    """
    key = parse_key(request.params["key"])
    held = await store.protocol.read(key)
    if held is None:
        return None
    return found(key, held, store.state.node_id)
