from consensus.effects import Effects, ReadAnswer
from consensus.leader import send_to_all
from consensus.quorum import has_majority
from consensus.state import PendingRead, RaftState


def linearizable_read(node: RaftState, id: int, effects: Effects) -> None:
    """A client wants to read, and must not get anything older than a write that was already
    acknowledged. For that, the leader must know two things: how far to apply the log, and that no
    other node has been elected in the meantime. (Ongaro's thesis, section 6.4: ReadIndex)
    """
    # TODO(session 10):
    # 1. A node that doesn't lead can't serve the read: add it to effects.reads as not confirmed.
    # 2. The read must see what's committed now, and everything up to this leader's first entry, because
    #    earlier leaders may have committed it.
    # 3. Start a new round, remember the read with it in node.reads, and ask all peers. A response to a
    #    request from before the read arrived proves nothing.
    raise NotImplementedError("not implemented: linearizable-read")


def confirm_reads(node: RaftState, effects: Effects) -> None:
    """Serves the reads that are now certain to be up to date. Called after every step. A read that's confirmed or
    refused moves from `node.reads` to `effects.reads`, which may already have others.
    """
    # TODO(session 10): For each waiting read, refuse it if this node no longer leads. Confirm it if a
    # majority, including this node, has responded to its round or a later one, and everything up to its
    # read_index has been applied. Otherwise, it keeps waiting.
    if node.reads:
        raise NotImplementedError("not implemented: confirm-reads")
