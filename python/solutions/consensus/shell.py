import asyncio
import random
import sys
import traceback
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from consensus.core import RaftNode, step
from consensus.effects import Effects
from consensus.flow_control import FlowControl, drop_older_requests
from consensus.inputs import ElectionTimeout, HeartbeatTimeout, Input, Propose, Read, Request, Response
from consensus.messages import Command, LogEntry, RaftMessage
from consensus.settings import RaftSettings
from consensus.state_machine import StateMachine
from consensus.storage import RaftStorage
from consensus.waiting_clients import Committed, WaitingClients
from shared.background import in_background
from shared.rpc_client import NoAnswer
from shared.trace import Trace


@dataclass(slots=True)
class _Arrival:
    """An input that's waiting for its turn, and the caller that's waiting for its effects."""

    input: Input
    carried_out: Callable[[Effects], None]
    failed: Callable[[Exception], None]


class Shell:
    """What surrounds the core: the clock, the network, the disk, and randomness. It passes inputs to the core and
    carries out the effects.
    """

    def __init__(
        self,
        node: RaftNode,
        storage: RaftStorage,
        send: Callable[[RaftMessage], Awaitable[RaftMessage]],
        settings: RaftSettings,
        trace: Trace,
    ) -> None:
        """`send` sends a request to another node, and returns its response or raises NoAnswer."""
        # The core's state. Read it, but don't change it.
        self.node = node
        self._storage = storage
        self._send = send
        self._settings = settings
        self._trace = trace
        # @since 9
        self._clients = WaitingClients(settings.request_timeout_ms)
        self._flow_control = FlowControl()
        # @end
        # @since 10
        self.state_machine = StateMachine()
        self._reads: dict[int, asyncio.Future[bool]] = {}
        self._last_read_id = 0
        # @end
        self._arrivals: list[_Arrival] = []
        self._working = False
        self._stopped = False
        self._election_timer: asyncio.TimerHandle | None = None
        self._next_heartbeat: asyncio.TimerHandle | None = None
        self._traced: tuple[str, int, str | None] | None = None

    def start(self) -> None:
        """Starts the timers, and waits for a leader."""
        self._wait_for_leader()
        self._beat()

    def stop(self) -> None:
        self._stopped = True
        for timer in (self._election_timer, self._next_heartbeat):
            if timer is not None:
                timer.cancel()

    async def receive(self, message: RaftMessage) -> RaftMessage | None:
        """Handles a request from another node and returns the response."""
        effects = await self._effects_of(Request(message))
        return effects.reply

    # @since 9
    async def propose(self, command: Command) -> Committed | None:
        """Adds a command to the log, and waits until it's committed and applied.

        Returns:
            None if this node doesn't lead, in which case nothing happened.

        Raises:
            HttpError: 504 `timeout` if the command might be lost.
        """
        loop = asyncio.get_running_loop()
        waiting: asyncio.Future[asyncio.Future[Committed] | None] = loop.create_future()

        def carried_out(effects: Effects) -> None:
            entry = effects.proposed
            _settle(waiting, None if entry is None else self._clients.wait_for(entry))

        self._arrive(Propose(command), carried_out, lambda error: _fail(waiting, error))
        committed = await waiting
        return None if committed is None else await committed

    # @end
    # @since 10
    async def confirm_read(self) -> bool:
        """Whether reading the state machine now would be linearizable. False if in doubt."""
        self._last_read_id += 1
        id = self._last_read_id
        confirmed: asyncio.Future[bool] = asyncio.get_running_loop().create_future()
        self._reads[id] = confirmed
        self._arrive(Read(id), lambda _: None, lambda error: _fail(confirmed, error))
        try:
            async with asyncio.timeout(self._settings.request_timeout_ms / 1000):
                return await confirmed
        except TimeoutError:
            return False
        finally:
            del self._reads[id]

    # @end
    async def sync(self) -> None:
        """Returns when everything in the current state is on disk."""
        await self._storage.sync()

    async def _effects_of(self, input: Input) -> Effects:
        effects: asyncio.Future[Effects] = asyncio.get_running_loop().create_future()
        self._arrive(input, partial(_settle, effects), partial(_fail, effects))
        return await effects

    def _arrive(
        self, input: Input, carried_out: Callable[[Effects], None], failed: Callable[[Exception], None]
    ) -> None:
        if self._stopped:
            return
        self._arrivals.append(_Arrival(input, carried_out, failed))
        if not self._working:
            self._working = True
            in_background(self._work())

    def _happened(self, input: Input) -> None:
        """Handles an input that no caller is waiting for."""
        self._arrive(input, lambda _: None, _print_error)

    # ANCHOR: raft-shell
    async def _work(self) -> None:
        """Passes everything that has arrived to the core, and carries out the effects, starting
        with what must be on disk. Inputs that arrive during the disk write are handled next, all
        together, so that they need only one more write.
        """
        while self._arrivals:
            arrivals, self._arrivals = self._arrivals, []
            steps = self._step_all(arrivals)
            drop_older_requests([effects for _, effects in steps])  # @since 10
            if any(effects.persist for _, effects in steps):
                self._storage.save(self.node)
            await self._storage.sync()
            for arrival, effects in steps:
                self._carry_out(arrival, effects)
            # @since 9
            if self.node.state != "leader":
                self._clients.abandon()
            # @end
            self._trace_state()
        self._working = False

    def _carry_out(self, arrival: _Arrival, effects: Effects) -> None:
        arrival.carried_out(effects)
        for message in effects.send:
            in_background(self._ask(message))
        if effects.reset_election_timer:
            self._wait_for_leader()
        # @since 9
        for entry in effects.apply:
            self._apply(entry)
        # @end
        # @since 10
        for read in effects.reads:
            if read.id in self._reads:
                _settle(self._reads[read.id], read.confirmed)
        # @end

    # ANCHOR_END: raft-shell

    def _step_all(self, arrivals: list[_Arrival]) -> list[tuple[_Arrival, Effects]]:
        """Whatever restarts the election timer also cancels it for now, because a slow disk isn't a silent leader."""
        steps: list[tuple[_Arrival, Effects]] = []
        is_restarted = False
        for arrival in arrivals:
            if is_restarted and isinstance(arrival.input, ElectionTimeout):
                continue
            # The node might have stepped down since the timer fired.
            if isinstance(arrival.input, HeartbeatTimeout) and self.node.state != "leader":
                continue
            if effects := self._step(arrival):
                steps.append((arrival, effects))
                is_restarted = is_restarted or effects.reset_election_timer
        if is_restarted and self._election_timer is not None:
            self._election_timer.cancel()
        return steps

    def _step(self, arrival: _Arrival) -> Effects | None:
        try:
            return step(self.node, arrival.input)
        except Exception as error:
            if isinstance(arrival.input, ElectionTimeout):
                self._wait_for_leader()
            arrival.failed(error)
            return None

    async def _ask(self, message: RaftMessage) -> None:
        """A lost request isn't sent again, because the next heartbeat or election repeats it."""
        message = self._flow_control.limit(message)  # @since 9
        try:
            answer = await self._send(message)
        except NoAnswer:
            self._flow_control.ended(message, "silence")  # @since 9
            return
        self._flow_control.ended(message, "response")  # @since 9
        self._happened(Response(message, answer))

    # ANCHOR: raft-election-timer
    def _wait_for_leader(self) -> None:
        """Restarts the election timer. The time is random, so that two elections rarely start at once."""
        if self._election_timer is not None:
            self._election_timer.cancel()
        if self._stopped:
            return
        timeout_ms = random.uniform(self._settings.election_min_ms, self._settings.election_max_ms)
        loop = asyncio.get_running_loop()
        self._election_timer = loop.call_later(timeout_ms / 1000, self._election_timer_fired)

    def _election_timer_fired(self) -> None:
        self._happened(ElectionTimeout())

    # ANCHOR_END: raft-election-timer

    def _beat(self) -> None:
        if self.node.state == "leader":
            self._happened(HeartbeatTimeout())
        loop = asyncio.get_running_loop()
        self._next_heartbeat = loop.call_later(self._settings.heartbeat_ms / 1000, self._beat)

    # @since 9
    def _apply(self, entry: LogEntry) -> None:
        self._trace.event("apply", {"index": entry.index, "term": entry.term})
        self._trace.say(f"applies entry {entry.index} from term {entry.term}")
        # @since 10
        try:
            outcome = self.state_machine.apply(entry)
            self._clients.committed(Committed(entry.index, entry.term, outcome))
        except Exception as error:
            _print_error(error)
            self._clients.failed(entry.index, error)
        # ~ self._clients.committed(Committed(entry.index, entry.term))
        # @end

    # @end
    def _trace_state(self) -> None:
        seen = (self.node.state, self.node.current_term, self.node.leader)
        if seen == self._traced:
            return
        self._traced = seen
        role, term, leader = seen
        self._trace.role(role, term, leader)


def _settle(future: asyncio.Future[Any], value: Any) -> None:
    """Does nothing if the client has hung up, because then the future is already done."""
    if not future.done():
        future.set_result(value)


def _fail(future: asyncio.Future[Any], error: Exception) -> None:
    if not future.done():
        future.set_exception(error)


def _print_error(error: Exception) -> None:
    traceback.print_exception(error, file=sys.stderr)
