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
    # TODO(session 9):
    # - A leader from an earlier term is refused, and nothing changes.
    # - The node follows any other sender, even if it refuses the entries.
    # - The entries fit if both logs agree on the entry right before them.
    # - If they don't fit, the log and commit_index stay as they are, and the refusal says where to try
    #   next.
    # If they fit:
    # - The log has all of them, even after a crash.
    # - The log loses entries only from the first conflict on (cut_from), because the message might be an
    #   old one.
    # - The response's match_index is where the message ends, even if this log is longer.
    # - commit_index catches up with leader_commit, but only as far as that match_index.
    # - commit_index never goes down.
    # Helpers: follow_leader(node, message.from_, effects), term_at(node.log, <index>), cut_from(node.log,
    # <index>), and conflict_index(node.log, message.data.prev_log_index). If you set the flag
    # effects.persist, the log is saved before the response leaves. Return an AppendEntriesResponse, with the
    # fields success, match_index, and perhaps conflict_index.
    raise NotImplementedError("not implemented: append-entries")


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
    # TODO(session 9): Responses can arrive late, twice, or out of order. Ignore a response unless this node
    # still leads in the request's term.
    # After a success:
    # - The peer's match_index is the highest index that it has confirmed in this term.
    # - Its next_index is the index right after that.
    # - The leader commits any entries that it now can.
    # After a refusal:
    # - The refusal is ignored if next_index has already gone back since that request was sent.
    # - Otherwise, next_index goes back by at least one. If the peer names a conflict_index, going straight
    #   there saves round trips.
    # - Even then, next_index stays above match_index.
    # If the response tells the leader something new, a peer that's still missing entries gets them at once.
    # If a heartbeat's response brings no news, the leader doesn't send that peer another one.
    # Helpers: advance_commit_index(node), send_append_entries(node, message.from_, effects), and
    # last_index(node.log).
    raise NotImplementedError("not implemented: append-entries-response")
