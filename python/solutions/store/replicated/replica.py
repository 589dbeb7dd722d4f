from store.replicated.journal import Journal, Remembered
from store.replicated.key_values import KeyValues
from store.replicated.node_state import NodeState
from store.replicated.replication_log import ReplicationLog


class Replica:
    """A node's copy of the data: its term and vote, its log, and its keys and values. They share one journal."""

    def __init__(self, node_id: str, journal: Journal, remembered: Remembered) -> None:
        """`remembered` is the state from the journal."""
        self.state = NodeState(node_id, journal, remembered)
        self.log = ReplicationLog(journal, remembered.entries)
        self.key_values = KeyValues(self.log, journal)
        self.key_values.commit(min(remembered.commit_index, self.log.last_index))
