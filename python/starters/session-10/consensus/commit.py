# @dsc-stand-in: This is our code for session 9. It doesn't count as yours, even if you edit it.
# To write or finish your own: npx dsc start session-9

from consensus.log import last_index, term_at
from consensus.quorum import has_majority
from consensus.state import RaftNode


def advance_commit_index(node: RaftNode) -> None:
    """Raises `commit_index` to the last committed entry, and never lowers it.

    An entry is committed if a majority has it on disk and it's from the leader's own term. All
    entries before it are committed with it. An entry from an earlier term isn't safe just because a
    majority has it: a later leader might still replace it. (Raft paper, section 5.4.2 and figure 8)
    """
    for index in range(last_index(node.log), node.commit_index, -1):
        if term_at(node.log, index) != node.current_term:
            return
        stored = sum(node.match_index[peer] >= index for peer in node.peers) + 1
        if not has_majority(stored, node.cluster_size):
            continue
        node.commit_index = index
        return
