from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import Any

from shared.http_error import HttpError
from shared.json_body import MAX_INTEGER, any_field, object_body, string_field

_Fields = dict[str, Any]

OPERATIONS = ["put", "delete", "cas", "append"]

# ANCHOR: raft-log-entry
# What a client wants done. It has "op" ("put", "delete", "cas", or "append"; without it, it's a put), "key",
# and "value". A compare-and-set also has "expected": what the key must hold; None if it must not exist.
# "clientId" and "requestId" are the client and the number of its request, so that a repeated request takes
# effect only once.
Command = dict[str, Any]


@dataclass(slots=True)
class LogEntry:
    """An entry in the log. Its index and term identify it: no other entry in the cluster has both."""

    index: int
    """Starts at 1, without gaps; 0 is "before the log"."""
    term: int
    """The term of the leader that wrote it."""
    command: Command | None
    """None if it changes nothing, like the first entry of each leader."""


# ANCHOR_END: raft-log-entry


# ANCHOR: raft-message
@dataclass(slots=True)
class RequestVote:
    """A candidate asks for a vote, and says how far its log goes."""

    last_log_index: int
    last_log_term: int


@dataclass(slots=True)
class RequestVoteResponse:
    vote_granted: bool


@dataclass(slots=True)
class AppendEntries:
    """A leader says that these entries follow the one at `prev_log_index`, which is from term
    `prev_log_term`.
    """

    prev_log_index: int
    prev_log_term: int
    entries: list[LogEntry]
    """Empty if the message is only a heartbeat."""
    leader_commit: int
    """The index of the last entry that the leader knows is committed."""
    round: int
    """The number of the leader's latest check that it still leads. A response confirms that check and all
    earlier ones.
    """


@dataclass(slots=True)
class AppendEntriesResponse:
    success: bool
    match_index: int
    """The last index where the follower's log is now known to match the leader's; 0 if it refuses."""
    conflict_index: int | None = None
    """Where the leader can try next if the follower refuses."""


@dataclass(slots=True)
class Message[Data]:
    term: int
    """The sender's term."""
    from_: str
    to: str
    data: Data


# What one node sends to another: `POST /raft`. The response has the same format. A message's type follows
# from the type of its data.
RaftMessage = Message[Any]


# ANCHOR_END: raft-message


def parse_message(body: Any, from_: Sequence[str], to: str) -> RaftMessage:
    """Reads a message, which must be from one of these nodes and for `to`. Raises HttpError 400."""
    fields = object_body(body)
    type_ = string_field(fields, "type")
    data = object_body(any_field(fields, "data"))
    term = _whole_number(fields, "term")
    sender = string_field(fields, "from")
    receiver = string_field(fields, "to")
    if receiver != to:
        raise HttpError(400, "wrong_node", f'This message is for "{receiver}", but this is {to}.')
    if sender not in from_:
        raise HttpError(400, "bad_request", f'"from" is "{sender}", which isn\'t in PEERS.')
    match type_:
        case "RequestVote":
            return Message(term, sender, to, _parse_request_vote(data))
        case "RequestVoteResponse":
            return Message(term, sender, to, RequestVoteResponse(_truth(data, "voteGranted")))
        case "AppendEntries":
            return Message(term, sender, to, _parse_append_entries(data))
        case "AppendEntriesResponse":
            return Message(term, sender, to, _parse_append_entries_response(data))
        case _:
            raise HttpError(400, "bad_request", f'There\'s no message type "{type_}".')


def message_to_wire(message: RaftMessage) -> _Fields:
    """The message as JSON, with camelCase names and `from`, which is a reserved word in Python."""
    data = {
        _camel(name): value
        for name, value in asdict(message.data).items()
        if not (name == "conflict_index" and value is None)
    }
    return {
        "type": type(message.data).__name__,
        "term": message.term,
        "from": message.from_,
        "to": message.to,
        "data": data,
    }


def _camel(name: str) -> str:
    first, *others = name.split("_")
    return first + "".join(part.capitalize() for part in others)


def _parse_request_vote(data: _Fields) -> RequestVote:
    return RequestVote(_whole_number(data, "lastLogIndex"), _whole_number(data, "lastLogTerm"))


def _parse_append_entries(data: _Fields) -> AppendEntries:
    prev_log_index = _whole_number(data, "prevLogIndex")
    return AppendEntries(
        prev_log_index=prev_log_index,
        prev_log_term=_whole_number(data, "prevLogTerm"),
        entries=_parse_entries(any_field(data, "entries"), prev_log_index),
        leader_commit=_whole_number(data, "leaderCommit"),
        # This is optional, because followers don't need it.
        round=_whole_number(data, "round") if "round" in data else 0,
    )


def _parse_append_entries_response(data: _Fields) -> AppendEntriesResponse:
    response = AppendEntriesResponse(_truth(data, "success"), _whole_number(data, "matchIndex"))
    if "conflictIndex" in data:
        response.conflict_index = _whole_number(data, "conflictIndex")
    return response


def _parse_entries(body: Any, prev_log_index: int) -> list[LogEntry]:
    """The entries must follow `prev_log_index`, without gaps. Raises HttpError 400."""
    if not isinstance(body, list):
        raise HttpError(400, "bad_request", '"entries" must be a list.')
    entries = [_parse_entry(entry) for entry in body]
    for position, entry in enumerate(entries):
        if entry.index != prev_log_index + 1 + position:
            raise HttpError(400, "bad_request", f'"entries" has index {entry.index} in the wrong place.')
    return entries


def _parse_entry(body: Any) -> LogEntry:
    fields = object_body(body)
    command = any_field(fields, "command")
    if command is not None:
        _check_command(object_body(command))
    return LogEntry(_whole_number(fields, "index"), _whole_number(fields, "term"), command)


def _check_command(command: _Fields) -> None:
    string_field(command, "key")
    op = command.get("op", "put")
    if op not in OPERATIONS:
        raise HttpError(400, "bad_request", f'There\'s no "op" {op}.')


def _whole_number(fields: _Fields, name: str) -> int:
    """A term or an index. Raises HttpError 400."""
    value = any_field(fields, name)
    if isinstance(value, int) and not isinstance(value, bool) and 0 <= value <= MAX_INTEGER:
        return value
    raise HttpError(400, "bad_request", f'"{name}" must be a whole number of at least 0.')


def _truth(fields: _Fields, name: str) -> bool:
    value = any_field(fields, name)
    if isinstance(value, bool):
        return value
    raise HttpError(400, "bad_request", f'"{name}" must be true or false.')
