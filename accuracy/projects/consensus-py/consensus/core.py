"""Raft's rules: elections, log replication, and reads. The shell owns the clock, network, and disk."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field

from consensus.basic_state import PersistentState, VolatileState
from consensus.effects import Effects, ReadAnswer
from consensus.inputs import ElectionTimeout, HeartbeatTimeout, Input, Propose, Read, Request, Response
from consensus.log import conflict_index, cut_from, entries_from, last_index, last_term, term_at
from consensus.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Command,
    LogEntry,
    Message,
    RaftMessage,
    RequestVote,
    RequestVoteResponse,
)


@dataclass
class Progress:
    """What a leader knows about one follower."""

    next_index: int
    match_index: int = 0
    round: int = 0
    """The latest round that it has responded to."""


@dataclass
class PendingRead:
    """A read that waits for a majority to respond to its round."""

    id: int
    round: int


@dataclass
class RaftNode(PersistentState, VolatileState):
    """A node's state."""

    id: str
    leader: str | None
    """The leader of this term, as far as this node knows. A leader names itself."""
    peers: Sequence[str]
    max_entries_per_append: int
    votes: set[str] = field(default_factory=set)
    """A candidate's votes, including its own."""
    heard_from: set[str] = field(default_factory=set)
    """The peers that have responded to a leader since its last election timeout."""
    progress: dict[str, Progress] = field(default_factory=dict)
    """A leader's followers, by id."""
    round: int = 0
    """The number of a leader's latest check that it still leads."""
    pending_reads: deque[PendingRead] = field(default_factory=deque)

    @property
    def majority(self) -> int:
        return (len(self.peers) + 1) // 2 + 1


def create_state(
    id: str, peers: Sequence[str], saved: PersistentState, max_entries_per_append: int
) -> RaftNode:
    """The state of a node when it starts.

    Args:
        peers: The ids of the other nodes.
        saved: What's on its disk.
        max_entries_per_append: The most entries to put into one request.
    """
    return RaftNode(
        id=id,
        state="follower",
        leader=None,
        current_term=saved.current_term,
        voted_for=saved.voted_for,
        log=saved.log,
        commit_index=0,
        last_applied=0,
        peers=peers,
        max_entries_per_append=max_entries_per_append,
    )


def step(node: RaftNode, input: Input) -> Effects:
    """Handles one input: changes the node, and returns what the shell has to do."""
    effects = Effects()
    match input:
        case ElectionTimeout():
            _on_election_timeout(node, effects)
        case HeartbeatTimeout():
            _broadcast(node, effects)
        case Request(message):
            _on_request(node, message, effects)
        case Response(sent, message):
            _on_response(node, sent, message, effects)
        case Propose(command):
            if node.state == "leader":
                effects.proposed = _replicate(node, command, effects)
        case Read(id):
            _on_read(node, id, effects)
    effects.apply = node.log[node.last_applied : node.commit_index]
    node.last_applied = node.commit_index
    _answer_reads(node, effects)
    return effects


def _on_request(node: RaftNode, message: RaftMessage, effects: Effects) -> None:
    _observe_term(node, message.term, effects)
    response: RequestVoteResponse | AppendEntriesResponse
    match message.data:
        case RequestVote():
            response = _on_request_vote(node, message, effects)
        case AppendEntries():
            response = _on_append_entries(node, message, effects)
        case _:
            return
    effects.reply = Message(node.current_term, node.id, message.from_, response)


def _on_response(node: RaftNode, sent: RaftMessage, message: RaftMessage, effects: Effects) -> None:
    _observe_term(node, message.term, effects)
    if sent.term != node.current_term:
        return
    match message.data:
        case RequestVoteResponse(vote_granted=True) if node.state == "candidate":
            _count_vote(node, message.from_, effects)
        case AppendEntriesResponse() if node.state == "leader":
            _on_append_response(node, sent.data, message, effects)


# Elections


def _observe_term(node: RaftNode, term: int, effects: Effects) -> None:
    if term > node.current_term:
        node.current_term = term
        node.voted_for = None
        effects.persist = True
        _become_follower(node, leader=None)


def _become_follower(node: RaftNode, leader: str | None) -> None:
    node.state = "follower"
    node.leader = leader


def _on_election_timeout(node: RaftNode, effects: Effects) -> None:
    effects.reset_election_timer = True
    if node.state != "leader":
        _start_election(node, effects)
    elif len(node.heard_from) + 1 >= node.majority:
        node.heard_from.clear()
    else:
        _become_follower(node, leader=None)


def _start_election(node: RaftNode, effects: Effects) -> None:
    node.state = "candidate"
    node.leader = None
    node.current_term += 1
    node.voted_for = node.id
    node.votes.clear()
    effects.persist = True
    request = RequestVote(last_index(node.log), last_term(node.log))
    effects.send.extend(Message(node.current_term, node.id, peer, request) for peer in node.peers)
    _count_vote(node, node.id, effects)


