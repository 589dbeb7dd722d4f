# @dsc-stand-in: This is our code for session 9. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-9

from consensus.commit import advance_commit_index
from consensus.effects import Effects
from consensus.follower import follow_leader
from consensus.leader import send_append_entries
from consensus.log import conflict_index, cut_from, last_index, term_at
from consensus.messages import AppendEntries, AppendEntriesResponse, Message
from consensus.state import RaftNode


def on_append_entries(
    node: RaftNode, message: Message[AppendEntries], effects: Effects
) -> AppendEntriesResponse:
    """The leader sends entries, or none as a heartbeat. The node accepts them if its log matches the leader's up to
    `prev_log_index`. (Raft paper, figure 2 and section 5.3)

    Args:
        message: Its term is never later than the node's own.

    Returns:
        After a success, `match_index` says how far the two logs match. After a refusal, it's 0.
    """
    data = message.data
    if message.term < node.current_term:
        return AppendEntriesResponse(False, 0)
    follow_leader(node, message.from_, effects)
    if term_at(node.log, data.prev_log_index) != data.prev_log_term:
        return AppendEntriesResponse(False, 0, conflict_index(node.log, data.prev_log_index))
    for entry in data.entries:
        if term_at(node.log, entry.index) == entry.term:
            continue
        cut_from(node.log, entry.index)
        node.log.append(entry)
        effects.persist = True
    match_index = data.prev_log_index + len(data.entries)
    node.commit_index = max(node.commit_index, min(data.leader_commit, match_index))
    return AppendEntriesResponse(True, match_index)


def on_append_entries_response(
    node: RaftNode,
    sent: Message[AppendEntries],
    message: Message[AppendEntriesResponse],
    effects: Effects,
) -> None:
    """A peer has responded. Either its log now matches this one up to the last entry that was sent, or the leader has
    to try again with earlier entries.

    Args:
        sent: The request that the peer has responded to; this log may have grown since then.
    """
    if node.state != "leader" or sent.term != node.current_term:
        return
    peer, data = message.from_, message.data
    known = node.match_index[peer]
    if data.success:
        match_index = max(known, sent.data.prev_log_index + len(sent.data.entries))
        node.match_index[peer] = match_index
        node.next_index[peer] = match_index + 1
        advance_commit_index(node)
        # An earlier response has confirmed as much, and triggered the next request. Another would be a duplicate.
        if match_index == known:
            return
    else:
        hint = sent.data.prev_log_index if data.conflict_index is None else data.conflict_index
        earlier = min(sent.data.prev_log_index, hint)
        next_index = max(known + 1, earlier)
        # Unless the leader goes back, it would only repeat a request, and be refused again.
        if next_index >= node.next_index[peer]:
            return
        node.next_index[peer] = next_index
    if node.next_index[peer] <= last_index(node.log):
        send_append_entries(node, peer, effects)
