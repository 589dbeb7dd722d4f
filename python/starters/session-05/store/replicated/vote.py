# @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-4

from dataclasses import dataclass


@dataclass(slots=True)
class VoteRequest:
    """A candidate that asks for a vote."""

    term: int
    candidate: str
    last_log_term: int
    """The term of the last entry in the candidate's log."""
    last_log_index: int
    """The index of that entry, which is the length of the log."""


@dataclass(slots=True)
class Voter:
    """A node that is asked for its vote."""

    term: int
    voted_for: str | None
    """The candidate that got this node's vote in this term."""
    last_log_term: int
    last_log_index: int


def should_grant_vote(voter: Voter, request: VoteRequest) -> bool:
    """Whether the candidate gets this voter's vote. No node votes for two candidates in one term, and no node votes
    for a log that's behind its own. The log whose last entry has the later term is ahead. If the terms are equal, the
    longer log is. (Raft paper, section 5.4.1)

    Args:
        voter: Has already entered the candidate's term, unless its own is later.
    """
    if request.term < voter.term:
        return False
    if voter.voted_for is not None and voter.voted_for != request.candidate:
        return False
    if request.last_log_term != voter.last_log_term:
        return request.last_log_term > voter.last_log_term
    return request.last_log_index >= voter.last_log_index
