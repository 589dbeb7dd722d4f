import asyncio
import time
from collections.abc import Callable

from shared.background import in_background
from shared.rpc_client import NoAnswer
from store.gather import gather
from store.replicated.entry import Change, ReplicationLogEntry
from store.replicated.follower_link import FollowerLink, LinkSettings
from store.replicated.key_values import KeyValues
from store.replicated.replication_log import ReplicationLog
from store.replicated.rpc import Peers
from store.replicated.settings import ReplicationSettings
from store.replicated.watermark import Watermark
from store.replicated.write import majority_index


class Leadership:
    """What a node does while it leads: it writes the log, sends it to the followers, and keeps
    track of what they have. There's one Leadership per term.
    """

    def __init__(
        self,
        leader: str,
        term: int,
        log: ReplicationLog,
        key_values: KeyValues,
        peers: Peers,
        settings: ReplicationSettings,
        lose_majority: Callable[[], None],
    ) -> None:
        """
        Args:
            leader: This node.
            lose_majority: Called when no majority has responded for ELECTION_MAX_MS.
        """
        self.term = term
        self._log = log
        self._key_values = key_values
        self._peers = peers
        self._settings = settings
        self._lose_majority = lose_majority
        shared = LinkSettings(
            term, leader, log, peers, commit_index=lambda: key_values.commit_index, stored=self._count
        )
        self._links = [FollowerLink(follower, shared) for follower in peers.names]
        # The index up to which the log is on this node's own disk.
        self._own_index = 0
        # The index up to which a majority has the log on disk. Stays the same once this node no longer leads.
        self._on_majority = Watermark()
        # @since 5
        # The index up to which all nodes have the log on disk.
        self._on_all = Watermark()
        # @end
        self._next_beat: asyncio.TimerHandle | None = None
        self._first_index = 0
        self._over = False

    # ANCHOR: begin-leading
    def begin(self) -> None:
        """Starts with an entry that changes nothing. Once a majority has it, that majority also has everything before
        it, so the entries that earlier leaders left behind are committed along with it. (Raft paper, sections 5.4.2
        and 8)
        """
        first = self.append(None, Change(value=None, deleted=False))
        self._first_index = first.index
        self._beat()
        self.send_to_followers()
        in_background(self.store(first))

    # ANCHOR_END: begin-leading

    def end(self) -> None:
        """Ends this leadership. Waiting requests learn that their writes might be lost."""
        self._over = True
        if self._next_beat is not None:
            self._next_beat.cancel()
        for link in self._links:
            link.close()
        self._on_majority.abandon()
        self._on_all.abandon()  # @since 5

    def append(self, key: str | None, change: Change) -> ReplicationLogEntry:
        """Adds an entry to the end of the leader's log: in memory, not yet on disk."""
        return self._log.append(self.term, key, change)

    def send_to_followers(self) -> None:
        """Sends the followers what they're missing, without waiting for any of them."""
        for link in self._links:
            link.push()

    async def store(self, entry: ReplicationLogEntry) -> None:
        """Waits until an entry and all earlier ones are on the leader's own disk, and counts that copy."""
        await self._log.sync()
        self._own_index = max(self._own_index, entry.index)
        self._count()

    async def is_on_majority(self, index: int) -> bool:
        """Waits until a majority has the entry with this index. False if that takes too long, or this node
        stops leading.
        """
        return await self._within(self._on_majority, index)

    # @since 5
    async def is_on_all(self, index: int) -> bool:
        """Waits until every node has the entry with this index. False if that takes too long, or this node
        stops leading.
        """
        return await self._within(self._on_all, index)

    # ANCHOR: confirm
    async def confirm(self) -> bool:
        """Whether this node still leads. Asks all nodes, because earlier responses prove nothing
        about the present. If a majority still follows this node, it hasn't elected another leader.
        """
        links = {link.follower: link for link in self._links}

        def enough(answers: int) -> bool:
            return answers + 1 >= self._peers.majority

        answers = await gather(self._peers.names, lambda follower: links[follower].heartbeat(), enough)
        return not self._over and enough(len(answers))

    # ANCHOR_END: confirm

    # @end
    async def is_ready(self) -> bool:
        """Whether this leader knows every write that earlier leaders acknowledged. It does once its own first
        entry is committed.
        """
        return await self.is_on_majority(self._first_index)

    async def _within(self, watermark: Watermark, index: int) -> bool:
        return not self._over and await watermark.reaches(index, self._settings.request_timeout_ms)

    def _count(self) -> None:
        """Called when a node stores entries. If a majority has an entry from this leader, it's committed."""
        if self._over:
            return
        stored = [self._own_index, *(link.stored_index for link in self._links)]
        index = majority_index(stored)
        if self._log.term_at(index) == self.term:
            self._key_values.commit(index)
            self._on_majority.raise_to(index)
        self._on_all.raise_to(min(stored))  # @since 5

    def _beat(self) -> None:
        if not self._hears_majority():
            self._lose_majority()
            return
        loop = asyncio.get_running_loop()
        self._next_beat = loop.call_later(self._settings.heartbeat_ms / 1000, self._beat)
        for link in self._links:
            in_background(_try_heartbeat(link))

    # ANCHOR: hears-majority
    def _hears_majority(self) -> bool:
        """Whether a majority has responded recently. If not, there might be another leader by now."""
        since = time.monotonic() - self._settings.election_max_ms / 1000
        heard = sum(link.heard_at > since for link in self._links)
        return heard + 1 >= self._peers.majority

    # ANCHOR_END: hears-majority


async def _try_heartbeat(link: FollowerLink) -> None:
    try:
        await link.heartbeat()
    except NoAnswer:
        pass
