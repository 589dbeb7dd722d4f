"""Your state machine (session 10): the keys and values that result from applying the log.

The plumbing turns each client's write into a command, passes committed entries to `apply`, and turns the outcome
into a response. It doesn't notice repeated requests, and it saves nothing of this class: after a restart, your
core applies the log again. `same_json` in shared/json_body.py compares two values.
"""

from dataclasses import dataclass
from typing import Any, Literal

from consensus.messages import LogEntry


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


class StateMachine:
    def get(self, key: str) -> Held:
        """What a key holds after the entries so far. Write this together with `apply`."""
        raise NotImplementedError("not implemented: get")

    def apply(self, entry: LogEntry) -> Outcome | None:
        """Applies a committed entry. Every node has to get the same result from the same log. A command with a
        `clientId` and a `requestId` takes effect only once. (Raft paper, section 8)

        Returns:
            None if the entry has no command.
        """
        # This is enough until session 10.
        return None
