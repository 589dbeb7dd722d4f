"""Your Raft: elections (session 8), log replication (session 9), and reads (session 10).

The plumbing does this for you:
- It serves HTTP, refuses malformed requests, and forwards requests for /kv/ to `node.leader`.
- It runs both timers, and chooses each random election timeout.
- It calls `step` with one input at a time, and carries out the effects that you return.
- It keeps a client waiting until you apply its entry, and gives up if that takes too long or you step down.

It doesn't know any of Raft's rules:
- It never changes your node, compares terms, or counts votes.
- It saves nothing until you set `persist`.
- The election timer starts with the node, and fires once. Only `reset_election_timer` starts it again.
- It sends each request at most once, and doesn't tell you if there's no response.

If entries are large, it may send fewer than you asked for, even none. It may also drop a request
in favor of a newer one of the same type. So when a response arrives, look at `sent`, which is what really left.

Read inputs.py, effects.py, and messages.py first. log.py has a few helpers, and figure 2 of the Raft paper has
most of the rules.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from consensus.basic_state import PersistentState, VolatileState
from consensus.effects import Effects
from consensus.inputs import Input


@dataclass
class RaftNode(PersistentState, VolatileState):
    """A node's state. Keep these fields, because the plumbing reads them, and add your own."""

    id: str
    leader: str | None
    """The leader of this term, as far as this node knows. A leader names itself."""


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
    )


def step(node: RaftNode, input: Input) -> Effects:
    """Handles one input: changes the node, and returns what the shell has to do. It never waits, and uses no clock,
    network, or disk.

    - Session 8: the two timeouts, requests, and responses. Only a leader gets a heartbeat timeout. Every request
      needs a `reply`. A follower already stores the entries that it gets.
    - Session 9: a client's command. A leader returns the new entry in `proposed`. After any input, return newly
      committed entries in `apply`, each only once.
    - Session 10: a client's read. In this step or a later one, return its id in `reads`. If it's confirmed, the
      shell reads the state machine, after applying that step's entries. A node that doesn't lead refuses it.
      Until then, the `round` of an AppendEntries can be 0.

    Add and remove entries only at the end of the log, and never change one.
    """
    raise NotImplementedError("not implemented: step")
