from consensus.effects import Effects
from consensus.log import entries_from, last_index, term_at
from consensus.messages import AppendEntries, Command, LogEntry, Message
from consensus.state import RaftNode


# ANCHOR: raft-become-leader
def become_leader(node: RaftNode, effects: Effects) -> None:
    """The node has votes from a majority. It now leads in this term, and tells the others at once."""
    node.state = "leader"
    node.leader = node.id
    node.heard_from = set()
    effects.reset_election_timer = True
    node.next_index = {peer: last_index(node.log) + 1 for peer in node.peers}
    node.match_index = {peer: 0 for peer in node.peers}
    node.in_flight = set()
    node.round = 0
    node.answered_round = {peer: 0 for peer in node.peers}
    node.first_index_of_term = last_index(node.log) + 1
    # @since 9
    # Once an entry from this term is committed, so is everything that earlier leaders left behind. (Raft
    # paper, section 8)
    _append(node, None, effects)
    # ~ send_to_all(node, effects)
    # @end


# ANCHOR_END: raft-become-leader


def note_response(node: RaftNode, sent: Message[AppendEntries]) -> None:
    """A peer has responded, so this node can still reach it. Only requests from this term count: a
    response to an earlier one says nothing about this node's leadership.
    """
    if node.state != "leader" or sent.term != node.current_term:
        return
    node.heard_from.add(sent.to)
    node.in_flight.discard(sent.to)
    node.answered_round[sent.to] = max(node.answered_round[sent.to], sent.data.round)


def send_to_all(node: RaftNode, effects: Effects) -> None:
    """Sends every peer a heartbeat, along with the entries it's missing."""
    for peer in node.peers:
        send_append_entries(node, peer, effects)


# ANCHOR: raft-send-append-entries
def send_append_entries(node: RaftNode, to: str, effects: Effects) -> None:
    """Sends a peer the entries it's missing, as far as the leader knows."""
    next_index = node.next_index[to]
    data = AppendEntries(
        prev_log_index=next_index - 1,
        prev_log_term=term_at(node.log, next_index - 1) or 0,
        entries=entries_from(node.log, next_index, node.max_entries_per_append),
        leader_commit=node.commit_index,
        round=node.round,
    )
    if data.entries:
        node.in_flight.add(to)
    effects.send.append(Message(node.current_term, node.id, to, data))


# ANCHOR_END: raft-send-append-entries


# ANCHOR: raft-propose
def propose(node: RaftNode, command: Command, effects: Effects) -> None:
    """Adds a client's command to the end of the log, if this node leads."""
    if node.state == "leader":
        _append(node, command, effects)


def _append(node: RaftNode, command: Command | None, effects: Effects) -> None:
    entry = LogEntry(last_index(node.log) + 1, node.current_term, command)
    node.log.append(entry)
    effects.persist = True
    effects.proposed = entry
    # A peer that hasn't responded to earlier entries yet will get this one after it does.
    for peer in node.peers:
        if peer not in node.in_flight:
            send_append_entries(node, peer, effects)


# ANCHOR_END: raft-propose
