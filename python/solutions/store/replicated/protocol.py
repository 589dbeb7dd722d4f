from shared.trace import Trace
from store.replicated.acknowledge import is_acknowledged
from store.replicated.election import Election, ElectionListener
from store.replicated.entry import Change
from store.replicated.follower import Follower
from store.replicated.key_values import Held
from store.replicated.leadership import Leadership
from store.replicated.levels import Ack, Level
from store.replicated.messages import (
    FollowerResponse,
    Heartbeat,
    LastLogIndexResponse,
    Replicate,
    RequestVote,
    RequestVoteResponse,
)
from store.replicated.quorum import Quorum
from store.replicated.reads import Reads
from store.replicated.replica import Replica
from store.replicated.rpc import Peers
from store.replicated.settings import ReplicationSettings
from store.replicated.write import write


class ReplicationProtocol:
    """A node's part in electing a leader, replicating its log, and serving clients."""

    def __init__(self, replica: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) -> None:
        self._replica = replica
        self._peers = peers
        self._settings = settings
        # What this node does as the leader; None while it doesn't lead.
        self._leadership: Leadership | None = None
        listener = ElectionListener(elected=self._elected, deposed=self._deposed)
        self._election = Election(replica.state, replica.log, peers, settings, listener, trace)
        self._follower = Follower(replica.state, replica.log, replica.key_values, self._election, peers)
        self._quorum = Quorum(replica.state, replica.log, peers)
        self._reads = Reads(replica.key_values, self._quorum, settings, lambda: self._leadership)

    def start(self) -> None:
        self._election.start()

    def stop(self) -> None:
        self._election.stop()
        if self._leadership is not None:
            self._leadership.end()

    def on_term(self, term: int) -> None:
        """Called with the term of every request and response, before it's handled."""
        self._election.observe_term(term)

    async def on_request_vote(self, term: int, from_: str, data: RequestVote) -> RequestVoteResponse:
        return await self._election.on_request_vote(term, from_, data)

    async def on_heartbeat(self, term: int, from_: str, data: Heartbeat) -> FollowerResponse:
        return await self._follower.on_heartbeat(term, from_, data)

    async def on_replicate(self, term: int, from_: str, data: Replicate) -> FollowerResponse:
        return await self._follower.on_replicate(term, from_, data)

    async def on_last_log_index(self) -> LastLogIndexResponse:
        return await self._quorum.on_last_log_index()

    async def write(self, key: str, change: Change, ack: Ack) -> int | None:
        """Returns the write's version, or None if this node doesn't lead. Raises HttpError 504."""
        leadership = self._leadership
        if leadership is None:
            return None

        async def is_safe(index: int) -> bool:
            return await is_acknowledged(leadership, index, ack)

        entry = await write(leadership, key, change, is_safe)
        return entry.index

    async def read(self, key: str, level: Level = "strong", token: int = 0) -> Held | None:
        """Returns what the key holds, or None if only the leader can respond. Raises HttpError 503."""
        return await self._reads.read(key, level, token)

    def _elected(self) -> None:
        """This node has become the leader."""
        self._leadership = Leadership(
            self._replica.state.node_id,
            self._replica.state.term,
            self._replica.log,
            self._replica.key_values,
            self._peers,
            self._settings,
            lose_majority=lambda: self._election.become_follower(None),
        )
        self._leadership.begin()

    def _deposed(self) -> None:
        """This node no longer leads."""
        if self._leadership is not None:
            self._leadership.end()
        self._leadership = None
