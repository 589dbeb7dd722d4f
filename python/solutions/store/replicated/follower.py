from shared.background import in_background
from shared.rpc_client import NoAnswer
from store.replicated.election import Election
from store.replicated.key_values import KeyValues
from store.replicated.messages import FollowerResponse, Heartbeat, Replicate
from store.replicated.node_state import NodeState
from store.replicated.replication_log import ReplicationLog
from store.replicated.rpc import Peers
from store.replicated.take_over import LogPart, take_over


class Follower:
    """What a node does when it doesn't lead: it copies the leader's log."""

    def __init__(
        self, state: NodeState, log: ReplicationLog, key_values: KeyValues, election: Election, peers: Peers
    ) -> None:
        self._state = state
        self._log = log
        self._key_values = key_values
        self._election = election
        self._peers = peers
        # Up to this index, the log is known to match that of this term's leader.
        self._agreed_term = 0
        self._agreed_index = 0
        self._catching_up = False

    async def on_heartbeat(self, term: int, from_: str, data: Heartbeat) -> FollowerResponse:
        """Message `Heartbeat`: the leader is alive, and this much of its log is committed."""
        ok = self._accepts(term)
        if ok:
            self._election.become_follower(from_)
            self._state.heard_from_leader(data["lastLogIndex"])  # @since 5
            self._learn_commit(term, data["commitIndex"])
            await self._state.sync()
        return {"ok": ok, "lastLogIndex": self._log.last_index}

    async def on_replicate(self, term: int, from_: str, data: Replicate) -> FollowerResponse:
        """Message `Replicate`: part of the leader's log. `ok` promises that this node has it on disk."""
        part = LogPart(term, data["prevIndex"], data["prevTerm"], data["entries"])
        accepted = self._accepts(term)
        if accepted:
            self._election.become_follower(from_)
        leads = self._state.role == "leader"
        ok = not leads and await take_over(self._log, self._state.term, part) and term == self._state.term
        if ok:
            index = part.prev_index + len(part.entries)
            self._state.heard_from_leader(index)  # @since 5
            self._agree(term, index)
            self._learn_commit(term, data["commitIndex"])
        elif accepted and not self._catching_up:
            self._catching_up = True
            in_background(self._catch_up(from_, term))
        return {"ok": ok, "lastLogIndex": self._log.last_index}

    def _accepts(self, term: int) -> bool:
        """Whether to accept a leader's message from this term. The leader of an earlier term has
        been replaced, and if this node leads, no other node can lead in the same term.
        """
        return term == self._state.term and self._state.role != "leader"

    def _agree(self, term: int, index: int) -> None:
        self._agreed_index = max(self._agreed_index, index) if term == self._agreed_term else index
        self._agreed_term = term

    def _learn_commit(self, term: int, commit_index: int) -> None:
        """Applies what the leader has committed, as far as the logs are known to match."""
        # Only this leader writes entries of its term, so a log that ends in one matches, even after a restart.
        if self._log.last_term == term:
            self._agree(term, self._log.last_index)
        if term == self._agreed_term:
            self._key_values.commit(min(commit_index, self._agreed_index))

    # ANCHOR: catch-up
    async def _catch_up(self, leader: str, term: int) -> None:
        """Asks the leader for everything after this node's last committed entry. The two logs are certain to
        match only up to that point.
        """
        try:
            from_ = self._key_values.commit_index + 1
            while True:
                answer = await self._peers.call(leader, "Sync", term, {"from": from_})
                entries = answer["entries"]
                if term != self._state.term or not entries or entries[0].index != from_:
                    return
                self._log.merge(entries)
                await self._log.sync()
                from_ += len(entries)
                self._agree(term, from_ - 1)
                self._learn_commit(term, answer["commitIndex"])
        except NoAnswer:
            # The leader is gone or deposed. The next one will send its log again.
            pass
        finally:
            self._catching_up = False

    # ANCHOR_END: catch-up
