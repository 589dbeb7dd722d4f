"""The store's protocol: elections and replication in session 4, and consistency levels in session 5.
`npx dsc` shows what to build next. Add any attributes, methods, and files that you need.

The plumbing serves HTTP, refuses bad input, forwards requests to `state.leader`, and hands out session
tokens. It responds to `/health`, `/_log`, `/_lag`, and `Sync`, a message that you don't have to use. After a
restart, it loads the term, the vote, and the log, but the commit index can be lower than it was.

The rest is up to you: the timers, every change of term, vote, role, or leader, which messages to send and
to repeat, what's committed, and when a client gets its response.

A change is on disk only after `await state.sync()` or `await log.sync()`. Other requests and timers run
during every `await`, so afterward, the node can have another term, role, or log. To run a coroutine without
waiting for it, use `in_background`, which returns a task that you can cancel.
"""

# ruff: noqa: F401
from shared.background import in_background
from shared.http_error import HttpError
from shared.rpc_client import NoAnswer
from shared.trace import Trace
from store.gather import gather
from store.replicated.entry import Change
from store.replicated.key_values import Held
from store.replicated.levels import Ack, Level
from store.replicated.messages import (
    FollowerResponse,
    Heartbeat,
    LastLogIndexResponse,
    Replicate,
    RequestVote,
    RequestVoteResponse,
)
from store.replicated.replica import Replica
from store.replicated.rpc import Peers
from store.replicated.settings import ReplicationSettings
from store.replicated.unavailable import no_quorum


class ReplicationProtocol:
    def __init__(self, replica: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) -> None:
        # Set `role` and `leader` directly. Change the term with `enter_term`, and the vote with `vote_for`.
        self.state = replica.state
        # A leader uses `append` and `batch_from`, and a follower uses `merge`. Indexes begin at 1.
        self.log = replica.log
        # `commit(index)` applies the log up to an entry that this node has, and `get(key)` reads the result.
        # `await applied.reaches(index, ms)` says whether that much was applied in time.
        self.key_values = replica.key_values
        # `await call(to, "Heartbeat", term, data)` sends a message once, and returns the data of its response.
        # Both are dicts, and messages.py has their fields. Without a response within RPC_TIMEOUT_MS, it raises
        # `NoAnswer`, which crashes the node if nothing catches it. `gather` asks several nodes at once, and
        # leaves out the silent ones. `names` lists the other nodes, and `majority` is how many of all nodes make one.
        #
        # A follower's `ok` confirms only the `Replicate` that it responds to. Its `lastLogIndex` confirms nothing,
        # because it can include entries that aren't on disk yet, or that came from another leader.
        self.peers = peers
        # The timeouts and the heartbeat interval, in ms. asyncio expects seconds.
        self.settings = settings
        # Call `trace.role(role, term, leader)` when one of them changes, so that timelines and logs show it.
        self.trace = trace

    def start(self) -> None:
        """Called once, when the node accepts requests. It's a follower with no leader. Start your timers here."""
        pass  # Not written yet. If your design doesn't need it, delete this line.

    def stop(self) -> None:
        """Called once, just before the journal is closed. Stop your timers here."""
        pass  # Not written yet. If your design doesn't need it, delete this line.

    def on_term(self, term: int) -> None:
        """Another node is in this term, which can be earlier than this node's, the same, or later. Called for
        every message, before its method below, and for every response, before `peers.call` returns.
        """
        raise NotImplementedError("not implemented: on_term")

    async def on_heartbeat(self, term: int, from_: str, data: Heartbeat) -> FollowerResponse:
        """`from_` says that it leads in `term`. As with every message, return only the data of the response.
        The plumbing adds `state.term`, and waits until that term is on disk, but not for a vote or an entry.

        Session 5: `/_lag` reports what you last passed to `state.heard_from_leader`.
        """
        raise NotImplementedError("not implemented: on_heartbeat")

    async def on_request_vote(self, term: int, from_: str, data: RequestVote) -> RequestVoteResponse:
        """`from_` is a candidate in `term`, and asks for this node's vote."""
        raise NotImplementedError("not implemented: on_request_vote")

    async def write(self, key: str, change: Change, ack: Ack) -> int | None:
        """A client puts or deletes a key. Called on any node, and for many writes at once.

        Args:
            ack: Which nodes must have the write on disk; always "majority" in session 4.

        Returns:
            The index of the write's entry, which acknowledges it, or None to forward it to the leader.

        Raises:
            HttpError: `HttpError(504, "timeout", message)` if the write was added to the log, but might be lost.
        """
        raise NotImplementedError("not implemented: write")

    async def read(self, key: str, level: Level, token: int) -> Held | None:
        """A client reads a key. Called on any node, and again if the read is forwarded and no leader serves it.

        Args:
            level: What the read promises. Ignore it in session 4, where the leader serves all reads.
            token: Session 5: the last log index that the client has seen, or 0 if it sent no token.

        Returns:
            `key_values.get(key)`, even if there's no such key, or None to forward the read to the leader.

        Raises:
            HttpError: `no_quorum(message)` to refuse the read with a 503.
        """
        raise NotImplementedError("not implemented: read")

    async def on_replicate(self, term: int, from_: str, data: Replicate) -> FollowerResponse:
        """`from_` says that it leads in `term`, and sends part of its log. `data["entries"]` can be empty."""
        raise NotImplementedError("not implemented: on_replicate")

    async def on_last_log_index(self) -> LastLogIndexResponse:
        """Session 5: another node asks where this node's log ends, for a `quorum` read."""
        raise NotImplementedError("not implemented: on_last_log_index")
