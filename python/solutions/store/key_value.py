from typing import Any

from shared.http_error import HttpError
from shared.json_body import object_body, value_field

MAX_KEY_BYTES = 256


def parse_key(text: str) -> str:
    """Checks a key from a decoded path: any text of 1 to 256 bytes of UTF-8, except for reserved names.
    Raises HttpError 400 `reserved_key` or `bad_request`.
    """
    if text == "health" or text.startswith("_"):
        message = f'"{text}" can\'t be a key: "health" and names that start with "_" are reserved.'
        raise HttpError(400, "reserved_key", message)
    length = len(text.encode())
    if not 1 <= length <= MAX_KEY_BYTES:
        raise HttpError(400, "bad_request", f"A key must have 1 to {MAX_KEY_BYTES} bytes, not {length}.")
    return text


def parse_value(body: Any) -> Any:
    """Reads the value from the body of a PUT: any JSON, even null. Raises HttpError 400."""
    return value_field(object_body(body), "value")
