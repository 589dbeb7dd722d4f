"""The keys and values that result from applying the log."""

from dataclasses import dataclass
from typing import Any, Literal

from consensus.messages import Command, LogEntry
from shared.json_body import same_json


@dataclass(slots=True)
class Held:
    """What a key holds."""

    value: Any
    """None if there is no such key."""
    exists: bool
    version: int
    """Index of the log entry that wrote it or has just deleted it; 0 if there's no such key."""


@dataclass(slots=True)
class Outcome:
    """The outcome of a command: the key afterward, or the value that prevented the change."""

    result: Literal["done", "mismatch", "stale_request"]
    held: Held


@dataclass(slots=True)
class LatestRequest:
    """A client's latest request, kept in case it's repeated."""

    id: int
    outcome: Outcome


class StateMachine:
    def __init__(self) -> None:
        self._data: dict[str, Held] = {}
        self._clients: dict[str, LatestRequest] = {}

    def get(self, key: str) -> Held:
        """What a key holds after the entries so far."""
        return self._data.get(key, Held(None, exists=False, version=0))

    def apply(self, entry: LogEntry) -> Outcome | None:
        """Applies a committed entry. Every node has to get the same result from the same log. A command with a
        `clientId` and a `requestId` takes effect only once. (Raft paper, section 8)

        Returns:
            None if the entry has no command.
        """
        command = entry.command
        if command is None:
            return None
        client_id, request_id = command.get("clientId"), command.get("requestId")
        if client_id is None or request_id is None:
            return self._execute(command, entry.index)

        latest = self._clients.get(client_id)
        if latest is not None:
            if request_id == latest.id:
                return latest.outcome
            if request_id < latest.id:
                return Outcome("stale_request", self.get(command["key"]))
        outcome = self._execute(command, entry.index)
        self._clients[client_id] = LatestRequest(request_id, outcome)
        return outcome

    def _execute(self, command: Command, index: int) -> Outcome:
        key, value = command["key"], command.get("value")
        held = self.get(key)
        match command.get("op", "put"):
            case "delete":
                self._data.pop(key, None)
                return Outcome("done", Held(None, exists=False, version=index))
            case "cas":
                expected = command.get("expected")
                matches = not held.exists if expected is None else same_json(held.value, expected)
                if not matches:
                    return Outcome("mismatch", held)
            case "append":
                text = held.value if held.exists else ""
                if not isinstance(text, str):
                    return Outcome("mismatch", held)
                value = text + command["value"]
        self._data[key] = Held(value, exists=True, version=index)
        return Outcome("done", self._data[key])
