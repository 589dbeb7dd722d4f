from dataclasses import dataclass

from chat.message import ChatMessage, message_from_wire, message_to_wire
from shared.storage import Storage

FILE = "chat.log"


@dataclass(slots=True)
class JournalRecord:
    """A line in the journal: a message, and the id that its sender gave it."""

    message: ChatMessage
    client_message_id: str


class Journal:
    """Stores the messages that this server has numbered."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage

    @staticmethod
    def open(data_dir: str) -> tuple[Journal, list[JournalRecord]]:
        """Opens the journal and reads its messages."""
        storage, records = Storage.open(data_dir, FILE)
        known = [
            JournalRecord(message_from_wire(each["message"]), each["clientMessageId"]) for each in records
        ]
        return Journal(storage), known

    def append(self, record: JournalRecord) -> None:
        """Records a message. It's safe only after `sync`."""
        message = message_to_wire(record.message)
        self._storage.append({"message": message, "clientMessageId": record.client_message_id})

    async def sync(self) -> None:
        """Returns when everything recorded so far is on disk."""
        await self._storage.sync()

    async def close(self) -> None:
        await self._storage.close()
