from chat.message import ChatMessage, Draft, new_message
from chat.numbered_room import NumberedRoom


# ANCHOR: sequence
async def sequence(room: NumberedRoom, draft: Draft, timestamp: int) -> ChatMessage:
    """Gives a message the next number in its room. Runs only on the server that numbers the room's messages.

    Args:
        timestamp: Epoch ms.

    Returns:
        The message, once it's on disk. A repeated draft gets the same message as the first one.

    Raises:
        OSError: From `room.sync`, if the message can't be written.
    """
    # @exercise 7 sequence
    message = room.find(draft)
    if message is None:
        message = new_message(draft, room.last_number + 1, timestamp)
        room.append(message, draft.client_message_id)
    # Wait even if the message isn't new, because it might not be on disk yet.
    await room.sync()
    return message


# ANCHOR_END: sequence
