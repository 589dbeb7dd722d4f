import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal

from shared.background import in_background
from shared.rpc_client import NoAnswer
from store.replicated.messages import FollowerResponse
from store.replicated.replication_log import ReplicationLog
from store.replicated.rpc import Peers


@dataclass(slots=True)
class LinkSettings:
    """What a leader's links to its followers have in common."""

    term: int
    leader: str
    log: ReplicationLog
    peers: Peers
    commit_index: Callable[[], int]
    stored: Callable[[], None]
    """Called when the follower has stored more entries."""


class FollowerLink:
    """A leader's link to one of its followers."""

    def __init__(self, follower: str, settings: LinkSettings) -> None:
        self.follower = follower
        self._settings = settings
        # Index of the entry to send next.
        self._next = settings.log.last_index + 1
        self._stored_index = 0
        self._sending = False
        # Whether the follower didn't respond to the last batch, or to anything since.
        self._silent = False
        self._heard_at = time.monotonic()
        self._closed = False

    @property
    def stored_index(self) -> int:
        """The index up to which the follower is known to have the leader's log on disk."""
        return self._stored_index

    @property
    def heard_at(self) -> float:
        """When it last responded, according to `time.monotonic`."""
        return self._heard_at

    def close(self) -> None:
        """Stops sending."""
        self._closed = True

    # ANCHOR: heartbeat
    async def heartbeat(self) -> None:
        """Says "I'm still here". Raises NoAnswer if the follower doesn't respond, or has another leader."""
        log = self._settings.log
        data = {
            "leader": self._settings.leader,
            "commitIndex": self._settings.commit_index(),
            "lastLogIndex": log.last_index,
        }
        answer = await self._call("Heartbeat", data)
        if answer.get("ok") is not True:
            raise NoAnswer(f"{self.follower} follows another leader")
        if self._sending or self._stored_index == log.last_index:
            return
        # The follower is missing entries, or has different ones. Start again from the end of its log.
        self._next = min(answer["lastLogIndex"], log.last_index) + 1
        self.push()

    # ANCHOR_END: heartbeat

    def push(self) -> None:
        """Sends the follower new entries, unless that's already in progress. A silent one gets only heartbeats."""
        if not self._sending and not self._silent:
            self._sending = True
            in_background(self._send())

    # ANCHOR: replicate
    async def _send(self) -> None:
        """Sends the log in batches until the follower has all of it, refuses a batch, or doesn't respond."""
        log = self._settings.log
        try:
            while not self._closed:
                entries = log.batch_from(self._next)
                prev_index = self._next - 1
                data = {
                    "prevIndex": prev_index,
                    "prevTerm": log.term_at(prev_index) or 0,
                    "entries": entries,
                    "commitIndex": self._settings.commit_index(),
                }
                answer = await self._call("Replicate", data)
                # The follower's log is shorter or differs. It will ask for what it's missing, and the next
                # heartbeat will show how far it has gotten.
                if answer.get("ok") is not True:
                    return
                self._next = prev_index + len(entries) + 1
                self._stored_index = max(self._stored_index, self._next - 1)
                self._settings.stored()
                if self._next > log.last_index:
                    return
        except NoAnswer:
            self._silent = True
        finally:
            self._sending = False

    # ANCHOR_END: replicate

    async def _call(self, type: Literal["Heartbeat", "Replicate"], data: Any) -> FollowerResponse:
        if self._closed:
            raise NoAnswer("this leadership is over")
        answer = await self._settings.peers.call(self.follower, type, self._settings.term, data)
        if self._closed:
            raise NoAnswer("this leadership is over")
        if answer.get("ok") is True:
            self._heard_at = time.monotonic()
        self._silent = False
        return answer
