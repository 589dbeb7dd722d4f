"""One random run: clients and faults at first, and then a bare majority that has to make progress.

It knows nothing about a system except through its adapter.
"""

import contextlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from simulation.random_runs.host import Host, Process
from simulation.random_runs.mix import HEARTBEAT_MS, LONG_MS, Mix
from simulation.random_runs.network import Network
from simulation.random_runs.node import Call, Disk, Entry, Node, Protocol, RuleName, end_of
from simulation.random_runs.rules import RuleChecker

# A healthy majority gets this long for an election, in ms. Even bad luck takes only a fraction of it.
ELECTION_MS = 60_000
# How often the leader may change after the last fault. Old messages can still depose one.
LAST_LEADERS = 10
# How likely a fault is right after each of these transitions, compared with one right after an election.
# "changed" is any other change of role, term, or leader.
AIM = {"elected": 1, "deposed": 1, "voted": 0.2, "changed": 0.1, "committed": 0.1}
# How likely a response that's held back is to arrive right after each of them.
RELEASE = {"elected": 0.7, "deposed": 0.3, "voted": 0, "changed": 0.1, "committed": 0}


@dataclass
class Adapter:
    """Connects one system's protocol to the cluster."""

    catch_up_ms: int
    """How long a leader may need for each entry that a follower lacks."""
    entry: Callable[[int, int], Entry]
    """Makes an entry with this index and term, which changes nothing."""
    value_of: Callable[[Entry], Any]
    """What a client wrote in this entry. None if none did."""
    to_wire: Callable[[Any], Any]
    start: Callable[[RandomCluster, Node], Protocol]
    """Starts the learner's code with what's on the node's disk."""


class _Over(Exception):
    """Ends the run's script."""


