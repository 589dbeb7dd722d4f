import json
import sys
import time
from dataclasses import asdict, dataclass
from typing import Any, Literal

from shared.config import Config

# How many characters of a client's request are traced.
MAX_SUMMARY = 200

TraceEvent = Literal["send", "recv", "timeout", "state", "apply", "deliver"]


@dataclass(slots=True)
class TracedMessage:
    """What a trace says about a message between two nodes."""

    id: str
    type: str
    from_: str
    to: str
    summary: str | None = None


class Trace:
    """Writes what a node does to stdout. People get a sentence for each thing that matters. dsc sets TRACE=json,
    and gets every message and event as JSON instead, to draw its timelines.
    """

    def __init__(self, config: Config) -> None:
        self._node = config.node_id
        self._format = config.trace

    def say(self, text: str) -> None:
        """Prints a sentence about this node: `say("has started")`."""
        if self._format == "text":
            # Clients choose names, and not every terminal can print every character.
            printable = text.encode("ascii", "backslashreplace").decode()
            print(f"{self._node} {printable}", flush=True)

    def role(self, role: str, term: int, leader: str | None) -> None:
        """Reports that this node has a new role, term, or leader."""
        self.event("state", {"role": role, "term": term, "leader": leader})
        if role == "leader":
            self.say(f"is the leader in term {term}")
        elif role == "candidate":
            self.say(f"starts an election for term {term}")
        elif leader is None:
            self.say(f"waits for a leader in term {term}")
        else:
            self.say(f"follows {leader} in term {term}")

    def message(self, event: Literal["send", "recv", "timeout"], message: TracedMessage) -> None:
        fields = {name.rstrip("_"): value for name, value in asdict(message).items() if value is not None}
        self._write(event, {"msg": fields})

    def client(self, type: str, summary: str) -> None:
        """Reports a client's request or frame."""
        self.message("recv", TracedMessage("", type, "client", self._node, summary[:MAX_SUMMARY]))

    def event(self, event: TraceEvent, fields: dict[str, Any]) -> None:
        self._write(event, fields)

    def _write(self, event: TraceEvent, fields: dict[str, Any]) -> None:
        if self._format != "json":
            return
        # Messages are often less than a millisecond apart, so the time has three decimals.
        ts = round(time.time() * 1000, 3)
        line = json.dumps({"ts": ts, "node": self._node, "event": event, **fields}, separators=(",", ":"))
        sys.stdout.write(line + "\n")
        sys.stdout.flush()


def describe_request(
    body: Any, *, request_id: str, from_: str, to: str, method: str, path: str
) -> TracedMessage:
    """Describes an HTTP request between two nodes. If the body is an envelope, the description
    comes from its fields. Otherwise, it comes from the headers and the path.
    """
    match body:
        case {"id": str(id), "type": str(type), "from": str(sender), "to": str(receiver)} if receiver == to:
            return TracedMessage(id, type, sender, to)
    return TracedMessage(request_id, f"{method} {path}", from_, to)
