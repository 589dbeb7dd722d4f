import uuid
from dataclasses import dataclass
from typing import Any, Literal


# ANCHOR: chat-message
@dataclass(slots=True)
class ChatMessage:
    """A message that a user sent to a room."""

    id: str
    room_id: str
    user_id: str
    content: str
    timestamp: int
    """Epoch ms, by the clock of the server that numbered it. For people, never for ordering."""
    sequence_number: int
    """Counts from 1 in its room, without gaps. This is the order that everyone sees."""


# ANCHOR_END: chat-message


@dataclass(slots=True)
class Draft:
    """A message that a client wants to send. If the same user sends it twice with the same
    `client_message_id`, it counts as one message.
    """

    room_id: str
    user_id: str
    content: str
    client_message_id: str


# ANCHOR: presence
@dataclass(slots=True)
class Presence:
    """Whether a user is in a room."""

    user_id: str
    room_id: str
    status: Literal["online", "offline"]
    last_seen: int
    """When the last heartbeat arrived, in epoch ms."""


# ANCHOR_END: presence


# @since 7
@dataclass(slots=True)
class Excerpt:
    """Some of a room's messages."""

    messages: list[ChatMessage]
    sequence_number: int
    """The number of the room's last message. If that message isn't in `messages`, there are more to read."""


# @end
@dataclass(slots=True)
class RoomSummary:
    """An entry of `GET /rooms`."""

    room_id: str
    users: int
    """How many different users are in it."""
    sequence_number: int = 0
    """From session 7 on: the number of the last message that this server knows, or 0."""
    sequencer: str | None = None
    """From session 7 on: the server that numbers its messages."""


def new_message(draft: Draft, sequence_number: int, timestamp: int) -> ChatMessage:
    """Turns a draft into a message.

    Args:
        timestamp: Epoch ms.
    """
    return ChatMessage(
        id=str(uuid.uuid4()),
        room_id=draft.room_id,
        user_id=draft.user_id,
        content=draft.content,
        timestamp=timestamp,
        sequence_number=sequence_number,
    )


def message_to_wire(message: ChatMessage) -> dict[str, Any]:
    return {
        "id": message.id,
        "roomId": message.room_id,
        "userId": message.user_id,
        "content": message.content,
        "timestamp": message.timestamp,
        "sequenceNumber": message.sequence_number,
    }


def presence_to_wire(presence: Presence) -> dict[str, Any]:
    return {
        "userId": presence.user_id,
        "roomId": presence.room_id,
        "status": presence.status,
        "lastSeen": presence.last_seen,
    }


# @since 7
def message_from_wire(fields: dict[str, Any]) -> ChatMessage:
    """Reads a message that this server or another one wrote. Raises KeyError if it isn't one."""
    return ChatMessage(
        id=fields["id"],
        room_id=fields["roomId"],
        user_id=fields["userId"],
        content=fields["content"],
        timestamp=fields["timestamp"],
        sequence_number=fields["sequenceNumber"],
    )


def draft_to_wire(draft: Draft) -> dict[str, Any]:
    return {
        "roomId": draft.room_id,
        "userId": draft.user_id,
        "content": draft.content,
        "clientMessageId": draft.client_message_id,
    }


# @end
