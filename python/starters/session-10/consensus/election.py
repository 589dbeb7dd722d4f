# @dsc-stand-in: This is our code for session 8. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-8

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
    if term > node.current_term:
        node.current_term = term
        node.voted_for = None
        effects.persist = True
    node.state = "follower"
    node.leader = None


def on_election_timeout(node: RaftNode, effects: Effects) -> None:
    """The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper,
    section 5.2)
    """
    node.state = "candidate"
    node.leader = None
    node.current_term += 1
    node.voted_for = node.id
    node.votes = {node.id}
    effects.persist = True
    effects.reset_election_timer = True
    data = RequestVote(last_index(node.log), last_term(node.log))
    for to in node.peers:
        effects.send.append(Message(node.current_term, node.id, to, data))


def on_request_vote(node: RaftNode, message: Message[RequestVote], effects: Effects) -> RequestVoteResponse:
    """A candidate asks for this node's vote. The node votes only once per term, and only for a candidate
    whose log is at least as up to date as its own. The log whose last entry has the later term is more up to
    date. If the terms are equal, the longer log is. (Raft paper, sections 5.2 and 5.4.1)

    Args:
        message: Its term is never later than the node's own.
    """
    data = message.data
    own_term, own_index = last_term(node.log), last_index(node.log)
    is_up_to_date = (data.last_log_term, data.last_log_index) >= (own_term, own_index)
    is_free = node.voted_for is None or node.voted_for == message.from_
    vote_granted = message.term == node.current_term and is_free and is_up_to_date
    if vote_granted:
        node.voted_for = message.from_
        effects.persist = True
        effects.reset_election_timer = True
    return RequestVoteResponse(vote_granted)


def on_request_vote_response(node: RaftNode, message: Message[RequestVoteResponse], effects: Effects) -> None:
    """A response to a RequestVote. With votes from a majority of all nodes, the candidate leads."""
    if node.state != "candidate" or message.term != node.current_term:
        return
    if not message.data.vote_granted:
        return
    node.votes.add(message.from_)
    if has_majority(len(node.votes), node.cluster_size):
        become_leader(node, effects)
