from consensus.log import last_index, term_at
from consensus.quorum import has_majority
from consensus.state import RaftNode


def advance_commit_index(node: RaftNode) -> None:
    """Raises `commit_index` to the last committed entry, and never lowers it.

    An entry is committed if a majority has it on disk and it's from the leader's own term. All
    entries before it are committed with it. An entry from an earlier term isn't safe just because a
    majority has it: a later leader might still replace it. (Raft paper, section 5.4.2 and figure 8)
    """
    # TODO(session 9): Afterward, commit_index is as high as Raft's commit rule allows.
    # - node.match_index says how much of the log each peer has.
    # - The leader counts, too, and it has the whole log.
    # Helpers: last_index(node.log), term_at(node.log, <index>), and has_majority(<count>, node.cluster_size).
    raise NotImplementedError("not implemented: advance-commit-index")
