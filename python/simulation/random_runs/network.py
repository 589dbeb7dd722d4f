"""Carries requests and responses between nodes. Until the faults end, it loses, delays, and repeats them."""

from simulation.random_runs.mix import ELECTION_MIN_MS, HEARTBEAT_MS, LONG_MS
from simulation.random_runs.node import Call, Cluster, Node, OnEnd, Request, Response
from simulation.random_runs.rules import RuleChecker

# A node that has this many requests on their way gets no more. That ends a leader's burst, but not a loop.
MAX_BACKLOG = 40


class Network:
    def __init__(self, cluster: Cluster, rules: RuleChecker) -> None:
        self._cluster, self._host, self._mix, self._rules = cluster, cluster.host, cluster.mix, rules
        # By sender and receiver: when the link works again.
        self._cut_until: dict[tuple[str, str], float] = {}
        # The responses that are held back.
        self._held: list[Call] = []

    def send(self, sender: Node, request: Request, on_end: OnEnd) -> Call:
        """`on_end` gets the response, or None for an error. After a loss, it's never called."""
        cluster = self._cluster
        receiver = cluster.nodes.get(request.to)
        if receiver and receiver.backlog >= MAX_BACKLOG:
            return Call(request, sender, None, 0, 0, 0)
        self._rules.observe(sender)
        call = self._record(sender, request, on_end)
        self._rules.on_send(sender, request)
        ms = self._request_ms(call)
        self._deliver(call, ms)
        if cluster.happens(self._mix.duplicates):
            copy = self._record(sender, request, None)
            copy.faults = ("a copy",)
            # Often, the copy arrives while the original is waiting for the disk.
            self._deliver(
                copy, ms + cluster.up_to(1) if ms and cluster.happens(0.7) else self._request_ms(copy)
            )
        return call

    def respond(self, node: Node, call: Call, response: Response | None) -> None:
        """None stands for an error."""
        call.response, call.outcome, call.changed_at = response, "responded", self._host.now
        if response:
            self._rules.on_respond(node, call, response)
        ms = self._travel_ms(node.id, call.sender.id)
        call.outcome = "response-lost" if ms is None else "waiting"
        if ms is None:
            return
        if self._cluster.happens(self._mix.holds):
            self._held.append(call)
        else:
            call.sender.process.after(ms, self._return, call)

    def release(self, node: Node, probability: float) -> None:
        """Lets each response that's held for this node arrive, with this probability."""
        if probability == 0:
            return
        held, self._held = self._held, []
        for call in held:
            if call.sender is node and self._cluster.happens(probability):
                node.process.after(self._cluster.up_to(2), self._return, call)
            else:
                self._held.append(call)

    def cut(self, senders: list[str], receivers: list[str], ms: float) -> None:
        """Nothing gets from these senders to these receivers for this many ms."""
        self._cut_until.update({(sender, to): self._host.now + ms for sender in senders for to in receivers})

    def cuts(self) -> list[tuple[str, str, float | None]]:
        """Each cut link's sender and receiver, and when it works again, ms. None means never."""
        return [(*link, None if until == float("inf") else until) for link, until in self._cut_until.items()]

    def heal(self) -> None:
        self._cut_until.clear()

    def _record(self, sender: Node, request: Request, on_end: OnEnd | None) -> Call:
        events = self._cluster.events
        events.append(call := Call(request, sender, on_end, len(events) + 1, self._host.now, self._host.now))
        return call

    def _deliver(self, call: Call, ms: float | None) -> None:
        """`ms` is how long it takes, or None if it's lost."""
        receiver = self._cluster.nodes.get(call.request.to)
        if ms is None:
            call.outcome = "request-lost"
        elif receiver is None:
            call.outcome = "unreachable"
            if call.on_end:
                call.sender.process.after(ms, call.on_end, None)
        else:
            if ms > self._mix.latency_ms + 1:
                call.faults += (f"delayed {round(ms)} ms",)
            receiver.backlog += 1
            receiver.process.after(ms, self._arrive, receiver, call)

    def _arrive(self, receiver: Node, call: Call) -> None:
        receiver.backlog -= 1
        call.changed_at = self._host.now
        self._rules.on_request(receiver, call)
        receiver.protocol.receive(call)

    def _return(self, call: Call) -> None:
        if call.on_end is None or self._host.now - call.sent_at >= self._mix.rpc_timeout_ms:
            return
        call.outcome, call.changed_at = "responded", self._host.now
        if call.response:
            self._rules.on_response(call, call.response)
        call.on_end(call.response)

    def _request_ms(self, call: Call) -> float | None:
        ms = self._travel_ms(call.sender.id, call.request.to)
        if ms is None or call.request.kind != "vote":
            return ms
        if self._mix.has_comebacks and self._rules.is_newcomer(call.sender) and self._cluster.happens(0.8):
            return None
        return self._cluster.up_to(ELECTION_MIN_MS) if self._cluster.happens(self._mix.slow_votes) else ms

    def _travel_ms(self, sender: str, receiver: str) -> float | None:
        """Returns None if the message is lost."""
        cluster, mix = self._cluster, self._mix
        if self._cut_until.get((sender, receiver), 0) > self._host.now or cluster.happens(mix.losses):
            return None
        if cluster.happens(mix.delays):
            return cluster.up_to(self._host.random.choice([HEARTBEAT_MS, LONG_MS]))
        return cluster.up_to(mix.latency_ms if cluster.phase == "faults" else 2)
