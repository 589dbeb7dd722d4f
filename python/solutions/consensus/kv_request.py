import re
from typing import Any

from shared.http_error import HttpError
from shared.json_body import any_field, object_body

MAX_KEY_BYTES = 256
MAX_CLIENT_ID_BYTES = 256


def parse_key(text: str) -> str:
    """Checks a key from a decoded path: 1 to 256 bytes of UTF-8. Raises HttpError 400."""
    length = len(text.encode())
    if 1 <= length <= MAX_KEY_BYTES:
        return text
    raise HttpError(400, "bad_request", f"A key must have 1 to {MAX_KEY_BYTES} bytes, not {length}.")


def parse_appended(body: Any) -> str:
    """The text in the field `append`. Raises HttpError 400."""
    text = any_field(object_body(body), "append")
    # Two halves of an emoji would become one character in JavaScript, but stay two in Python.
    if isinstance(text, str) and not re.search(r"[\ud800-\udfff]", text):
        return text
    raise HttpError(400, "bad_request", '"append" must be a string of whole characters.')


def parse_local(query: dict[str, str]) -> bool:
    """Whether to read only this node's own copy: `?local=true`. Raises HttpError 400."""
    local = query.get("local", "false")
    if local in ("true", "false"):
        return local == "true"
    raise HttpError(400, "bad_request", f'"local" must be true or false, not "{local}".')


def parse_client(headers: dict[str, str]) -> dict[str, Any]:
    """The client, and the number of its request: both headers or neither. Raises HttpError 400."""
    client_id = headers.get("x-client-id")
    request_id = headers.get("x-request-id")
    if client_id is None and request_id is None:
        return {}
    if client_id is None or request_id is None:
        raise HttpError(400, "bad_request", "X-Client-Id and X-Request-Id must be used together.")
    if not re.fullmatch(r"[\x21-\x7e]+", client_id) or len(client_id) > MAX_CLIENT_ID_BYTES:
        message = f"X-Client-Id must have 1 to {MAX_CLIENT_ID_BYTES} ASCII characters, without spaces."
        raise HttpError(400, "bad_request", message)
    if not re.fullmatch(r"[0-9]{1,15}", request_id):
        raise HttpError(400, "bad_request", "X-Request-Id must be a whole number of at least 0.")
    return {"clientId": client_id, "requestId": int(request_id)}
