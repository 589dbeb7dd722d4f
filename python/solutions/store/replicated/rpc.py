from collections.abc import Awaitable, Callable, Sequence
from dataclasses import asdict, dataclass
from typing import Any, Literal, overload

from shared.config import Config
from shared.http_error import HttpError
from shared.json_body import any_field, object_body, string_field
from shared.rpc_client import NoAnswer, PeerAnswer
from store.replicated.entry import whole_number
from store.replicated.messages import (
    Fields,
    FollowerResponse,
    Heartbeat,
    LastLogIndexResponse,
    Replicate,
    RequestVote,
    RequestVoteResponse,
    Sync,
    SyncResponse,
    parse_data,
)


# ANCHOR: rpc-message
@dataclass(slots=True)
class RpcMessage:
    """What one node sends to another: `POST /_rpc`. The response has the same format, and its type ends in
    `Response`.
    """

    type: str
    term: int
    """The sender's term."""
    from_: str
    to: str
    data: Fields


# ANCHOR_END: rpc-message

# Sends a message once. Raises NoAnswer if there's no response in time.
Send = Callable[[RpcMessage], Awaitable[PeerAnswer]]


class Peers:
    """The other nodes."""

    def __init__(self, config: Config, send: Send, see_term: Callable[[int], None]) -> None:
        """
        Args:
            see_term: Called with the term in every response.
        """
        self.names = list(config.peers)
        # How many nodes make up a majority: 2 out of 3, for example.
        self.majority = (len(self.names) + 1) // 2 + 1
        self._node_id = config.node_id
        self._send = send
        self._see_term = see_term

    @overload
    async def call(
        self, to: str, type: Literal["RequestVote"], term: int, data: RequestVote
    ) -> RequestVoteResponse: ...

    @overload
    async def call(
        self, to: str, type: Literal["Heartbeat"], term: int, data: Heartbeat
    ) -> FollowerResponse: ...

    @overload
    async def call(
        self, to: str, type: Literal["Replicate"], term: int, data: Replicate
    ) -> FollowerResponse: ...

    @overload
    async def call(self, to: str, type: Literal["Sync"], term: int, data: Sync) -> SyncResponse: ...

    # @since 5
    @overload
    async def call(
        self, to: str, type: Literal["LastLogIndex"], term: int, data: Fields
    ) -> LastLogIndexResponse: ...

    # @end
    async def call(self, to: str, type: str, term: int, data: Any) -> Any:
        """Asks another node and waits for its response.

        Args:
            term: This node's term when it decided to ask.

        Raises:
            NoAnswer: There was no response in time, or the other node couldn't read the message.
        """
        message = RpcMessage(type, term, self._node_id, to, data)
        answer = await self._send(message)
        if answer.status != 200:
            raise NoAnswer(f"{to} responded with {answer.status}")
        try:
            reply = parse_rpc(answer.body, [to], self._node_id)
        except HttpError as error:
            raise NoAnswer(f"{to} sent a malformed response: {error.message}") from None
        self._see_term(reply.term)
        return reply.data


def parse_rpc(body: Any, from_: Sequence[str], to: str) -> RpcMessage:
    """Reads a message, which must be from one of these nodes and for `to`. Raises HttpError 400."""
    fields = object_body(body)
    message = RpcMessage(
        type=string_field(fields, "type"),
        term=whole_number(fields, "term"),
        from_=string_field(fields, "from"),
        to=string_field(fields, "to"),
        data=object_body(any_field(fields, "data")),
    )
    if message.to != to:
        raise HttpError(400, "wrong_node", f'This message is for "{message.to}", but this is {to}.')
    if message.from_ not in from_:
        raise HttpError(400, "bad_request", f'"from" is "{message.from_}", which isn\'t in PEERS.')
    message.data = parse_data(message.type, message.data)
    return message


def rpc_to_wire(message: RpcMessage) -> Fields:
    """The message as JSON, where the sender is called `from`, a reserved word in Python."""
    data = dict(message.data)
    if "entries" in data:
        data["entries"] = [asdict(entry) for entry in data["entries"]]
    return {
        "type": message.type,
        "term": message.term,
        "from": message.from_,
        "to": message.to,
        "data": data,
    }
