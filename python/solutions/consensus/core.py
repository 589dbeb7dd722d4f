# @since 9
# ~ from consensus.heartbeat import on_append_entries
# @end
from consensus.effects import Effects
from consensus.election import (
    become_follower,
    on_election_timeout,
    on_request_vote,
    on_request_vote_response,
)
from consensus.follower import check_quorum
from consensus.inputs import ElectionTimeout, HeartbeatTimeout, Input, Propose, Read, Request, Response
from consensus.leader import note_response, propose, send_to_all
from consensus.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Message,
    RaftMessage,
    RequestVote,
    RequestVoteResponse,
)
from consensus.reads import confirm_reads, linearizable_read
from consensus.replication import on_append_entries, on_append_entries_response  # @since 9
from consensus.state import RaftNode, create_state

# The shell needs only these.
__all__ = ["RaftNode", "create_state", "step"]


# ANCHOR: raft-step
def step(node: RaftNode, input: Input) -> Effects:
    """All of Raft: something happens, the state changes, and the effects say what to do next. The same state
    and input always give the same result, because there's no clock, network, disk, or randomness in here.
    (Raft paper, figure 2)
    """
    effects = Effects()
    match input:
        case ElectionTimeout():
            if node.state == "leader":
                check_quorum(node, effects)
            else:
                on_election_timeout(node, effects)
        case HeartbeatTimeout():
            if node.state == "leader":
                send_to_all(node, effects)
        case Request(message):
            _observe_term(node, message, effects)
            effects.reply = _respond(node, message, effects)
        case Response(sent, message):
            _observe_term(node, message, effects)
            _on_response(node, sent, message, effects)
        case Propose(command):
            propose(node, command, effects)
        # @since 10
        case Read(id):
            linearizable_read(node, id, effects)
        # @end
    _apply_committed(node, effects)
    # @since 10
    confirm_reads(node, effects)
    # @end
    return effects


# ANCHOR_END: raft-step


# ANCHOR: raft-observe-term
def _observe_term(node: RaftNode, message: RaftMessage, effects: Effects) -> None:
    """Every request and response carries its sender's term. A later one means that this node's term is over."""
    if message.term > node.current_term:
        become_follower(node, message.term, effects)


# ANCHOR_END: raft-observe-term


# ANCHOR: raft-apply-committed
def _apply_committed(node: RaftNode, effects: Effects) -> None:
    """Adds all newly committed entries to the effects, in order, and each only once."""
    while node.last_applied < node.commit_index:
        node.last_applied += 1
        effects.apply.append(node.log[node.last_applied - 1])


# ANCHOR_END: raft-apply-committed


def _respond(node: RaftNode, request: RaftMessage, effects: Effects) -> RaftMessage | None:
    """Handles a request from another node, and returns the response."""
    data: RequestVoteResponse | AppendEntriesResponse
    match request.data:
        case RequestVote():
            data = on_request_vote(node, request, effects)
        case AppendEntries():
            data = on_append_entries(node, request, effects)
        case _:
            return None
    return Message(node.current_term, node.id, request.from_, data)


def _on_response(node: RaftNode, sent: RaftMessage, message: RaftMessage, effects: Effects) -> None:
    match sent.data, message.data:
        case RequestVote(), RequestVoteResponse():
            on_request_vote_response(node, message, effects)
        case AppendEntries(), AppendEntriesResponse():
            note_response(node, sent)
            # @since 9
            on_append_entries_response(node, sent, message, effects)
            # @end
