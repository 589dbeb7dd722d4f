from consensus.effects import Effects, ReadAnswer
from consensus.leader import send_to_all
from consensus.quorum import has_majority
from consensus.state import PendingRead, RaftNode


def linearizable_read(node: RaftNode, id: int, effects: Effects) -> None:
    """A client wants to read, and must not get anything older than a write that was already
    acknowledged. For that, the leader must know two things: how far to apply the log, and that no
    other node has been elected in the meantime. (Ongaro's thesis, section 6.4: ReadIndex)
    """
    # TODO(session 10): A node that doesn't lead refuses the read, in effects.reads. On a leader:
    # - The read waits in node.reads, until confirm_reads confirms it.
    # - Its read_index covers everything that's committed.
    # - A new leader's commit_index can be behind, but all that earlier leaders committed comes before
    #   node.first_index_of_term.
    # - Its round is a new one, so that responses to earlier requests can't confirm it.
    # - Every peer gets a request in that round.
    # Helpers: send_to_all(node, effects) sends every peer a request that belongs to node.round. A PendingRead
    # has the fields id, read_index, and round, and a ReadAnswer has id and confirmed.
    raise NotImplementedError("not implemented: linearizable-read")


def confirm_reads(node: RaftNode, effects: Effects) -> None:
    """Serves the reads that are now certain to be up to date. Called after every step. A read that's confirmed or
    refused moves from `node.reads` to `effects.reads`, which may already have others.
    """
    # TODO(session 10): If this node no longer leads, every waiting read is refused. Otherwise, a read waits
    # until both of these are true, and then it's confirmed:
    # - A majority of all nodes have followed this leader since the read arrived.
    # - The state machine has applied everything that the read must see. node.last_applied says how far it
    #   is.
    # Helpers: has_majority(<count>, node.cluster_size). node.answered_round has each peer's latest round.
    # effects.reads takes a ReadAnswer, with the fields id and confirmed.
    if node.reads:
        raise NotImplementedError("not implemented: confirm-reads")