def _on_request_vote(node: RaftNode, message: Message[RequestVote], effects: Effects) -> RequestVoteResponse:
    request = message.data
    granted = (
        message.term == node.current_term
        and node.voted_for in (None, message.from_)
        and (request.last_log_term, request.last_log_index) >= (last_term(node.log), last_index(node.log))
    )
    if granted:
        node.voted_for = message.from_
        effects.persist = True
        effects.reset_election_timer = True
    return RequestVoteResponse(granted)


def _count_vote(node: RaftNode, voter: str, effects: Effects) -> None:
    node.votes.add(voter)
    if len(node.votes) >= node.majority:
        _become_leader(node, effects)


def _become_leader(node: RaftNode, effects: Effects) -> None:
    node.state = "leader"
    node.leader = node.id
    node.heard_from.clear()
    node.progress = {peer: Progress(next_index=last_index(node.log) + 1) for peer in node.peers}
    effects.reset_election_timer = True
    # Entries from earlier terms can only be committed along with one from this term.
    _replicate(node, None, effects)


# Log replication


def _replicate(node: RaftNode, command: Command | None, effects: Effects) -> LogEntry:
    """Adds an entry to the leader's log. A follower that's behind gets it after its next response."""
    entry = LogEntry(last_index(node.log) + 1, node.current_term, command)
    node.log.append(entry)
    effects.persist = True
    for peer, progress in node.progress.items():
        if progress.next_index == entry.index:
            _send_entries(node, peer, effects)
    _advance_commit_index(node)
    return entry


def _broadcast(node: RaftNode, effects: Effects) -> None:
    for peer in node.peers:
        _send_entries(node, peer, effects)


def _send_entries(node: RaftNode, peer: str, effects: Effects) -> None:
    next_index = node.progress[peer].next_index
    prev_log_term = term_at(node.log, next_index - 1)
    assert prev_log_term is not None
    request = AppendEntries(
        prev_log_index=next_index - 1,
        prev_log_term=prev_log_term,
        entries=entries_from(node.log, next_index, node.max_entries_per_append),
        leader_commit=node.commit_index,
        round=node.round,
    )
    effects.send.append(Message(node.current_term, node.id, peer, request))


def _on_append_response(
    node: RaftNode, sent: AppendEntries, message: Message[AppendEntriesResponse], effects: Effects
) -> None:
    peer, response = message.from_, message.data
    node.heard_from.add(peer)
    progress = node.progress[peer]
    progress.round = max(progress.round, sent.round)
    old_next_index = progress.next_index
    if response.success:
        progress.match_index = max(progress.match_index, sent.prev_log_index + len(sent.entries))
        progress.next_index = max(progress.next_index, progress.match_index + 1)
        _advance_commit_index(node)
    elif sent.prev_log_index == progress.next_index - 1:
        retry_at = min(response.conflict_index or sent.prev_log_index, sent.prev_log_index)
        progress.next_index = max(progress.match_index + 1, retry_at)
    if progress.next_index != old_next_index and progress.next_index <= last_index(node.log):
        _send_entries(node, peer, effects)


def _advance_commit_index(node: RaftNode) -> None:
    matches = [last_index(node.log), *(progress.match_index for progress in node.progress.values())]
    index = sorted(matches, reverse=True)[node.majority - 1]
    if index > node.commit_index and term_at(node.log, index) == node.current_term:
        node.commit_index = index


def _on_append_entries(
    node: RaftNode, message: Message[AppendEntries], effects: Effects
) -> AppendEntriesResponse:
    if message.term < node.current_term:
        return AppendEntriesResponse(success=False, match_index=0)
    _become_follower(node, leader=message.from_)
    effects.reset_election_timer = True

    request = message.data
    if term_at(node.log, request.prev_log_index) != request.prev_log_term:
        retry_at = conflict_index(node.log, request.prev_log_index)
        return AppendEntriesResponse(success=False, match_index=0, conflict_index=retry_at)
    for entry in request.entries:
        if term_at(node.log, entry.index) != entry.term:
            cut_from(node.log, entry.index)
            node.log.append(entry)
            effects.persist = True
    match_index = request.prev_log_index + len(request.entries)
    node.commit_index = max(node.commit_index, min(request.leader_commit, match_index))
    return AppendEntriesResponse(success=True, match_index=match_index)


# Reads


def _on_read(node: RaftNode, id: int, effects: Effects) -> None:
    if node.state != "leader":
        effects.reads.append(ReadAnswer(id, confirmed=False))
        return
    node.round += 1
    node.pending_reads.append(PendingRead(id, node.round))
    _broadcast(node, effects)


def _answer_reads(node: RaftNode, effects: Effects) -> None:
    if node.state != "leader":
        effects.reads.extend(ReadAnswer(read.id, confirmed=False) for read in node.pending_reads)
        node.pending_reads.clear()
        return
    # Until it has committed an entry of its own, a leader doesn't know how much is committed.
    if term_at(node.log, node.commit_index) != node.current_term:
        return
    rounds = [node.round, *(progress.round for progress in node.progress.values())]
    confirmed_round = sorted(rounds, reverse=True)[node.majority - 1]
    while node.pending_reads and node.pending_reads[0].round <= confirmed_round:
        effects.reads.append(ReadAnswer(node.pending_reads.popleft().id, confirmed=True))
