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
        # For each client, its last request and the outcome. This is replicated like everything else here, so
        # a new leader has it, too.
        self._sessions: dict[str, tuple[int, Outcome]] = {}

    def get(self, key: str) -> Held:
        return self._held.get(key, NOTHING)

    def apply(self, entry: LogEntry) -> Outcome | None:
        """Applies a committed entry. A repeated request takes effect only once, and gets the same response
        again. (Raft paper, section 8; Ongaro's thesis, section 6.3)

        Returns:
            None for an entry that changes nothing.
        """
        command = entry.command
        if command is None:
            return None
        # TODO(session 10): A client numbers its requests in increasing order, and each takes effect at most
        # once.
        # - A repeat of the client's latest request gets the original outcome, whatever that was.
        # - An older request gets the result "stale_request", with what the key holds.
        # - A command without "clientId" and "requestId" takes effect every time.
        # Helpers: self.execute(command, entry.index) and self.get(command["key"]). self._sessions is where
        # you remember each client's latest request. Return an Outcome, with the fields result and held.
        raise NotImplementedError("not implemented: apply-once")

    def execute(self, command: Command, version: int) -> Outcome:
        """Carries out a command, which is a put if it has no "op". `same_json` decides whether two values are equal,
        and only a string can be appended to. `version` is the index of its log entry.
        """
        # TODO(session 10):
        # - put and delete write no matter what the key holds.
        # - cas writes only if the key holds the expected value, and an expected None means that the key
        #   must not exist.
        # - append adds to a string, starting with an empty one if the key doesn't exist.
        # - If a command doesn't fit, change nothing: the result is "mismatch", with what the key holds.
        # Helpers: self.get(command["key"]), same_json(<a>, <b>), and self._write(command["key"], <held>),
        # which returns the outcome of a write. A Held has the fields value, exists, and version. Return an
        # Outcome, with the fields result and held.
        raise NotImplementedError("not implemented: execute")

    def _write(self, key: str, held: Held) -> Outcome:
        if held.exists:
            self._held[key] = held
        else:
            self._held.pop(key, None)
        return Outcome("done", held)
