from consensus.commit import advance_commit_index
from consensus.effects import Effects
from consensus.follower import follow_leader
from consensus.leader import send_append_entries
from consensus.log import conflict_index, cut_from, last_index, term_at
from consensus.messages import AppendEntries, AppendEntriesResponse, Message
from consensus.state import RaftState


def on_append_entries(
    node: RaftState, message: Message[AppendEntries], effects: Effects
) -> AppendEntriesResponse:
    """The leader sends entries, or none as a heartbeat. The node accepts them if its log matches the leader's up to
    `prev_log_index`. (Raft paper, figure 2 and section 5.3)

    Args:
        message: Its term is never later than the node's own.

    Returns:
        After a success, `match_index` says how far the two logs match. After a refusal, it's 0.
    """
    # TODO(session 9):
    # 1. Refuse a leader from an earlier term.
    # 2. Call follow_leader, because the sender leads this term.
    # 3. Refuse if this log has no entry at prev_log_index from the term prev_log_term, and say where the
    #    leader can try next.
    # 4. Go through the entries one by one, and keep those that this log already has. At the first one that
    #    differs, remove everything from there on, but never earlier, and append the rest. A change to the log
    #    must be on disk before the response leaves.
    # 5. The log now matches the leader's up to the last entry of this message. Up to there, everything
    #    that leader_commit covers is committed. commit_index never goes down.
    raise NotImplementedError("not implemented: append-entries")


def on_append_entries_response(
    node: RaftState,
    sent: Message[AppendEntries],
    message: Message[AppendEntriesResponse],
    effects: Effects,
) -> None:
    """A peer has responded. Either its log now matches this one up to the last entry that was sent, or the leader has
    to try again with earlier entries.

    Args:
        sent: The request that the peer has responded to; this log may have grown since then.
    """
    # TODO(session 9):
    # 1. Drop the response if the node no longer leads, or if the response is from another term.
    # 2. After a success, match_index is the last entry that was sent, but it never goes down, and
    #    next_index comes right after it. A majority may now have a new entry, so call advance_commit_index.
    # 3. After a refusal, lower next_index by at least one, or to conflict_index if the peer names one, but
    #    never into the part that's known to match. A refusal is old if next_index has already gone back since
    #    its request, and then it changes nothing.
    # 4. Call send_append_entries, but only if the peer is still missing entries.
    raise NotImplementedError("not implemented: append-entries-response")
