"""Runs a Raft core. It takes the place of the shell: two timers, a disk, and the order of the effects."""

import sys
from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from functools import partial
from typing import Any

from consensus import inputs
from consensus.basic_state import PersistentState
from consensus.effects import Effects
from consensus.messages import AppendEntries, LogEntry, Message, RaftMessage, message_to_wire
from simulation.random_runs.cluster import Adapter, RandomCluster
from simulation.random_runs.copy import copy_of
from simulation.random_runs.mix import ELECTION_MAX_MS, ELECTION_MIN_MS, HEARTBEAT_MS
from simulation.random_runs.node import Call, Node, Position, Request, Response, RuleName, is_pre_vote
from simulation.random_runs.rules import Read


class Raft:
    def __init__(self, cluster: RandomCluster, node: Node) -> None:
        core = cluster.host.load("consensus.core")
        saved = PersistentState(node.disk.term, node.disk.voted_for, copy_of(node.disk.log))
        # The node's log at its last save. As in the real storage, new entries are recognized by identity.
        self._written = list(saved.log)
        peers = [peer for peer in cluster.ids if peer != node.id]
        self._cluster, self._rules, self._node = cluster, cluster.rules, node
        self._step: Callable[[Any, inputs.Input], Effects] = core.step
        self._state = core.create_state(node.id, peers, saved, cluster.mix.max_entries)
        # By id.
        self._reads: dict[int, Read] = {}
        self._last_read = self._applied = self._timers = 0
        self._restart_election_timer()
        node.process.after(HEARTBEAT_MS, self._beat)

    def status(self) -> tuple[str, int, str | None, str | None, int, int]:
        state = self._state
        return (
            state.state,
            state.current_term,
            state.voted_for,
            state.leader,
            len(state.log),
            state.commit_index,
        )

    def term_at(self, index: int) -> int | None:
        log: list[LogEntry] = self._state.log
        return log[index - 1].term if 0 < index <= len(log) else None

    def entries_from(self, index: int) -> Sequence[LogEntry]:
        return list(self._state.log[index - 1 :])

    def has_applied(self, index: int) -> bool:
        return self._applied >= index

    def receive(self, call: Call) -> None:
        effects = self._save(inputs.Request(copy_of(call.request.body)))
        if reply := copy_of(effects.reply):
            is_accepted = getattr(reply.data, "success", None) or getattr(reply.data, "vote_granted", False)
            self._cluster.network.respond(self._node, call, Response(reply.term, bool(is_accepted), reply))
        else:
            self._fail(
                "responds", f"has no reply to {call.sender.id}'s {type(call.request.body.data).__name__}"
            )
        self._carry_out(effects)

    def write(self) -> None:
        value = self._rules.on_write(self._node)
        effects = self._save(inputs.Propose({"key": "k", "value": value}))
        if effects.proposed:
            self._rules.on_acknowledged(self._node, value, effects.proposed.index, "log")
        else:
            self._rules.on_refused(self._node, value)
        self._carry_out(effects)

    def read(self) -> None:
        if self._cluster.topic == "reads":
            self._last_read += 1
            self._reads[self._last_read] = self._rules.on_read(self._node, "strong")
            self._carry_out(self._save(inputs.Read(self._last_read)))

    def _save(self, input: inputs.Input) -> Effects:
        """Takes a step, and carries out its first effect."""
        effects = self._step(self._state, input)
        if effects.persist:
            self._persist()
        return effects

    def _persist(self) -> None:
        state, disk = self._state, self._node.disk
        disk.term, disk.voted_for = state.current_term, state.voted_for
        same = min(len(state.log), len(self._written))
        while same > 0 and state.log[same - 1] is not self._written[same - 1]:
            same -= 1
        self._written[same:] = state.log[same:]
        disk.log[same:] = copy_of(self._written[same:])
        self._rules.on_saved(self._node)

    def _carry_out(self, effects: Effects) -> None:
        for message in effects.send:
            self._send(message)
        if effects.reset_election_timer:
            self._restart_election_timer()
        if self._cluster.topic == "elections" or not (effects.apply or effects.reads):
            return
        self._rules.observe(self._node)
        for entry in effects.apply:
            self._apply(entry)
        for answer in effects.reads:
            if (read := self._reads.pop(answer.id, None)) and answer.confirmed:
                self._rules.on_served(self._node, read, "strong", self._rules.version_at(self._applied))

    def _send(self, sent: RaftMessage) -> None:
        mix, data = self._cluster.mix, sent.data
        if isinstance(data, AppendEntries):
            if len(data.entries) > mix.max_entries:
                self._fail(
                    "few-entries", f"sends {len(data.entries)} entries, but the limit is {mix.max_entries}"
                )
            # If entries are large, the shell sends fewer.
            if data.entries and self._cluster.happens(mix.duplicates):
                data = replace(
                    data, entries=data.entries[: self._cluster.host.random.randrange(len(data.entries))]
                )
                sent = replace(sent, data=data)
            body = copy_of(sent)
            position = Position(data.prev_log_index, data.prev_log_term)
            request = Request(
                "append", sent.to, sent.term, body, position, body.data.entries, data.leader_commit
            )
        else:
            request = Request(
                "vote", sent.to, sent.term, copy_of(sent), Position(data.last_log_index, data.last_log_term)
            )
            if is_pre_vote(type(data).__name__, asdict(data)):
                request.kind = "pre-vote"
        self._cluster.network.send(self._node, request, partial(self._hear, sent))

    def _hear(self, sent: RaftMessage, response: Response | None) -> None:
        if response is None:
            return
        input = inputs.Response(sent, copy_of(response.body))
        if self._rules.is_flooded:
            self._find_flood(input)
        else:
            self._carry_out(self._save(input))

    def _apply(self, entry: LogEntry) -> None:
        self._applied += 1
        if entry.index != self._applied:
            self._fail("applies", f"applies entry {entry.index} after entry {self._applied - 1}")
        if entry.index > self._state.commit_index or entry.term != self.term_at(entry.index):
            self._fail(
                "applies", f"applies entry {entry.index} of term {entry.term}, which it hasn't committed"
            )

    def _beat(self) -> None:
        if self._state.state == "leader":
            self._carry_out(self._save(inputs.HeartbeatTimeout()))
        self._node.process.after(HEARTBEAT_MS, self._beat)

    def _restart_election_timer(self) -> None:
        self._timers += 1
        ms = self._cluster.host.random.uniform(ELECTION_MIN_MS, ELECTION_MAX_MS)
        self._node.process.after(ms, self._time_out, self._timers)

    def _time_out(self, timer: int) -> None:
        if timer == self._timers:
            self._carry_out(self._save(inputs.ElectionTimeout()))

    def _find_flood(self, input: inputs.Input) -> None:
        """`step` only returns its messages, so this looks for the code that makes one."""

        def watch(frame: Any, event: str, _: object) -> None:
            if event == "call" and frame.f_code is Message.__init__.__code__:
                self._rules.fail_flood(self._node, self._cluster.host.places(frame))

        sys.setprofile(watch)
        try:
            effects = self._save(input)
        finally:
            sys.setprofile(None)
        self._carry_out(effects)

    def _fail(self, rule: RuleName, act: str) -> None:
        self._cluster.fail(rule, self._node.id, f"{self._node.id} {act}")


ADAPTER = Adapter(
    # Two round trips: one to go back, and one to send the entry.
    catch_up_ms=10,
    entry=lambda index, term: LogEntry(index, term, None),
    value_of=lambda entry: entry.command["value"] if entry.command and entry.command["key"] == "k" else None,
    to_wire=message_to_wire,
    start=Raft,
)
