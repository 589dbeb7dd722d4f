from consensus.effects import Effects
from consensus.leader import become_leader
from consensus.log import last_index, last_term
from consensus.messages import Message, RequestVote, RequestVoteResponse
from consensus.quorum import has_majority
from consensus.state import RaftNode


def become_follower(node: RaftNode, term: int, effects: Effects) -> None:
    """Becomes a follower in this term, without knowing the leader yet. If the term is later than
    its own, the node hasn't voted in it yet. Everything else stays as it is, including the election timer.

    Args:
        term: No earlier than the node's own.
    """
    # TODO(session 8):
    # - Afterward, the node is a follower, its current_term is term, and it knows no leader.
    # - In a later term, it hasn't voted yet.
    # - In the same term, it never gets a second vote.
    # - A crash can't make it forget its term or its vote.
    # Helpers: if you set the flag effects.persist, the term and the vote are saved before any message leaves.
    raise NotImplementedError("not implemented: become-follower")


def on_election_timeout(node: RaftNode, effects: Effects) -> None:
    """The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper,
    section 5.2)
    """
    # TODO(session 8):
    # - Afterward, the node is a candidate in the next term, and knows no leader.
    # - Its only vote so far is its own, in voted_for and in votes.
    # - A crash can't make it forget the new term or that vote.
    # - Every peer gets a RequestVote.
    # - If this election fails, there will be another.
    # Helpers: last_index(node.log), last_term(node.log), the list effects.send, and the flags effects.persist
    # and effects.reset_election_timer. Send a Message(<term>, <sender>, <receiver>, <data>), whose data is a
    # RequestVote(<last_log_index>, <last_log_term>).
    raise NotImplementedError("not implemented: election-timeout")


def on_request_vote(node: RaftNode, message: Message[RequestVote], effects: Effects) -> RequestVoteResponse:
    """A candidate asks for this node's vote. The node votes only once per term, and only for a candidate
    whose log is at least as up to date as its own. The log whose last entry has the later term is more up to
    date. If the terms are equal, the longer log is. (Raft paper, sections 5.2 and 5.4.1)

    Args:
        message: Its term is never later than the node's own.
    """
    # TODO(session 8): The response says vote_granted only if all of this is true:
    # - The candidate's term isn't earlier than this node's.
    # - This node hasn't voted for a different candidate in this term. The same one can ask twice.
    # - The candidate's log isn't behind this node's.
    # A yes survives a crash, and gives the candidate a full election timeout to win. A no changes nothing.
    # Helpers: last_index(node.log), last_term(node.log), and the flags effects.persist and
    # effects.reset_election_timer. Return a RequestVoteResponse, with the field vote_granted.
    raise NotImplementedError("not implemented: request-vote")


def on_request_vote_response(node: RaftNode, message: Message[RequestVoteResponse], effects: Effects) -> None:
    """A response to a RequestVote. With votes from a majority of all nodes, the candidate leads."""
    # TODO(session 8): A candidate becomes the leader as soon as a majority of all nodes have said yes in its
    # current election.
    # - node.votes has the nodes that have said yes so far.
    # - A no changes nothing, and neither does a second yes from the same node.
    # - A response changes nothing if its election is over.
    # Helpers: has_majority(<count>, node.cluster_size) and become_leader(node, effects).
    raise NotImplementedError("not implemented: count-votes")
