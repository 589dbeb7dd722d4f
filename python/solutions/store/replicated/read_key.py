from shared.http_server import HttpAnswer, HttpRequest
from store.key_value import parse_key
from store.replicated.found import found
from store.replicated.levels import SESSION_TOKEN, parse_level, parse_token
from store.replicated.store import Store


async def read_key(store: Store, request: HttpRequest) -> HttpAnswer | None:
    """Handles `GET` of a key, at the consistency level that the client asks for.

    Returns:
        None if only the leader can respond.
    """
    key = parse_key(request.params["key"])
    level = parse_level(request.query)
    token = parse_token(request.headers.get(SESSION_TOKEN.lower()))
    held = await store.protocol.read(key, level, token)
    if held is None:
        return None
    answer = found(key, held, store.state.node_id)
    # The current commit index covers the value that was read, so the client will never see an older one.
    answer.headers[SESSION_TOKEN] = str(max(token, store.key_values.commit_index))
    return answer
