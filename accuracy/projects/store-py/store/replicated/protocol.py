"""The store's protocol: elections, replication, and consistency levels."""

import asyncio
import random
import time
from dataclasses import dataclass, field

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
from store.replicated.node_state import Role
from store.replicated.replica import Replica
from store.replicated.rpc import Peers
from store.replicated.settings import ReplicationSettings
from store.replicated.unavailable import no_quorum
from store.replicated.watermark import Watermark


@dataclass
class Follower:
    """What a leader knows about another node."""

    name: str
    next_index: int
    heard_at: float
    match_index: int = 0
    # Whether a `Replicate` is on its way.
    sending: bool = False


@dataclass
class Leadership:
    """Everything that counts only while this node leads in one term."""

    term: int
    first_index: int
    followers: list[Follower]
    # How much of the log is on the leader's own disk, is committed, and is on every node's disk.
    on_disk: Watermark = field(default_factory=Watermark)
    committed: Watermark = field(default_factory=Watermark)
    everywhere: Watermark = field(default_factory=Watermark)


class ReplicationProtocol:
    def __init__(self, replica: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) -> None:
        self.state = replica.state
        self.log = replica.log
        self.key_values = replica.key_values
        self.peers = peers
        self.settings = settings
        self.trace = trace
        self._election_timer: asyncio.TimerHandle | None = None
        self._leadership: Leadership | None = None
        # How much of this node's log is known to be the same as the current leader's.
        self._matched_index = 0

    def start(self) -> None:
        self._restart_election_timer()

    def stop(self) -> None:
        self._cancel_election_timer()
        self._end_leadership()

    # Terms and roles

    def on_term(self, term: int) -> None:
        """Called with the term of every message and every response."""
        if term > self.state.term:
            self._enter_term(term, voted_for=None)
            self._become_follower(None)

    def _enter_term(self, term: int, voted_for: str | None) -> None:
        self.state.enter_term(term, voted_for)
        self._matched_index = 0

    def _set_role(self, role: Role, leader: str | None) -> None:
        self.state.role = role
        self.state.leader = leader
        self.trace.role(role, self.state.term, leader)

    def _become_follower(self, leader: str | None) -> None:
        if self._leadership is not None:
            self._end_leadership()
            self._restart_election_timer()
        self._set_role("follower", leader)

    def _become_leader(self) -> None:
        self._cancel_election_timer()
        self._set_role("leader", self.state.node_id)
        first_index = self.log.last_index + 1
        followers = [Follower(name, first_index, time.monotonic()) for name in self.peers.names]
        lead = self._leadership = Leadership(self.state.term, first_index, followers)
        in_background(self._keep_leading(lead))
        self._append(lead, None, Change(None, deleted=False))

    def _end_leadership(self) -> None:
        if self._leadership is not None:
            self._leadership.on_disk.abandon()
            self._leadership.committed.abandon()
            self._leadership.everywhere.abandon()
            self._leadership = None

    # Elections

    def _cancel_election_timer(self) -> None:
        if self._election_timer is not None:
            self._election_timer.cancel()

    def _restart_election_timer(self) -> None:
        self._cancel_election_timer()
        delay_ms = random.uniform(self.settings.election_min_ms, self.settings.election_max_ms)
        self._election_timer = asyncio.get_running_loop().call_later(delay_ms / 1000, self._start_election)

    def _start_election(self) -> None:
        self._enter_term(self.state.term + 1, voted_for=self.state.node_id)
        self._set_role("candidate", None)
        self._restart_election_timer()
        in_background(self._campaign(self.state.term))

    def _is_candidate_in(self, term: int) -> bool:
        return self.state.role == "candidate" and self.state.term == term

    async def _campaign(self, term: int) -> None:
        await self.state.sync()
        if not self._is_candidate_in(term):
            return
        request: RequestVote = {"lastLogIndex": self.log.last_index, "lastLogTerm": self.log.last_term}
        voters: set[str] = set()

        def count_vote(voter: str) -> None:
            voters.add(voter)
            if len(voters) >= self.peers.majority and self._is_candidate_in(term):
                self._become_leader()

        async def ask(name: str) -> None:
            try:
                response = await self.peers.call(name, "RequestVote", term, request)
            except NoAnswer:
                return
            if response["granted"]:
                count_vote(name)

        count_vote(self.state.node_id)
        for name in self.peers.names:
            in_background(ask(name))

    async def on_request_vote(self, term: int, from_: str, data: RequestVote) -> RequestVoteResponse:
        behind = (data["lastLogTerm"], data["lastLogIndex"]) < (self.log.last_term, self.log.last_index)
        if term < self.state.term or behind or self.state.voted_for not in (None, from_):
            return {"granted": False}
        self.state.vote_for(from_)
        self._restart_election_timer()
        await self.state.sync()
        return {"granted": term == self.state.term}

    # Following

    async def on_heartbeat(self, term: int, from_: str, data: Heartbeat) -> FollowerResponse:
        if term < self.state.term:
            return self._response(ok=False)
        self._follow(from_)
        self.state.heard_from_leader(data["lastLogIndex"])
        if self.log.last_term == term:
            self._matched_index = self.log.last_index
        self.key_values.commit(min(data["commitIndex"], self._matched_index))
        return self._response(ok=True)

    async def on_replicate(self, term: int, from_: str, data: Replicate) -> FollowerResponse:
        if term < self.state.term:
            return self._response(ok=False)
        self._follow(from_)
        end = data["prevIndex"] + len(data["entries"])
        # The leader's log can be longer than this batch.
        self.state.heard_from_leader(max(end, self.state.leader_last_log_index))
        if self.log.term_at(data["prevIndex"]) != data["prevTerm"]:
            return self._response(ok=False)
        self.log.merge(data["entries"])
        self._matched_index = max(self._matched_index, end)
        self.key_values.commit(min(data["commitIndex"], self._matched_index))
        await self.log.sync()
        return self._response(ok=term == self.state.term)

    def _follow(self, leader: str) -> None:
        if self.state.leader != leader:
            self._become_follower(leader)
        self._restart_election_timer()

    def _response(self, ok: bool) -> FollowerResponse:
        return {"ok": ok, "lastLogIndex": self.log.last_index}

    # Leading

    async def _keep_leading(self, lead: Leadership) -> None:
        """Sends heartbeats and repeats lost entries, for as long as a majority responds."""
        while self._leadership is lead:
            since = time.monotonic() - self.settings.election_max_ms / 1000
            if 1 + sum(follower.heard_at > since for follower in lead.followers) < self.peers.majority:
                self._become_follower(None)
                return
            self._send_heartbeats(lead)
            self._replicate(lead)
            await asyncio.sleep(self.settings.heartbeat_ms / 1000)

    def _send_heartbeats(self, lead: Leadership) -> Watermark:
        """Starts a round of heartbeats, and returns the running count of followers that accept it."""
        accepted = Watermark()
        for follower in lead.followers:
            in_background(self._send_heartbeat(lead, follower, accepted))
        return accepted

    async def _send_heartbeat(self, lead: Leadership, follower: Follower, accepted: Watermark) -> None:
        if self._leadership is not lead:
            return
        heartbeat: Heartbeat = {
            "leader": self.state.node_id,
            "commitIndex": self.key_values.commit_index,
            "lastLogIndex": self.log.last_index,
        }
        try:
            response = await self.peers.call(follower.name, "Heartbeat", lead.term, heartbeat)
        except NoAnswer:
            return
        follower.heard_at = time.monotonic()
        if response["ok"]:
            accepted.raise_to(accepted.value + 1)

    def _append(self, lead: Leadership, key: str | None, change: Change) -> int:
        """Adds an entry, starts to save and to send it, and returns its index."""
        index = self.log.append(lead.term, key, change).index
        in_background(self._save(lead, index))
        self._replicate(lead)
        return index

    async def _save(self, lead: Leadership, index: int) -> None:
        await self.log.sync()
        lead.on_disk.raise_to(index)
        self._advance_commit(lead)

    def _replicate(self, lead: Leadership) -> None:
        for follower in lead.followers:
            if not follower.sending and follower.match_index < self.log.last_index:
                follower.sending = True
                in_background(self._catch_up(lead, follower))

    async def _catch_up(self, lead: Leadership, follower: Follower) -> None:
        try:
            while self._leadership is lead and follower.match_index < self.log.last_index:
                if not await self._send_batch(lead, follower):
                    return
        except NoAnswer:
            pass  # The next heartbeat tries again.
        finally:
            follower.sending = False

    async def _send_batch(self, lead: Leadership, follower: Follower) -> bool:
        """Sends one `Replicate`, and returns whether the follower took it. Raises NoAnswer."""
        prev_index = follower.next_index - 1
        prev_term = self.log.term_at(prev_index)
        assert prev_term is not None
        entries = self.log.batch_from(follower.next_index)
        message: Replicate = {
            "prevIndex": prev_index,
            "prevTerm": prev_term,
            "entries": entries,
            "commitIndex": self.key_values.commit_index,
        }
        response = await self.peers.call(follower.name, "Replicate", lead.term, message)
        follower.heard_at = time.monotonic()
        if not response["ok"]:
            follower.next_index = max(1, min(prev_index, response["lastLogIndex"] + 1))
            return False
        follower.match_index = prev_index + len(entries)
        follower.next_index = follower.match_index + 1
        self._advance_commit(lead)
        return True

    def _advance_commit(self, lead: Leadership) -> None:
        if self._leadership is not lead:
            return
        copies = sorted([lead.on_disk.value, *(follower.match_index for follower in lead.followers)])
        index = copies[-self.peers.majority]
        # Entries from earlier terms are committed only along with one from this term.
        if index >= lead.first_index:
            self.key_values.commit(index)
            lead.committed.raise_to(index)
        lead.everywhere.raise_to(copies[0])

    # Clients

    async def write(self, key: str, change: Change, ack: Ack) -> int | None:
        """Returns the index of the write's entry, or None to forward it. Raises HttpError 504."""
        lead = self._leadership
        if lead is None:
            return None
        index = self._append(lead, key, change)
        confirmed = {"one": lead.on_disk, "majority": lead.committed, "all": lead.everywhere}[ack]
        if not await confirmed.reaches(index, self.settings.request_timeout_ms):
            raise HttpError(504, "timeout", "Too few nodes have confirmed the write.")
        return index

    async def read(self, key: str, level: Level, token: int) -> Held | None:
        """Returns what the key holds, or None to forward the read. Raises HttpError 503."""
        match level:
            case "eventual":
                return self.key_values.get(key)
            case "session":
                return await self._read_session(key, token)
            case "quorum":
                return await self._read_quorum(key)
            case "strong":
                return await self._read_strong(key)

    async def _read_session(self, key: str, token: int) -> Held | None:
        if await self.key_values.applied.reaches(token, self.settings.session_wait_ms):
            return self.key_values.get(key)
        if self._leadership is not None:
            raise no_quorum(f"The leader hasn't applied entry {token}.")
        return None

    async def _read_quorum(self, key: str) -> Held:
        async def ask(name: str) -> int:
            response = await self.peers.call(name, "LastLogIndex", self.state.term, {})
            return response["lastLogIndex"]

        needed = self.peers.majority - 1
        answers = await gather(self.peers.names, ask, lambda count: count >= needed)
        if len(answers) < needed:
            raise no_quorum("No majority has responded.")
        highest = max([self.log.last_index, *answers.values()])
        if not await self.key_values.applied.reaches(highest, self.settings.request_timeout_ms):
            raise no_quorum(f"This node hasn't applied entry {highest}.")
        return self.key_values.get(key)

    async def _read_strong(self, key: str) -> Held | None:
        lead = self._leadership
        if lead is None:
            return None
        ready = await lead.committed.reaches(lead.first_index, self.settings.request_timeout_ms)
        if self._leadership is not lead:
            return None
        if not ready:
            raise no_quorum("The leader's first entry isn't committed yet.")
        accepted = self._send_heartbeats(lead)
        if not await accepted.reaches(self.peers.majority - 1, self.settings.rpc_timeout_ms):
            raise no_quorum("No majority confirms that this node still leads.")
        return self.key_values.get(key)

    async def on_last_log_index(self) -> LastLogIndexResponse:
        return {"lastLogIndex": self.log.last_index}
