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


NOTHING = Held(value=None, exists=False, version=0)


class StateMachine:
    """The keys and values that result from applying the whole log. Every node applies the same entries in the
    same order, so nothing here may depend on anything else: no clock, no randomness, no node id. None of this
    is on disk, so the log is applied again after a restart.
    """

    def __init__(self) -> None:
        self._held: dict[str, Held] = {}
        # ANCHOR: raft-client-sessions
        # For each client, its last request and the outcome. This is replicated like everything else here, so
        # a new leader has it, too.
        self._sessions: dict[str, tuple[int, Outcome]] = {}
        # ANCHOR_END: raft-client-sessions

    def get(self, key: str) -> Held:
        return self._held.get(key, NOTHING)

    # ANCHOR: raft-apply
    def apply(self, entry: LogEntry) -> Outcome | None:
        """Applies a committed entry. A repeated request takes effect only once, and gets the same response
        again. (Raft paper, section 8; Ongaro's thesis, section 6.3)

        Returns:
            None for an entry that changes nothing.
        """
        command = entry.command
        if command is None:
            return None
        # @exercise 10 apply-once
        client_id, request_id = command.get("clientId"), command.get("requestId")
        if client_id is None or request_id is None:
            return self.execute(command, entry.index)
        last_id, last_outcome = self._sessions.get(client_id, (-1, None))
        if request_id == last_id:
            return last_outcome
        if request_id < last_id:
            return Outcome("stale_request", self.get(command["key"]))
        outcome = self.execute(command, entry.index)
        self._sessions[client_id] = (request_id, outcome)
        return outcome

    # ANCHOR_END: raft-apply

    # ANCHOR: raft-execute
    def execute(self, command: Command, version: int) -> Outcome:
        """Carries out a command, which is a put if it has no "op". `same_json` decides whether two values are equal,
        and only a string can be appended to. `version` is the index of its log entry.
        """
        # @exercise 10 execute
        key, value, expected = command["key"], command.get("value"), command.get("expected")
        held = self.get(key)
        match command.get("op", "put"):
            case "put":
                return self._write(key, Held(value, True, version))
            case "delete":
                return self._write(key, Held(None, False, version))
            case "cas":
                fits = (
                    not held.exists if expected is None else held.exists and same_json(held.value, expected)
                )
                return self._write(key, Held(value, True, version)) if fits else Outcome("mismatch", held)
            case "append":
                text = held.value if held.exists else ""
                if not isinstance(text, str):
                    return Outcome("mismatch", held)
                return self._write(key, Held(text + str(value), True, version))
            case op:
                raise ValueError(f"there is no {op}")

    # ANCHOR_END: raft-execute

    def _write(self, key: str, held: Held) -> Outcome:
        if held.exists:
            self._held[key] = held
        else:
            self._held.pop(key, None)
        return Outcome("done", held)
