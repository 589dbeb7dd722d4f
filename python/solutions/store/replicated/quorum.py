from store.gather import gather
from store.replicated.messages import LastLogIndexResponse
from store.replicated.node_state import NodeState
from store.replicated.replication_log import ReplicationLog
from store.replicated.rpc import Peers
from store.replicated.unavailable import no_quorum


class Quorum:
    """Asks a majority of the nodes, no matter which one leads."""

    def __init__(self, state: NodeState, log: ReplicationLog, peers: Peers) -> None:
        self._state = state
        self._log = log
        self._peers = peers

    async def last_log_index(self) -> int:
        """The highest index in the logs of a majority. Raises HttpError 503 `no_quorum`."""

        async def ask(peer: str) -> int:
            answer = await self._peers.call(peer, "LastLogIndex", self._state.term, {})
            return answer["lastLogIndex"]

        def enough(answers: int) -> bool:
            return answers + 1 >= self._peers.majority

        answers = await gather(self._peers.names, ask, enough)
        if not enough(len(answers)):
            raise no_quorum("Too few nodes reported how long their logs are.")
        return max(self._log.last_index, *answers.values())

    async def on_last_log_index(self) -> LastLogIndexResponse:
        """Message `LastLogIndex`: how long this node's log is."""
        await self._log.sync()
        return {"lastLogIndex": self._log.last_index}
