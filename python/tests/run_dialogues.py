"""Runs the Raft core for test/ci/virtual/dialogues.test.ts. Reads and writes one JSON object per line.

{"start": {"id", "peers", "persistent", "maxEntriesPerAppend"}} creates a node, and {"input": ...} is its next step.
{"machine": true} creates a state machine, and {"apply": entry} applies an entry to it.
"""

import json
import sys
from dataclasses import asdict
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).parent.parent / "solutions"))

from consensus.basic_state import PersistentState
from consensus.core import step
from consensus.effects import Effects
from consensus.inputs import (
    ElectionTimeout,
    HeartbeatTimeout,
    Input,
    Propose,
    Read,
    Request,
    Response,
)
from consensus.messages import LogEntry, RaftMessage, message_to_wire, parse_message
from consensus.state import RaftNode, create_state
from consensus.state_machine import StateMachine


def message(wire: dict[str, Any]) -> RaftMessage:
    return parse_message(wire, [wire["from"]], wire["to"])


def read_input(wire: dict[str, Any]) -> Input:
    match wire:
        case {"type": "electionTimeout"}:
            return ElectionTimeout()
        case {"type": "heartbeatTimeout"}:
            return HeartbeatTimeout()
        case {"type": "propose", "command": command}:
            return Propose(command)
        case {"type": "read", "id": id}:
            return Read(id)
        case {"type": "request", "message": request}:
            return Request(message(request))
        case {"type": "response", "sent": sent, "message": response}:
            return Response(message(sent), message(response))
        case _:
            raise ValueError(f"no such input: {wire}")


def effects_to_wire(effects: Effects) -> dict[str, Any]:
    return {
        "persist": effects.persist,
        "reply": effects.reply and message_to_wire(effects.reply),
        "send": [message_to_wire(sent) for sent in effects.send],
        "resetElectionTimer": effects.reset_election_timer,
        "proposed": effects.proposed and asdict(effects.proposed),
        "apply": [asdict(entry) for entry in effects.apply],
        "reads": [asdict(read) for read in effects.reads],
    }


def state_to_wire(node: RaftNode) -> dict[str, Any]:
    return {
        "state": node.state,
        "currentTerm": node.current_term,
        "votedFor": node.voted_for,
        "leader": node.leader,
        "commitIndex": node.commit_index,
        "lastApplied": node.last_applied,
        "log": [asdict(entry) for entry in node.log],
    }


def main() -> None:
    node = create_state("nobody", [], PersistentState(0, None, []))
    machine = StateMachine()
    for line in sys.stdin:
        match json.loads(line):
            case {"start": start}:
                saved = start["persistent"]
                log = [LogEntry(**entry) for entry in saved["log"]]
                persistent = PersistentState(saved["currentTerm"], saved["votedFor"], log)
                node = create_state(start["id"], start["peers"], persistent, start["maxEntriesPerAppend"])
                answer: Any = state_to_wire(node)
            case {"input": input}:
                answer = {
                    "effects": effects_to_wire(step(node, read_input(input))),
                    "state": state_to_wire(node),
                }
            case {"machine": True}:
                machine = StateMachine()
                answer = None
            case {"apply": entry}:
                outcome = machine.apply(LogEntry(**entry))
                answer = outcome and asdict(outcome)
        print(json.dumps(answer), flush=True)


main()
