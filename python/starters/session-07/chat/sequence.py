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
    # TODO(session 7):
    # - A room's numbers have no gaps and no duplicates, even if many drafts arrive at once.
    # - A repeated draft gets the message that it got the first time.
    # - A caller gets its message only once that's on disk.
    # Helpers: room.find(draft), room.last_number, new_message(draft, <sequence_number>, timestamp),
    # room.append(<message>, draft.client_message_id), and await room.sync(). Return the ChatMessage.
    raise NotImplementedError("not implemented: sequence")
