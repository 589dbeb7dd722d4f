"""Runs the store's protocol, on the real log, state, and dispatcher. Only the journal and the network are replaced."""

import asyncio
import sys
from collections.abc import Awaitable, Callable, Sequence
from types import SimpleNamespace
from typing import Any

from shared.http_error import HttpError
from shared.rpc_client import NoAnswer, PeerAnswer
from shared.trace import Trace
from simulation.random_runs.cluster import Adapter, RandomCluster
from simulation.random_runs.copy import copy_of
from simulation.random_runs.mix import ELECTION_MAX_MS, ELECTION_MIN_MS, HEARTBEAT_MS, REQUEST_TIMEOUT_MS
from simulation.random_runs.node import Call, Node, Position, Request, Response, is_pre_vote
from store.replicated.entry import Change, ReplicationLogEntry
from store.replicated.journal import JournalRecord, Remembered
from store.replicated.replica import Replica
from store.replicated.rpc import Peers, RpcMessage, rpc_to_wire
from store.replicated.settings import read_settings

# A new leader may begin this many entries before the end of its log.
NEAR_THE_END = 64


class Store:
    def __init__(self, cluster: RandomCluster, node: Node) -> None:
        dispatcher = cluster.host.load("store.replicated.dispatcher")
        disk = node.disk
        # Without a format, the trace prints nothing.
        config: Any = SimpleNamespace(
            node_id=node.id, peers=[id for id in cluster.ids if id != node.id], trace=None
        )
        journal: Any = SimulatedJournal(cluster, node)
        times = {
            "HEARTBEAT_MS": HEARTBEAT_MS,
            "ELECTION_MIN_MS": ELECTION_MIN_MS,
            "ELECTION_MAX_MS": ELECTION_MAX_MS,
            "RPC_TIMEOUT_MS": cluster.mix.rpc_timeout_ms,
            "REQUEST_TIMEOUT_MS": REQUEST_TIMEOUT_MS,
        }
        settings = read_settings({name: str(ms) for name, ms in times.items()})
        self._cluster, self._rules, self._node = cluster, cluster.rules, node
        replica = Replica(
            node.id, journal, Remembered(copy_of(disk.log), disk.term, disk.voted_for, disk.commit_index)
        )
        self._state, self._log, self._key_values = replica.state, replica.log, replica.key_values
        # If values are large, fewer entries fit in a message.
        vars(self._log)["batch_from"] = lambda index: self._log.entries_from(index)[: cluster.mix.max_entries]
        peers = Peers(config, self._send, lambda term: self._protocol.on_term(term))
        self._protocol = dispatcher.ReplicationProtocol(replica, peers, settings, Trace(config))
        self._dispatcher = dispatcher.Dispatcher(replica, self._protocol)
        # A protocol can send its first message before this object is known.
        node.process.after(0, self._protocol.start)

    def status(self) -> tuple[str, int, str | None, str | None, int, int]:
        state = self._state
        indexes = self._log.last_index, self._key_values.commit_index
        return state.role, state.term, state.voted_for, state.leader, *indexes

    def term_at(self, index: int) -> int | None:
        return self._log.term_at(index)

    def entries_from(self, index: int) -> Sequence[ReplicationLogEntry]:
        return self._log.entries_from(index)

    def has_applied(self, index: int) -> bool:
        """Followers only apply their logs from session 5 on."""
        return self._cluster.topic != "reads" or self._key_values.commit_index >= index

    def receive(self, call: Call) -> None:
        self._node.process.create_task(self._receive(call))

    def write(self) -> None:
        self._node.process.create_task(self._write())

    def read(self) -> None:
        self._node.process.create_task(self._read())

    async def _receive(self, call: Call) -> None:
        reply, _ = await self._attempt(self._dispatcher.receive, copy_of(call.request.body))
        body = copy_of(reply)
        is_accepted = body is not None and bool(body.data.get("granted") or body.data.get("ok"))
        self._cluster.network.respond(self._node, call, body and Response(body.term, is_accepted, body))

    async def _write(self) -> None:
        is_unusual = self._cluster.topic == "reads" and self._cluster.happens(0.4)
        ack = self._cluster.host.random.choice(["one", "all"]) if is_unusual else "majority"
        value = self._rules.on_write(self._node)
        index, status = await self._attempt(self._protocol.write, "k", Change(value, False), ack)
        if index is not None:
            self._rules.on_acknowledged(self._node, value, index, ack)
        elif status in (200, 503):
            self._rules.on_refused(self._node, value)

    async def _read(self) -> None:
        chance = self._cluster.host.random
        is_weaker = self._cluster.topic == "reads" and self._cluster.happens(
            0.3 if self._state.role == "leader" else 0.9
        )
        level = chance.choice(["quorum", "quorum", "session", "eventual"]) if is_weaker else "strong"
        read = self._rules.on_read(self._node, level)
        token = max(0, read.version - chance.randrange(2)) if level == "session" else 0
        if level == "session":
            read.version = self._rules.version_at(token)
        held, _ = await self._attempt(self._protocol.read, "k", level, token)
        if held is not None:
            self._rules.on_served(self._node, read, level, held.version)

    async def _attempt(self, handle: Callable[..., Awaitable[Any]], *args: Any) -> tuple[Any, int]:
        """Returns a request's result, or None, and the status that its client would get."""
        try:
            return await handle(*args), 200
        except HttpError as error:
            return None, error.status
        except Exception as error:
            self._cluster.on_error(self._node.id, error)
            return None, 500

    async def _send(self, message: RpcMessage) -> PeerAnswer:
        process = self._node.process
        if self._rules.is_flooded:
            self._rules.fail_flood(self._node, self._cluster.host.places(sys._getframe()))
        ended = process.create_future()

        def end(response: Response | None) -> None:
            if not ended.done():
                ended.set_result(response)

        process.after(self._cluster.mix.rpc_timeout_ms, end, None)
        call = self._cluster.network.send(self._node, _request_of(message), end)
        if message.type == "Replicate":
            self._check_beginning(message.to, call.request.body.data["prevIndex"] + 1)
        try:
            response = await ended
        finally:
            # The caller may have been canceled.
            call.on_end = None
        if response is None:
            raise NoAnswer(f"{message.to} didn't respond")
        return PeerAnswer(200, rpc_to_wire(response.body))

    def _check_beginning(self, to: str, index: int) -> None:
        """Unlike Raft's contract, the store's says where a new leader begins."""
        node = self._node
        if index <= node.led_after - NEAR_THE_END and node.peers[to].heard_at < node.led_at:
            seen = f"{node.id} was elected with {node.led_after} entries, and sends them to {to} from index {index}"
            self._cluster.fail("begins-at-the-end", node.id, seen)


