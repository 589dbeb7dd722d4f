"""Reads the traces of test/support/rule-traces.ts, and prints what the rules of the random runs make of them."""

import json
import sys
from types import SimpleNamespace
from typing import Any, get_args

from simulation.random_runs.node import Call, Disk, Node, Position, Request, Response, RuleName
from simulation.random_runs.rules import RuleChecker


class Memory:
    """Takes the place of the learner's code. Its fields have the names that the traces use."""

    def __init__(self, disk: Disk) -> None:
        self.term, self.votedFor, self.log = disk.term, disk.voted_for, disk.log
        self.role, self.leader, self.commitIndex = "follower", None, 0

    def status(self) -> Any:
        return self.role, self.term, self.votedFor, self.leader, len(self.log), self.commitIndex

    def term_at(self, index: int) -> Any:
        return self.log[index - 1].term

    def entries_from(self, index: int) -> Any:
        return self.log[index - 1 :]


def request_of(
    kind: Any, to: str, term: int, position: Any = None, entries: Any = (), commitIndex: int = 0
) -> Request:
    return Request(
        kind, to, term, None, position and Position(position.index, position.term), entries, commitIndex
    )


def judge(trace: list[Any]) -> dict[str, Any] | None:
    """Returns the first broken rule, and the index of the step that broke it."""
    broken: list[dict[str, str]] = []
    cluster: Any = SimpleNamespace(ids=["a", "b", "c"], majority=2, topic="reads", events=[])
    cluster.disks = {id: Disk(0, None, []) for id in cluster.ids}
    cluster.host = SimpleNamespace(now=0)
    cluster.mix = SimpleNamespace(rpc_timeout_ms=300)
    cluster.fail = lambda rule, node, seen, *_, **__: broken.append(
        {"rule": rule, "node": node, "seen": seen}
    )
    cluster.note = lambda *_, **__: cluster.events.append("note")
    cluster.on_transition = lambda *_: None
    rules = RuleChecker(cluster, lambda entry: getattr(entry, "value", None))

    def start(id: str) -> Any:
        process: Any = SimpleNamespace(name=id)
        node: Any = Node(process, cluster.disks[id], cluster.host.now)
        node.protocol = Memory(node.disk)
        return node

    nodes = {id: start(id) for id in cluster.ids}
    for step, (action, id, *details) in enumerate(trace):
        node = nodes[id]
        memory, disk = node.protocol, node.disk
        match action, *details:
            case "change" | "save", fields:
                vars(memory).update(vars(fields))
                if action == "save":
                    disk.term, disk.voted_for, disk.log = memory.term, memory.votedFor, memory.log
                rules.on_saved(node)
                rules.observe(node)
            case "send", fields:
                cluster.events.append("call")
                call = Call(request_of(**vars(fields)), node, None, len(cluster.events), 0, 0)
                rules.on_send(node, call.request)
                rules.on_request(nodes[fields.to], call)
            case "respond", is_accepted:
                response = Response(memory.term, is_accepted, None)
                rules.on_respond(node, call, response)
                rules.on_response(call, response)
            case "wait", ms:
                cluster.host.now += ms
                rules.check_timers(node)
            case ["restart"]:
                nodes[id] = start(id)
            case ["write"]:
                rules.on_write(node)
            case ["refuse"]:
                rules.on_refused(node, 1)
            case "acknowledge", ack:
                rules.on_acknowledged(node, 1, 1, ack)
            case "read", level:
                read = rules.on_read(node, level)
            case "serve", version:
                rules.on_served(node, read, level, version)
        if broken:
            return {"step": step, **broken[0]}
    return None


if __name__ == "__main__":
    traces = json.load(sys.stdin, object_hook=lambda fields: SimpleNamespace(**fields))
    print(json.dumps({"names": sorted(get_args(RuleName)), "verdicts": [judge(trace) for trace in traces]}))
