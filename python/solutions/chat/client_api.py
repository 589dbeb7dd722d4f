from typing import Any

from chat.chat import Chat
from chat.frames import is_name
from chat.message import RoomSummary, presence_to_wire
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest, Route


def client_routes(chat: Chat) -> list[Route]:
    """The parts of the chat that work without a WebSocket."""

    async def upgrade(_: HttpRequest) -> HttpAnswer:
        raise HttpError(426, "upgrade_required", "Open a WebSocket here: ws://.../ws?userId=...")

    async def rooms(_: HttpRequest) -> HttpAnswer:
        return HttpAnswer(200, [_room_to_wire(room) for room in chat.list_rooms()])

    async def presence(request: HttpRequest) -> HttpAnswer:
        everybody = chat.presence_in(check_room_id(request.params["roomId"]))
        return HttpAnswer(200, [presence_to_wire(each) for each in everybody])

    return [
        Route("GET", "/ws", upgrade),
        Route("GET", "/rooms", rooms),
        Route("GET", "/rooms/:roomId/presence", presence),
    ]


def _room_to_wire(room: RoomSummary) -> dict[str, Any]:
    return {
        "roomId": room.room_id,
        "users": room.users,
        "sequenceNumber": room.sequence_number,  # @since 7
        "sequencer": room.sequencer,  # @since 7
    }


def check_room_id(room_id: str) -> str:
    """Raises HttpError 400 if this can't be the name of a room."""
    if is_name(room_id):
        return room_id
    raise HttpError(400, "bad_request", "The name of a room can have at most 128 bytes.")
