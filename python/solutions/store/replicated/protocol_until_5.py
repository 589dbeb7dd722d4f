from shared.trace import Trace
from store.replicated.election import Election, ElectionListener
from store.replicated.entry import Change
from store.replicated.follower import Follower
from store.replicated.key_values import Held
from store.replicated.leadership import Leadership
from store.replicated.messages import (
    FollowerResponse,
    Heartbeat,
    Replicate,
    RequestVote,
    RequestVoteResponse,
)
from store.replicated.replica import Replica
from store.replicated.rpc import Peers
from store.replicated.settings import ReplicationSettings
from store.replicated.unavailable import no_quorum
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

    async def write(self, key: str, change: Change) -> int | None:
        """Returns the write's version, or None if this node doesn't lead. Raises HttpError 504."""
        leadership = self._leadership
        if leadership is None:
            return None
        entry = await write(leadership, key, change, leadership.is_on_majority)
        return entry.index

    async def read(self, key: str) -> Held | None:
        """Returns what the key holds, or None if only the leader can respond. Raises HttpError 503."""
        leadership = self._leadership
        if leadership is None:
            return None
        if not await leadership.is_ready():
            raise no_quorum("This leader doesn't know yet what earlier ones promised.")
        return self._replica.key_values.get(key)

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
