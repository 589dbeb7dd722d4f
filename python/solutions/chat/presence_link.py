import time
from collections.abc import Callable, Sequence

from chat.message import Presence
from chat.servers import Servers
from shared.background import in_background
from shared.rpc_client import NoAnswer


class PresenceLink:
    """Tells another server who is in which room on this one."""

    def __init__(self, to: str, servers: Servers, here: Callable[[], Sequence[Presence]]) -> None:
        """
        Args:
            here: Returns who is in which room on this server.
        """
        self._to = to
        self._servers = servers
        self._here = here
        # Higher than any version from before this server restarted.
        self._version = time.time_ns() // 1_000_000
        self._sending = False
        self._changed = False

    def push(self) -> None:
        """Sends the server the current list, as soon as it has responded to the previous one. If a list gets
        lost, the next heartbeat sends another.
        """
        self._changed = True
        if not self._sending:
            self._sending = True
            in_background(self._send())

    async def _send(self) -> None:
        try:
            while self._changed:
                self._changed = False
                self._version += 1
                await self._servers.tell_presence(self._to, self._version, self._here())
        except NoAnswer:
            pass
        finally:
            self._sending = False
