from dataclasses import dataclass

from shared.forwarder import Forwarder
from store.replicated.key_values import KeyValues
from store.replicated.node_state import NodeState
from store.replicated.protocol import ReplicationProtocol


@dataclass(slots=True)
class Store:
    """What the client API needs from its node."""

    state: NodeState
    key_values: KeyValues
    forwarder: Forwarder
    protocol: ReplicationProtocol
