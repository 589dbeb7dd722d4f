from chat.message import ChatMessage, Draft, new_message
from chat.numbered_room import NumberedRoom


async def sequence(room: NumberedRoom, draft: Draft, timestamp: int) -> ChatMessage:
    """Gives a message the next number in its room. Runs only on the server that numbers the room's messages.

    Args:
        timestamp: Epoch ms.

    Returns:
        The message, once it's on disk. A repeated draft gets the same message as the first one.

    Raises:
        OSError: From `room.sync`, if the message can't be written.
    """
    # TODO(session 7): Is the draft already known (room.find)? If not, create a new_message with the number
    # after last_number, and append it. When can you say "done"? Nothing may come between reading the number
    # and appending the message.
    raise NotImplementedError("not implemented: sequence")