def _request_of(message: RpcMessage) -> Request:
    request = Request("other", message.to, message.term, copy_of(message))
    data = request.body.data
    if message.type == "Heartbeat":
        request.kind, request.commit_index = "heartbeat", data["commitIndex"]
    elif message.type == "Replicate":
        request.kind, request.commit_index = "append", data["commitIndex"]
        request.position, request.entries = Position(data["prevIndex"], data["prevTerm"]), data["entries"]
    elif is_pre_vote(message.type, data):
        request.kind = "pre-vote"
    elif message.type == "RequestVote":
        request.kind, request.position = "vote", Position(data["lastLogIndex"], data["lastLogTerm"])
    return request


class SimulatedJournal:
    """As in the real journal, records are written in order, and syncs that are called during a write share the next."""

    def __init__(self, cluster: RandomCluster, node: Node) -> None:
        self._cluster, self._node = cluster, node
        self._unwritten: list[JournalRecord] = []
        self._appended = self._written = 0
        self._is_writing = False
        # The syncs that are waiting, each for this many records.
        self._waiting: list[tuple[int, asyncio.Future[None]]] = []

    def append(self, record: JournalRecord) -> None:
        self._unwritten.append(copy_of(record))
        self._appended += 1

    async def sync(self) -> None:
        if self._written == self._appended:
            return
        synced = self._node.process.create_future()
        self._waiting.append((self._appended, synced))
        if not self._is_writing:
            self._begin_write()
        await synced

    def _begin_write(self) -> None:
        cluster, node = self._cluster, self._node
        records, self._unwritten, self._is_writing = self._unwritten, [], True
        longest_ms = (
            cluster.host.random.choice([50, ELECTION_MAX_MS])
            if cluster.happens(cluster.mix.slow_syncs)
            else 2
        )
        ms = cluster.host.random.random() * longest_ms
        if ms > 2:
            cluster.note("note", node.id, f"begins a sync that takes {round(ms)} ms")
            node.synced_at = cluster.host.now + ms
        node.process.after(ms, self._end_write, records)

    def _end_write(self, records: list[JournalRecord]) -> None:
        disk = self._node.disk
        for record in records:
            match record:
                case {"entry": entry}:
                    disk.log.append(ReplicationLogEntry(**entry))
                case {"cutFrom": index}:
                    del disk.log[index - 1 :]
                case {"commitIndex": index}:
                    disk.commit_index = index
                case {"term": term, "votedFor": voted_for}:
                    disk.term, disk.voted_for = term, voted_for
        self._written, self._is_writing = self._written + len(records), False
        self._cluster.rules.on_saved(self._node)
        for count, synced in self._waiting:
            if count <= self._written and not synced.done():
                synced.set_result(None)
        self._waiting = [(count, synced) for count, synced in self._waiting if count > self._written]
        if self._waiting:
            self._begin_write()


ADAPTER = Adapter(
    # A leader may wait for its next heartbeat, both to go back and to send the entry.
    catch_up_ms=2 * HEARTBEAT_MS,
    entry=lambda index, term: ReplicationLogEntry(index, term, None, None, False),
    value_of=lambda entry: entry.value if entry.key == "k" else None,
    to_wire=rpc_to_wire,
    start=Store,
)
