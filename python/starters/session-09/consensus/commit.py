from consensus.log import last_index, term_at
from consensus.quorum import has_majority
from consensus.state import RaftState


def advance_commit_index(node: RaftState) -> None:
    """Raises `commit_index` to the last committed entry, and never lowers it.

    An entry is committed if a majority has it on disk and it's from the leader's own term. All
    entries before it are committed with it. An entry from an earlier term isn't safe just because a
    majority has it: a later leader might still replace it. (Raft paper, section 5.4.2 and figure 8)
    """
    # TODO(session 9): Find the last entry that a majority has. match_index tells you about each peer, and the
    # leader itself has all entries. Only an entry from the leader's own term counts.
    raise NotImplementedError("not implemented: advance-commit-index")
