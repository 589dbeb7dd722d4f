import json
import math
from typing import Any

from shared.http_error import HttpError

# Deeper nesting would exhaust the stack when the JSON is written later.
MAX_DEPTH = 200
# A little less, because nodes send values inside other objects.
MAX_VALUE_DEPTH = 190
MAX_INTEGER = 2**53 - 1
MISSING = object()


def parse_json(data: bytes) -> Any:
    """Parses a request body as JSON, whatever its Content-Type. Raises HttpError 400 `bad_json`."""
    try:
        value = json.loads(
            data.decode("utf-8"), parse_constant=_refuse, parse_float=_finite, parse_int=_integer
        )
    except ValueError, RecursionError:
        raise HttpError(400, "bad_json", "The body isn't JSON.") from None
    if _is_deeper_than(value, MAX_DEPTH):
        raise HttpError(400, "bad_json", f"The body is nested more than {MAX_DEPTH} levels deep.")
    return value


def object_body(body: Any) -> dict[str, Any]:
    """The body as an object. Raises HttpError 400: `bad_json` if empty, `bad_request` if not an object."""
    if body is MISSING:
        raise HttpError(400, "bad_json", "The body is empty; it must be a JSON object.")
    if not isinstance(body, dict):
        raise HttpError(400, "bad_request", "The body must be a JSON object.")
    return body


def any_field(body: dict[str, Any], name: str) -> Any:
    """A required field that can have any value, even None. Raises HttpError 400 `bad_request`."""
    if name not in body:
        raise HttpError(400, "bad_request", f'"{name}" is missing.')
    return body[name]


def value_field(body: dict[str, Any], name: str) -> Any:
    """Like `any_field`, for a value that this node will pass on to others. Raises HttpError 400 `bad_request`."""
    value = any_field(body, name)
    if not _is_deeper_than(value, MAX_VALUE_DEPTH):
        return value
    raise HttpError(400, "bad_request", f'"{name}" is nested more than {MAX_VALUE_DEPTH} levels deep.')


def string_field(body: dict[str, Any], name: str) -> str:
    """A required field: a string with at least one character. Raises HttpError 400 `bad_request`."""
    value = any_field(body, name)
    if not isinstance(value, str) or value == "":
        raise HttpError(400, "bad_request", f'"{name}" must be a non-empty string.')
    return value


def number_field(
    body: dict[str, Any], name: str, *, fallback: float | None = None, least: float = 0
) -> float:
    """A field that must be a number of at least `least`, or the fallback if it's missing. Raises HttpError 400."""
    if fallback is not None and name not in body:
        return fallback
    value = any_field(body, name)
    if not isinstance(value, int | float) or isinstance(value, bool) or not least <= value <= MAX_INTEGER:
        raise HttpError(400, "bad_request", f'"{name}" must be a number of at least {least}.')
    return value


def same_json(one: Any, other: Any) -> bool:
    """Whether two values are the same JSON, regardless of the order of their fields. (Python's `==`
    won't do, because `1 == True`.)
    """
    if isinstance(one, dict) and isinstance(other, dict):
        return one.keys() == other.keys() and all(same_json(one[name], other[name]) for name in one)
    if isinstance(one, list) and isinstance(other, list):
        return len(one) == len(other) and all(map(same_json, one, other, strict=True))
    return isinstance(one, bool) == isinstance(other, bool) and bool(one == other)


def _is_deeper_than(value: Any, levels: int) -> bool:
    if isinstance(value, dict):
        return levels == 0 or any(_is_deeper_than(inner, levels - 1) for inner in value.values())
    if isinstance(value, list):
        return levels == 0 or any(_is_deeper_than(inner, levels - 1) for inner in value)
    return False


def _refuse(constant: str) -> Any:
    """JSON has no NaN or Infinity, although Python's parser accepts them."""
    raise ValueError(f"{constant} is not JSON")


def _finite(digits: str) -> float:
    number = float(digits)
    if math.isinf(number):
        raise ValueError(f"{digits} is too large")
    return number


def _integer(digits: str) -> int | float:
    """Rounds a huge integer as JavaScript does, so that all nodes have the same number. (RFC 8259, section 6)"""
    number = int(digits)
    return number if abs(number) <= MAX_INTEGER else _finite(digits)