class RandomCluster:
    def __init__(
        self, host: Host, adapter: Adapter, topic: str, size: int | None, until_ms: float | None
    ) -> None:
        self.host = host
        self.topic = topic
        self.mix = Mix(host.random)
        self.ids = [f"node{n + 1}" for n in range(size or self.mix.size)]
        self.majority = len(self.ids) // 2 + 1
        self.nodes: dict[str, Node] = {}
        """The nodes that are running."""
        self.disks: dict[str, Disk] = {}
        self.events: list[Call | dict[str, Any]] = []
        self.phase = "faults"
        self.rules = RuleChecker(self, adapter.value_of)
        self.network = Network(self, self.rules)
        self.violation: dict[str, Any] | None = None
        self._adapter = adapter
        self._random = host.random.random
        # Killed nodes are kept until the run ends. See `Process.tasks`.
        self._killed: list[Node] = []
        if until_ms is not None:
            host.schedule(until_ms, None, self._end)
        host.listener = self

    def play(self) -> dict[str, Any] | None:
        """Returns the first violation of a rule, if there is one."""
        self._fill_disks()
        for id in self.ids:
            self._start(id)
        with contextlib.suppress(_Over):
            self._have_faults()
            self._expect_progress()
        self._end()
        return self.violation

    def on_idle(self, node: str) -> None:
        self.rules.observe(self.nodes[node])

    def on_print(self, node: str, text: str) -> None:
        self.note("print", node, text)

    def on_error(self, node: str, error: BaseException) -> None:
        self.fail("no-exception", node, f"{type(error).__name__}: {error}", self.host.places_of(error))

    def on_endless(self, node: str, places: list[dict[str, Any]]) -> None:
        self.fail("no-endless-loop", node, f"{node} is stuck in a loop", places)

    def fail(
        self, rule: RuleName, node: str, seen: str, places: Sequence[object] = (), cause: int = 0
    ) -> None:
        """Ends the run, because this node has broken a rule."""
        if self.phase == "over":
            return
        if error := self.nodes[node].process.lost_error():
            self.on_print(node, f"Task exception was never retrieved: {error!r}")
            places = places or self.host.places_of(error)
        to_wire = self._adapter.to_wire
        events = [event.describe(to_wire) if isinstance(event, Call) else event for event in self.events]
        self.violation = {"rule": rule, "node": node, "seen": seen, "places": places, "events": events}
        self.violation.update(size=len(self.ids), at=self.host.now, cause=cause)
        self._end()

    def note(self, type: str, node: str, text: str, **fields: object) -> None:
        self.events.append({"type": type, "at": self.host.now, "node": node, "text": text, "fields": fields})

    def happens(self, probability: float) -> bool:
        """True with this probability, until the faults end."""
        return probability > 0 and self.phase == "faults" and self._random() < probability

    def up_to(self, limit: float) -> float:
        return self._random() * limit

    def on_transition(self, node: Node, transition: str) -> None:
        """Bugs hide right after a node has won, voted, or committed. So that's when faults, old responses, and reads
        come.
        """
        host, mix = self.host, self.mix
        if self.phase != "faults":
            return
        if self.happens(AIM[transition] * mix.aimed_faults):
            host.schedule(self.up_to(2 * mix.latency_ms), None, self._inject_fault, [node.id])
        self.network.release(node, RELEASE[transition])
        if transition == "committed" and self.happens(mix.reads):
            self._ask(host.random.choice(self.ids), "read")
        if transition == "elected" and self.happens(0.5):
            self._ask(node.id, "read")
        if transition == "elected" and mix.has_comebacks:
            self.network.heal()
            longest_ms = host.random.choice([2 * mix.latency_ms, 3 * HEARTBEAT_MS, 3 * HEARTBEAT_MS])
            host.schedule(self.up_to(longest_ms), None, self._partition, [node.id, self.majority, LONG_MS])

    def _fill_disks(self) -> None:
        """Leaves what two earlier leaders might have: each node has part of one log, and node1 may have a stale end."""
        chance, first_term, log_length = self.host.random, self.mix.first_term, self.mix.log_length
        from_first = chance.randint(0, log_length)
        for id in self.ids:
            length = chance.choice([log_length, chance.randint(0, log_length)])
            is_stale = id == "node1" and len(self.ids) > 2 and self.happens(0.5)
            last_of_first = length if is_stale else from_first
            log = [self._adapter.entry(n + 1, first_term + (n >= last_of_first)) for n in range(length)]
            self.disks[id] = Disk(first_term + 1 if log_length else 0, None, log)
            self.rules.know_entries(log)

    def _start(self, id: str) -> None:
        if self.phase == "over" or id in self.nodes:
            return
        node = self.nodes[id] = Node(Process(self.host, id), self.disks[id], self.host.now)

        def main() -> None:
            node.protocol = self._adapter.start(self, node)

        node.process.after(0, main)
        self.note("start", id, f"{id} starts")

    def _restart(self, id: str) -> None:
        if self.phase == "faults":
            self._start(id)

    def _kill(self, id: str) -> None:
        if node := self.nodes.pop(id, None):
            node.process.is_alive = False
            self._killed.append(node)
            self.note("kill", id, f"{id} killed")

    def _ask(self, id: str, request: str) -> None:
        """`request` is "write" or "read"."""
        node = self.nodes.get(id)
        if node and self.topic != "elections":
            node.process.after(self.up_to(2), lambda: getattr(node.protocol, request)())

    def _have_faults(self) -> None:
        for _ in range(self.mix.turns):
            self._sleep(1 + self.up_to(2 * HEARTBEAT_MS))
            victim = self.host.random.choice(self.ids)
            for id, node in self.nodes.items():
                share = 1 if node.status.role == "leader" else 0.1
                while self.happens(share * self.mix.writes):
                    self._ask(id, "write")
                while self.happens(share * self.mix.reads):
                    self._ask(id, "read")
                if node.status.role == "leader" and self.happens(0.6):
                    victim = id
            if self.happens(self.mix.random_faults):
                self._inject_fault(victim)

    def _inject_fault(self, id: str) -> None:
        """Each fault ends by itself."""
        if self.phase != "faults":
            return
        chance = self.host.random
        kind = chance.choice(self.mix.faults)
        ms = 1 if kind == "restart" else chance.randint(1, self.mix.longest_fault_ms)
        peers = len(self.ids) - 1
        if kind == "isolate":
            self._partition(id, peers, ms)
        elif kind == "partition":
            self._partition(id, chance.randint(1, peers), ms)
        elif kind == "cut":
            senders, receivers = chance.sample([[id], self._peers_of(id, chance.randint(1, peers))], 2)
            self.network.cut(senders, receivers, ms)
            self._note_cut(
                id, f"nothing gets from {', '.join(senders)} to {', '.join(receivers)} for {ms} ms"
            )
        else:
            self._kill(id)
            self.host.schedule(ms, None, self._restart, [id])

    def _partition(self, id: str, count: int, ms: int) -> None:
        """`count` is how many nodes are on the other side."""
        if self.phase != "faults":
            return
        others = self._peers_of(id, count)
        side = [each for each in self.ids if each not in others]
        self.network.cut(side, others, ms)
        self.network.cut(others, side, ms)
        self._note_cut(id, f"{', '.join(side)} cut off for up to {ms} ms")

    def _note_cut(self, id: str, text: str) -> None:
        self.note("fault", id, text, cuts=self.network.cuts())

    def _peers_of(self, id: str, count: int) -> list[str]:
        return sorted(self.host.random.sample([peer for peer in self.ids if peer != id], count))

    def _expect_progress(self) -> None:
        """A bare majority on a perfect network has to elect a leader, serve clients, and keep that leader."""
        self.phase = "calm"
        self.network.heal()
        members = sorted(self.host.random.sample(self.ids, self.majority))
        others = [id for id in self.ids if id not in members]
        names = ", ".join(members)
        for id in members:
            self._start(id)
        if self.mix.minority == "dead":
            for id in others:
                self._kill(id)
        else:
            self.network.cut(members, others, float("inf"))
            self.network.cut(others, members, float("inf"))
        self._note_cut(members[0], f"only {names} are connected now")
        nodes = [self.nodes[id] for id in members]
        for _ in range(LAST_LEADERS):
            if not self._wait_for(lambda: _agreed_leader(nodes), ELECTION_MS):
                most_up_to_date = max(nodes, key=lambda node: (end_of(node.log).term, len(node.log)))
                self.fail(
                    "elects", most_up_to_date.id, f"{names} agree on no leader in {ELECTION_MS // 1000} s"
                )
            leader = _agreed_leader(nodes)
            if leader is None or self._serves_and_stays(leader, nodes):
                return
        self.fail("keeps-leader", members[0], f"{names} lose their leader {LAST_LEADERS} times in a row")

    def _serves_and_stays(self, leader: Node, nodes: list[Node]) -> bool:
        term = leader.status.term
        ms = 2 * LONG_MS + self.mix.rpc_timeout_ms + len(leader.log) * self._adapter.catch_up_ms

        def is_deposed() -> bool:
            return not leader.follows(leader.id, term)

        def expect(rule: RuleName, node: Node, act: str, is_done: Callable[[Node], bool]) -> None:
            if not self._wait_for(lambda: is_deposed() or is_done(node), ms):
                self.fail(rule, node.id, f"{node.id} hasn't {act} after {ms} ms")

        if self.topic != "elections":
            index = len(leader.log) + 1
            self._ask(leader.id, "write")
            expect(
                "commits", leader, f"committed entry {index}", lambda node: node.status.commit_index >= index
            )
            for member in nodes:
                expect(
                    "applies", member, f"applied entry {index}", lambda node: node.protocol.has_applied(index)
                )
        if self.topic == "reads":
            served = leader.served_reads

            def has_served(node: Node) -> bool:
                # A read can time out behind a request from before the faults ended, so the client keeps asking.
                if node.served_reads == served:
                    self._ask(node.id, "read")
                return node.served_reads > served

            expect("serves-reads", leader, "served a read", has_served)
        return not self._wait_for(is_deposed, self.mix.quiet_ms)

    def _wait_for(self, condition: Callable[[], object], ms: float) -> bool:
        """Returns whether the condition came true in time."""
        deadline = self.host.now + ms
        while not condition() and self.host.now < deadline:
            self._sleep(HEARTBEAT_MS / 2)
        return bool(condition())

    def _sleep(self, ms: float) -> None:
        self.host.run_for(ms)
        for node in self.nodes.values():
            self.rules.check_timers(node)
        if self.phase == "over":
            raise _Over

    def _end(self) -> None:
        self.phase = "over"
        for node in self.nodes.values():
            node.process.is_alive = False


def _agreed_leader(nodes: list[Node]) -> Node | None:
    return next((one for one in nodes if all(node.follows(one.id, one.status.term) for node in nodes)), None)
