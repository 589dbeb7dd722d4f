import json
import sys
import traceback
from dataclasses import dataclass
from typing import Any, Literal, TypeGuard

from shared.http_error import HttpError
from shared.json_body import MAX_INTEGER, parse_json


@dataclass(slots=True)
class ClientFrame:
    """What a client can send."""

    type: Literal["join", "leave", "message", "ping"]
    room_id: str | None = None
    """In every frame except `ping`."""
    after: int | None = None
    """In `join`."""
    content: str = ""
    """In `message`."""
    client_message_id: str | None = None
    """In `message`."""


# What a server can send, with the field names of the contract.
ServerFrame = dict[str, Any]


class FrameError(Exception):
    """A frame that can't be handled. The client gets an `error` frame, and its connection stays open."""

    def __init__(self, code: str, message: str, details: dict[str, Any] | None = None) -> None:
        """
        Args:
            details: More fields for the `error` frame.
        """
        super().__init__(message)
        self.code = code
        self.message = message
        self.details = details or {}


# The maximum length of a name, in bytes of UTF-8.
MAX_NAME_BYTES = 128


# ANCHOR: parse-frame
def parse_frame(data: bytes) -> ClientFrame:
    """Reads a text frame. Raises FrameError `bad_frame`, `unknown_type`, or `bad_room`."""
    frame = _object_in(data)
    match frame.get("type"):
        case "join":
            return ClientFrame("join", _room_in(frame), after=_after_in(frame))
        case "leave":
            return ClientFrame("leave", _room_in(frame))
        case "message":
            return ClientFrame(
                "message",
                _room_in(frame),
                content=_text_in(frame, "content"),
                client_message_id=_text_in(frame, "clientMessageId"),
            )
        case "ping":
            return ClientFrame("ping")
        case _:
            raise FrameError("unknown_type", 'The "type" of a frame must be join, leave, message, or ping.')


# ANCHOR_END: parse-frame


def to_text(frame: ServerFrame) -> str:
    """The text to send for a frame."""
    return json.dumps(frame, separators=(",", ":"))


def error_frame(error: Exception, frame: ClientFrame | None) -> ServerFrame:
    """
    Args:
        frame: What the client sent, if it could be read.
    """
    about = {}
    if frame is not None and frame.room_id is not None:
        about["roomId"] = frame.room_id
    if frame is not None and frame.client_message_id is not None:
        about["clientMessageId"] = frame.client_message_id
    if isinstance(error, FrameError):
        return {"type": "error", "code": error.code, "message": error.message, **about, **error.details}
    # A bug in the server's own code.
    traceback.print_exception(error, file=sys.stderr)
    return {"type": "error", "code": "internal", "message": str(error), **about}


def is_name(value: Any) -> TypeGuard[str]:
    """Whether this can be the name of a user or a room: a non-empty string that's not too long."""
    if not isinstance(value, str) or value == "":
        return False
    try:
        return len(value.encode()) <= MAX_NAME_BYTES
    except UnicodeEncodeError:
        # Half of a surrogate pair isn't a character, and different languages encode it differently.
        return False


def _object_in(data: bytes) -> dict[str, Any]:
    try:
        frame = parse_json(data)
    except HttpError as error:
        raise FrameError("bad_frame", error.message.replace("body", "frame")) from None
    if not isinstance(frame, dict):
        raise FrameError("bad_frame", "A frame must be a JSON object.")
    return frame


def _room_in(frame: dict[str, Any]) -> str:
    room_id = frame.get("roomId")
    if is_name(room_id):
        return room_id
    raise FrameError("bad_room", f'"roomId" must be a string of 1 to {MAX_NAME_BYTES} bytes.')


def _text_in(frame: dict[str, Any], name: str) -> str:
    text = frame.get(name)
    if isinstance(text, str) and text != "":
        return text
    raise FrameError("bad_frame", f'"{name}" must be a non-empty string.')


def _after_in(frame: dict[str, Any]) -> int | None:
    after = frame.get("after")
    if after is None:
        return None
    is_number = isinstance(after, int | float) and not isinstance(after, bool)
    if is_number and after == int(after) and 0 <= after <= MAX_INTEGER:
        return int(after)
    raise FrameError("bad_frame", '"after" must be a sequence number, or 0.')
