import re
from typing import Any

from chat.chat import Chat
from chat.client_api import check_room_id
from chat.frames import FrameError
from chat.message import message_to_wire
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest, Route

# The maximum number of messages in a response.
MAX_LIMIT = 1000


def message_routes(chat: Chat) -> list[Route]:
    """Lets clients without a WebSocket read a room's messages."""

    async def messages(request: HttpRequest) -> HttpAnswer:
        after = _whole_number(request.query, "after")
        limit = _whole_number(request.query, "limit")
        bounded = MAX_LIMIT if limit is None else min(limit, MAX_LIMIT)
        room_id = check_room_id(request.params["roomId"])
        return HttpAnswer(200, await _read_messages(chat, room_id, after, bounded))

    return [Route("GET", "/rooms/:roomId/messages", messages)]


async def _read_messages(chat: Chat, room_id: str, after: int | None, limit: int) -> list[Any]:
    try:
        messages = await chat.messages_in(room_id, after, limit)
        return [message_to_wire(message) for message in messages]
    except FrameError as error:
        raise HttpError(503, error.code, error.message, error.details) from None


def _whole_number(query: dict[str, str], name: str) -> int | None:
    text = query.get(name)
    if text is None:
        return None
    if re.fullmatch(r"[0-9]{1,15}", text):
        return int(text)
    raise HttpError(400, "bad_request", f'"{name}" must be a whole number, not "{text}".')
