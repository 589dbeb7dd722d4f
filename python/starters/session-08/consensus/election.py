from consensus.effects import Effects
from consensus.leader import become_leader
from consensus.log import last_index, last_term
from consensus.messages import Message, RequestVote, RequestVoteResponse
from consensus.quorum import has_majority
from consensus.state import RaftState


def become_follower(node: RaftState, term: int, effects: Effects) -> None:
    """Becomes a follower in this term, without knowing the leader yet. If the term is later than
    its own, the node hasn't voted in it yet. Everything else stays as it is, including the election timer.

    Args:
        term: No earlier than the node's own.
    """
    # TODO(session 8):
    # 1. If the term is later, enter it and clear your vote. The term and the vote must be on disk before
    #    any response leaves.
    # 2. Become a follower, whatever the node was before. You don't know the leader yet.
    raise NotImplementedError("not implemented: become-follower")


def on_election_timeout(node: RaftState, effects: Effects) -> None:
    """The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper,
    section 5.2)
    """
    # TODO(session 8):
    # 1. Become a candidate in the next term, and clear node.leader.
    # 2. Vote for yourself, in voted_for and in votes. Votes from earlier elections don't count.
    # 3. All of that must be on disk before you ask for votes.
    # 4. Restart the election timer, because this election may fail.
    # 5. Send each peer a RequestVote.
    raise NotImplementedError("not implemented: election-timeout")


def on_request_vote(node: RaftState, message: Message[RequestVote], effects: Effects) -> RequestVoteResponse:
    """A candidate asks for this node's vote. The node votes only once per term, and only for a candidate
    whose log is at least as up to date as its own. The log whose last entry has the later term is more up to
    date. If the terms are equal, the longer log is. (Raft paper, sections 5.2 and 5.4.1)

    Args:
        message: Its term is never later than the node's own.
    """
    # TODO(session 8):
    # 1. Refuse a candidate from an earlier term.
    # 2. Refuse if this term's vote went to another candidate.
    # 3. Refuse if the candidate's log is behind.
    # 4. Otherwise, vote for it. The vote must be on disk before the response leaves. A node that grants
    #    its vote gives the candidate time and restarts its election timer. A node that refuses doesn't.
    raise NotImplementedError("not implemented: request-vote")


def on_request_vote_response(
    node: RaftState, message: Message[RequestVoteResponse], effects: Effects
) -> None:
    """A response to a RequestVote. With votes from a majority of all nodes, the candidate leads."""
    # TODO(session 8):
    # 1. Drop the response if the node is no longer a candidate, or if the response is from another term.
    # 2. Count only votes that were granted. Count each voter once, in node.votes.
    # 3. With a majority of all nodes, call become_leader.
    raise NotImplementedError("not implemented: count-votes")
