"""The rules of the contract that can be checked after a step.

They see every node's memory and disk, so they notice a vote, a commit, or a read that nothing justifies, even if it
does no harm in this run. lessons/random-runs/texts.ts has their wording. TypeScript has the same rules, and
test/support/rule-traces.ts goes through both.
"""

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from simulation.random_runs.copy import copy_of
from simulation.random_runs.mix import ELECTION_MAX_MS
from simulation.random_runs.node import (
    Call,
    Cluster,
    Entry,
    Node,
    Peer,
    Request,
    Response,
    RuleName,
    Status,
    end_of,
    has_entry,
    is_behind,
)

# This many requests in a row that bring no progress are a flood. Correct nodes send a few hundred.
FLOOD = 4_000


@dataclass(slots=True)
class Read:
    """What was true when a client's read arrived."""

    number: int
    """Later calls have higher numbers."""
    version: int
    """The index of the latest committed write."""
    status: Status


class RuleChecker:
    def __init__(self, cluster: Cluster, value_of: Callable[[Entry], Any]) -> None:
        self._cluster = cluster
        self._value_of = value_of
        # By term: its leader, and the log that it had.
        self._leaders: dict[int, Node] = {}
        self._leader_logs: dict[int, list[Entry]] = {}
        # By voter and term: the candidate.
        self._votes: dict[tuple[str, int], str] = {}
        # By index and term: what the entry holds, and the term of the one before it.
        self._entries: dict[tuple[int, int], tuple[Any, int]] = {}
        self._committed: list[Entry] = []
        # By value: "asked", or whether the write is in a log ("logged"), or its client was told that it isn't.
        self._writes: dict[Any, str] = {}
        # By a write's value: the number of the event in which it arrived.
        self._arrivals: dict[Any, int] = {}
        self._idle_calls = 0

    @property
    def is_flooded(self) -> bool:
        return self._idle_calls > FLOOD

    def fail_flood(self, node: Node, places: Sequence[object] = ()) -> None:
        """Ends the run. `places` has the code that sends the messages."""
        self._cluster.fail(
            "no-flood", node.id, f"the nodes have sent {FLOOD} requests that changed nothing", places
        )

    def is_newcomer(self, node: Node) -> bool:
        """Whether two other nodes have led, and this one hasn't."""
        return node.led_term == 0 and len(self._leaders) >= 2

    def know_entries(self, log: Sequence[Entry]) -> None:
        """Accepts the entries that a disk has when the run begins."""
        for position, entry in enumerate(log):
            self._entries[entry.index, entry.term] = None, log[position - 1].term if position else 0

    # A node's state

    def observe(self, node: Node) -> None:
        """Looks at what a node has done since the last call."""
        before, now = node.status, node.protocol.status()
        if now != before or before.term < node.seen_term:
            node.status = Status(*now)
            self._check_role(node, before)
        self._check_log(node)
        if node.status.commit_index != before.commit_index and self._cluster.topic != "elections":
            self._check_commit(node, before.commit_index)

    def _check_role(self, node: Node, before: Status) -> None:
        role, term, voted_for, leader, _, _ = node.status
        has_changed = (role, term, leader) != (before.role, before.term, before.leader)
        if has_changed:
            self._cluster.note("state", node.id, "", role=role, term=term, leader=leader)
            other = "deposed" if before.role == "leader" else "changed"
            self._cluster.on_transition(node, "elected" if role == "leader" else other)
            node.active_at = node.changed_at = self._cluster.host.now
        if term < before.term:
            self._fail("remembers", node, f"goes back from term {before.term} to {term}")
        if term < node.seen_term:
            self._fail("later-term", node, f"has seen term {node.seen_term}, but stays in {term}")
        if term == before.term and before.voted_for and voted_for != before.voted_for:
            self._fail("one-vote", node, f"takes back its vote for {before.voted_for} in term {term}")
        if not has_changed:
            return
        if role == before.role == "leader" and term > before.term:
            self._fail("later-term", node, f"enters term {term}, but still calls itself the leader")
        if role == "leader" and before.role == "follower" and term == node.led_term:
            self._fail(
                "majority-votes", node, f"has stepped down, but becomes the leader of term {term} again"
            )
        if role == "leader":
            self._check_leader(node, term, "becomes the leader")
        known = self._leaders.get(term)
        is_true = role == "leader" if leader == node.id else known is not None and leader == known.id
        if leader is not None and not is_true:
            self._fail("names-leader", node, f"names {leader} as the leader of term {term}")

    def _check_leader(self, node: Node, term: int, act: str) -> None:
        """`act` is what the node does that only the leader of this term may do."""
        known = self._leaders.get(term)
        if known is node:
            return
        voters = self._agreeing(node, lambda peer: term in peer.votes)
        if len(voters) < self._cluster.majority:
            rule: RuleName = "majority-votes" if node.status.role == "leader" else "only-the-leader"
            self._fail(rule, node, f"{act} in term {term}, with the votes of {self._few(voters)}")
        elif known:
            self._fail("one-leader", node, f"{act} in term {term}, which {known.id} has won")
        self._leaders[term], self._leader_logs[term] = node, node.log
        node.led_term, node.led_after, node.led_at = term, len(node.log), self._cluster.host.now
        for peer in node.peers.values():
            peer.stored, peer.lowest_sent = 0, math.inf

    def _check_log(self, node: Node) -> None:
        last_index = node.status.last_index
        same = min(len(node.log), last_index)
        while same > 0 and node.log[same - 1].term != node.protocol.term_at(same):
            same -= 1
        if same == last_index == len(node.log):
            return
        if self._cluster.topic == "elections":
            node.log = list(node.protocol.entries_from(1))
            return
        if same < len(node.log):
            leaders = self._leader_logs.get(node.status.term)
            if leaders is None or has_entry(leaders, node.log[same]):
                self._fail(
                    "keeps-entries",
                    node,
                    f"removes entry {same + 1}, which doesn't conflict with the leader's",
                )
            # If this node has led, that term keeps the old list.
            node.log = node.log[:same]
        self._idle_calls = 0
        for entry in node.protocol.entries_from(same + 1):
            self._check_entry(node, entry)

    def _check_entry(self, node: Node, entry: Entry) -> None:
        index, term = entry.index, entry.term
        value = self._value_of(entry)
        content = value, end_of(node.log).term
        known = self._entries.get((index, term))
        if index != len(node.log) + 1:
            self._fail("logs-match", node, f"puts entry {index} right after entry {len(node.log)}")
        elif known is None:
            self._check_leader(node, term, f"writes entry {index}")
            if term < node.status.term:
                self._fail("only-the-leader", node, f"writes entry {index} in the old term {term}")
            if value is not None:
                self._settle_write(node, value, "logged")
            self._entries[index, term] = content
        elif known != content:
            self._fail("logs-match", node, f"adds {_words(entry)} to a log that differs from its leader's")
        node.log.append(copy_of(entry))

    def _check_commit(self, node: Node, before: int) -> None:
        role, term, _, _, _, index = node.status
        self._cluster.note("note", node.id, f"commitIndex={index}")
        is_new = index > len(self._committed)
        if index < before:
            self._fail("commit-grows", node, f"lowers its commit index from {before} to {index}")
        elif index > len(node.log):
            self._fail("follower-commit", node, f"commits entry {index}, which isn't in its log")
        elif is_new and role == "leader" and node.log[index - 1].term != term:
            self._fail("own-term", node, f"leads in term {term}, and commits {_words(node.log[index - 1])}")
        elif is_new and node.log[index - 1].term != node.led_term:
            self._fail("follower-commit", node, f"commits entry {index}, which no leader has committed")
        elif is_new:
            is_saved = has_entry(node.disk.log, node.log[index - 1])
            holders = self._agreeing(node, lambda peer: peer.stored >= index)[0 if is_saved else 1 :]
            if len(holders) < self._cluster.majority:
                act = f"commits entry {index}, but knows that it's on the disks of {self._few(holders)}"
                unsaved = "" if is_saved else ". It hasn't saved the entry itself"
                self._fail("majority-commits", node, act + unsaved)
        for entry in node.log[before:index]:
            if entry.index > len(self._committed):
                self._committed.append(entry)
            elif not has_entry(self._committed, entry):
                self._fail(
                    "follower-commit", node, f"commits {_words(entry)}, but the leader's is another one"
                )
        if is_new:
            self._cluster.on_transition(node, "committed")
            self.on_saved(node)

    def on_saved(self, node: Node) -> None:
        """If all nodes lost power now, no node that lacks a committed entry could be elected (Raft paper, 5.4)."""
        entry, disks = end_of(self._committed), self._cluster.disks
        for id, disk in disks.items():
            if has_entry(disk.log, entry):
                continue
            votes = sum(not is_behind(end_of(disk.log), end_of(other.log)) for other in disks.values())
            if votes >= self._cluster.majority:
                seen = f"entry {entry.index} is committed, but after a power failure, {id} could be elected without it"
                self._cluster.fail("committed-stays", node.id, seen)

    def check_timers(self, node: Node) -> None:
        """A correct timer can take two timeouts to notice, and a node can wait for a response first."""
        ms = 2 * ELECTION_MAX_MS + self._cluster.mix.rpc_timeout_ms
        since = self._cluster.host.now - ms
        if node.active_at > since or node.synced_at > since:
            return
        if node.status.role != "leader":
            self._fail("keeps-trying", node, f"has heard from no leader for {ms} ms, but asks for no votes")
        elif len(self._agreeing(node, lambda peer: peer.heard_at > since)) < self._cluster.majority:
            self._fail("steps-down", node, f"still leads, although no majority has responded for {ms} ms")

    # Messages

    def on_send(self, node: Node, request: Request) -> None:
        """Call `observe` first."""
        kind, to, term, position = request.kind, request.to, request.term, request.position
        self._idle_calls += 1
        if self._idle_calls > 2 * FLOOD:
            self.fail_flood(node)
        if kind in ("vote", "pre-vote"):
            node.active_at = self._cluster.host.now
        if kind == "vote":
            self._check_vote(node, term, node.id)
            end = end_of(node.log)
            if (
                node.status.role == "candidate"
                and node.status.term == term
                and position != (end.index, end.term)
            ):
                self._fail(
                    "true-position",
                    node,
                    f"says that its log ends with {_words(position)}, not {_words(end)}",
                )
        if kind not in ("heartbeat", "append"):
            return
        if self._leaders.get(term) is not node:
            self._check_leader(node, term, f"acts as {to}'s leader")
        if self._cluster.topic == "elections":
            return
        if request.commit_index > len(self._committed):
            act = f"tells {to} that entry {request.commit_index} is committed, which it isn't"
            self._fail("majority-commits", node, act)
        if position is None:
            return
        if position.index < node.peers[to].lowest_sent:
            # Going back is progress, too.
            node.peers[to].lowest_sent = position.index
            self._idle_calls = 0
        log, count = self._leader_logs[term], len(request.entries)
        last = request.entries[-1] if count else position
        if not (has_entry(log, position) and has_entry(log, last) and last.index == position.index + count):
            act = f"sends {to} {count} entries after {_words(position)}, which isn't what its log has"
            self._fail("true-entries", node, act)

    def on_request(self, node: Node, call: Call) -> None:
        call.arrived_at = self._cluster.host.now
        call.arrival_term, call.arrival_end = node.status.term, end_of(node.log)
        if call.request.kind in ("heartbeat", "append") and call.request.term >= node.status.term:
            node.active_at = self._cluster.host.now

    def on_respond(self, node: Node, call: Call, response: Response) -> None:
        request, sender = call.request, call.sender.id
        kind, term, position = request.kind, request.term, request.position
        self.observe(node)
        end = end_of(node.disk.log)
        # A log that ends in an entry from a leader's term matches that leader's log.
        call.stored = end.index if end.term == term else 0
        if kind in ("pre-vote", "other"):
            return
        # A node that knows its leader may ignore a candidate.
        is_refused_vote = kind == "vote" and not response.is_accepted
        least_term = call.arrival_term if is_refused_vote else max(term, call.arrival_term)
        if response.is_accepted and term < call.arrival_term:
            act = f"is in term {call.arrival_term}, but accepts {sender}'s message from term {term}"
            self._fail("earlier-term", node, act)
        if response.term < least_term:
            self._fail(
                "later-term", node, f"has seen term {least_term}, but responds with term {response.term}"
            )
        if response.term > node.disk.term:
            self._fail("remembers", node, f"responds before term {response.term} is on its disk")
        if not response.is_accepted:
            return
        node.active_at = self._cluster.host.now
        if kind == "vote":
            is_first = (node.id, term) not in self._votes
            if is_first and is_behind(position, call.arrival_end) and is_behind(position, end_of(node.log)):
                act = f"has {_words(call.arrival_end)}, but votes for {sender}, whose log ends with {_words(position)}"
                self._fail("up-to-date", node, act)
            self._check_vote(node, term, sender)
            self._cluster.on_transition(node, "voted")
        elif response.term == term:
            # During a slow sync, a node can lose its leader again.
            is_following = node.status.role == "follower" and node.status.leader == sender
            if not is_following and node.changed_at <= call.arrived_at:
                self._fail(
                    "follows", node, f"accepts {sender}'s message in term {term}, but doesn't follow it"
                )
            last = request.entries[-1] if request.entries else position
            if last is None or self._cluster.topic == "elections":
                return
            if not has_entry(node.log, last):
                self._fail(
                    "fits",
                    node,
                    f"accepts a message that ends with {_words(last)}, but doesn't have that entry",
                )
            if request.entries and not has_entry(node.disk.log, last):
                self._fail("entries-on-disk", node, f"confirms entry {last.index} before it's on its disk")

    def on_response(self, call: Call, response: Response) -> None:
        """Call this right before the sender gets the response."""
        node, kind, term = call.sender, call.request.kind, call.request.term
        peer = node.peers[call.request.to]
        peer.heard_at = self._cluster.host.now
        peer.answered = max(peer.answered, call.number)
        if kind == "pre-vote":
            return
        if kind != "other":
            node.seen_term = max(node.seen_term, response.term)
        if kind == "vote" and response.is_accepted:
            peer.votes.add(term)
        # A peer that has accepted a message can enter a later term before its response leaves.
        if response.is_accepted or response.term <= term:
            peer.agreed = max(peer.agreed, call.number)
        if response.term <= term and term == node.led_term:
            peer.stored = max(peer.stored, call.stored)

    def _check_vote(self, node: Node, term: int, candidate: str) -> None:
        first, disk = self._votes.setdefault((node.id, term), candidate), node.disk
        if first != candidate:
            self._fail("one-vote", node, f"votes for both {first} and {candidate} in term {term}")
        if disk.term < term or (disk.term == term and disk.voted_for != candidate):
            act = f"sends a message before its vote for {candidate} in term {term} is on its disk"
            self._fail("remembers", node, act)

    # Clients

    def on_write(self, node: Node) -> int:
        """Returns a value that no other write has."""
        value = len(self._writes) + 1
        self._writes[value] = "asked"
        self._cluster.note("note", node.id, f"a write of {value} arrives")
        self._arrivals[value] = len(self._cluster.events)
        return value

    def on_refused(self, node: Node, value: int) -> None:
        """The client is told that nothing has happened."""
        self.observe(node)
        self._settle_write(node, value, "refused")

    def _settle_write(self, node: Node, value: Any, fate: str) -> None:
        if self._writes.get(value) != "asked":
            act = f"adds the write of {value} to its log, but also refuses or repeats it"
            self._fail("refusal-is-final", node, act, self._arrivals.get(value, 0))
        self._writes[value] = fate

    def on_acknowledged(self, node: Node, value: int, index: int, ack: str) -> None:
        """`ack` says where the write has to be by now: "log" (only this node's memory), "one", "majority", or "all"."""

        def has(log: Sequence[Entry]) -> bool:
            return 0 < index <= len(log) and bool(self._value_of(log[index - 1]) == value)

        def expect(holds: bool, why: str) -> None:
            if not holds:
                act = f"says that the write of {value} is entry {index}, {why}"
                self._fail("acknowledges", node, act, self._arrivals.get(value, 0))

        self.observe(node)
        if ack == "one":
            # Such a write may be lost, even during its own sync.
            expect(has(node.disk.log) or not has(node.log), "before it's on its disk")
        else:
            expect(has(node.log) or has(self._committed), "but its log doesn't have it there")
        if ack == "majority":
            expect(has(self._committed), "before it's committed")
        if ack == "all":
            expect(all(has(disk.log) for disk in self._cluster.disks.values()), "before it's on all disks")

    def version_at(self, index: int) -> int:
        """The index of the latest committed write, up to this index."""
        writes = (entry for entry in reversed(self._committed[:index]) if self._value_of(entry) is not None)
        return next((entry.index for entry in writes), 0)

    def on_read(self, node: Node, level: str) -> Read:
        self._cluster.note("note", node.id, f"a {level} read arrives")
        return Read(len(self._cluster.events), self.version_at(len(self._committed)), node.status)

    def on_served(self, node: Node, read: Read, level: str, version: int) -> None:
        """`version` is the index of the write that the read returns."""

        def fail(rule: RuleName, how: str) -> None:
            self._cluster.fail(rule, node.id, f"{node.id} serves this read {how}", cause=read.number)

        def has_confirmed(peer: Peer) -> bool:
            return (peer.agreed if level == "strong" else peer.answered) > read.number

        self.observe(node)
        node.served_reads += 1
        role, term, _, _, _, commit_index = node.status
        if version > len(self._committed):
            fail("fresh-reads", f"from entry {version}, which isn't committed")
        still_leads = role == read.status.role == "leader" and term == read.status.term
        if level == "strong" and still_leads and end_of(node.log[:commit_index]).term != term:
            fail("new-leader-reads", f"before it has committed an entry of term {term}")
        if self._cluster.topic != "reads" or level == "eventual":
            return
        asked = self._agreeing(node, has_confirmed)
        # A read can also be an entry in the log, which a later leader may commit.
        later = self._committed[read.status.last_index :]
        is_in_log = bool(later) and later[0].term == read.status.term
        if level != "session" and len(asked) < self._cluster.majority and not is_in_log:
            rule: RuleName = "strong-reads" if level == "strong" else "quorum-reads"
            fail(rule, f"after {self._few(asked)} have confirmed it")
        if version < read.version:
            rule = "session-reads" if level == "session" else "fresh-reads"
            fail(rule, f"without the write in entry {read.version}")

    def _agreeing(self, node: Node, counts: Callable[[Peer], bool]) -> list[str]:
        """The nodes that this one may count: itself, and then the peers for which this is true."""
        return [node.id, *(id for id, peer in node.peers.items() if counts(peer))]

    def _few(self, ids: list[str]) -> str:
        return f"only {len(ids)} of {len(self._cluster.ids)} nodes ({', '.join(sorted(ids)) or 'none'})"

    def _fail(self, rule: RuleName, node: Node, act: str, cause: int = 0) -> None:
        self._cluster.fail(rule, node.id, f"{node.id} {act}", cause=cause)


def _words(entry: Entry) -> str:
    return f"entry {entry.index} of term {entry.term}"
