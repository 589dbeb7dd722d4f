import asyncio
import traceback
from collections.abc import Callable, Sequence

from chat.message import ChatMessage
from chat.ordering_buffer import OrderingBuffer
from chat.room_log import RoomLog
from chat.servers import Servers
from shared.background import in_background
from shared.rpc_client import NoAnswer


class RoomCopy:
    """A copy of a room whose messages are numbered by another server."""

    def __init__(
        self, room_id: str, sequencer: str, servers: Servers, tell: Callable[[ChatMessage], None]
    ) -> None:
        """
        Args:
            tell: Called for each message, in order.
        """
        self.log = RoomLog()
        self._room_id = room_id
        self._sequencer = sequencer
        self._servers = servers
        self._tell = tell
        self._buffer = OrderingBuffer()
        self._asking = False
        self._fetching: asyncio.Task[None] | None = None

    # ANCHOR: room-copy
    async def refresh(self) -> None:
        """Brings the copy up to date, and subscribes to new messages. Raises NoAnswer if the sequencer
        doesn't respond, and RuntimeError if the next message doesn't come.
        """
        # A fetch that began earlier might miss the latest message. All callers that wait for it share the next one.
        if self._fetching is not None and not self._fetching.done():
            await asyncio.shield(self._fetching)
        if self._fetching is None or self._fetching.done():
            self._fetching = asyncio.create_task(self._fetch())
        # The fetch is shared, so a caller that gives up must not cancel it.
        await asyncio.shield(self._fetching)

    async def _fetch(self) -> None:
        while True:
            after = self._buffer.last
            excerpt = await self._servers.subscribe(self._sequencer, self._room_id, after)
            self._take(excerpt.messages)
            if not excerpt.messages or self._buffer.last >= excerpt.sequence_number:
                return
            # Asking again would only get the same response.
            if self._buffer.last <= after:
                raise self._stuck(after, excerpt.messages)

    def on_deliver(self, messages: Sequence[ChatMessage]) -> None:
        """Called when messages arrive. If earlier ones are missing, asks for them."""
        self._take(messages)
        if self._buffer.has_gap and not self._asking:
            self._asking = True
            in_background(self._ask_again())

    def _take(self, messages: Sequence[ChatMessage]) -> None:
        for message in messages:
            for due in self._buffer.accept(message):
                self.log.append(due)
                self.log.show(due.sequence_number)
                self._tell(due)

    # ANCHOR_END: room-copy

    async def _ask_again(self) -> None:
        """Asks for what's missing. If that fails, the next subscription renewal asks again."""
        try:
            await self.refresh()
        except NoAnswer:
            pass
        except Exception:
            # There's no client to tell.
            traceback.print_exc()
        finally:
            self._asking = False

    def _stuck(self, after: int, messages: Sequence[ChatMessage]) -> RuntimeError:
        """Either the messages have the wrong numbers, or the buffer has a bug."""
        numbers = ", ".join(str(message.sequence_number) for message in messages)
        return RuntimeError(
            f'The ordering buffer of "{self._room_id}" is stuck at {after}. '
            f"Asked for later messages, {self._sequencer} sent these numbers: {numbers}."
        )
