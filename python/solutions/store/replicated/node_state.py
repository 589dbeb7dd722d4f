import time
from typing import Literal

from store.replicated.journal import Journal, Remembered

Role = Literal["leader", "follower", "candidate"]


class NodeState:
    """Who leads, in which term, and what this node's role is."""

    def __init__(self, node_id: str, journal: Journal, remembered: Remembered) -> None:
        self.node_id = node_id
        self.role: Role = "follower"
        # None while no leader is known.
        self.leader: str | None = None
        # @since 5
        # How long the leader's log was when this node last heard from it.
        self.leader_last_log_index = 0
        # When that was, according to `time.monotonic`: None if never.
        self.leader_heard_at: float | None = None
        # @end
        self._journal = journal
        self._term = remembered.term
        self._voted_for = remembered.voted_for

    @property
    def term(self) -> int:
        return self._term

    @property
    def voted_for(self) -> str | None:
        """The candidate that got this node's vote in this term."""
        return self._voted_for

    # ANCHOR: durable-vote
    def enter_term(self, term: int, voted_for: str | None) -> None:
        """Enters a later term. It must be on disk (after `sync`) before any response is sent."""
        self._term = term
        self._voted_for = voted_for
        self._journal.append({"term": term, "votedFor": voted_for})

    def vote_for(self, candidate: str) -> None:
        """Gives this term's vote to a candidate. The vote is on disk only after `sync`, and a node
        that forgets its vote can vote twice.
        """
        self.enter_term(self._term, candidate)

    # ANCHOR_END: durable-vote

    # @since 5
    def heard_from_leader(self, last_log_index: int) -> None:
        """Records for `/_lag` that a message has just arrived from the leader, whose log ends at this index."""
        self.leader_last_log_index = last_log_index
        self.leader_heard_at = time.monotonic()

    # @end
    async def sync(self) -> None:
        """Returns when the term and the vote are on disk."""
        await self._journal.sync()
