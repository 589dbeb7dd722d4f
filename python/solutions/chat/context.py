from collections.abc import Callable, Sequence
from dataclasses import dataclass

from chat.journal import Journal, JournalRecord
from chat.servers import Servers
from chat.settings import ChatSettings
from shared.config import Config
from shared.trace import Trace


@dataclass(slots=True)
class ChatContext:
    """What the server gives the chat to work with."""

    config: Config
    settings: ChatSettings
    trace: Trace
    # @since 7
    servers: Servers
    journal: Journal
    records: Sequence[JournalRecord]
    """What was in the journal when the server started, oldest first."""
    # @end


# `every(ms, work)` calls `work` every `ms` until the server stops. If `work` is async, the next interval begins when
# it has returned. Errors are printed, and don't stop the timer.
Every = Callable[[float, Callable[[], object]], None]
