/** A change to a line that learners write, after which nobody can see a difference. */
interface Equivalent {
  /** Under the language's code folder: `messaging/retry.ts`. */
  file: string;
  /** As `npm run accuracy -- mutants --generate` prints it. */
  change: string;
  /** Why a client, a peer, or a restart can't see it. */
  why: string;
}

const FORGETS =
  'The contract says that a node remembers at least 10,000 messages, so it may also remember them all.';
const EXACTLY = 'Time passes between two looks at the clock, so they never differ by exactly that much.';
const ALREADY_EQUAL = 'The line before it has already handled equal values.';
const BOTH_OR_NEITHER =
  'A command has both or neither. A request with only one of the two headers gets a 400.';
const NEXT_HEARTBEAT =
  'The next heartbeat begins the round. The contract allows that, even if the read takes a little longer.';
const SENT_AGAIN = 'The leader sends the same entries again, which does no harm.';
const ONLY_COSTS =
  "The leader sends more requests under load. The contract sets no limit on that for a learner's node.";
const UNKNOWN_LEASE =
  "Before the response, nobody knows the lease's id, so the task stays as it is unless a write to the disk takes longer than a whole lease.";
const HISTORY_NEVER_FAILS =
  "The history is sent without an error, even if the client is gone, so nobody looks at `last` before it's over.";
const ASKS_ITSELF = 'The node that asks is one of the owners, so in mode ap, at least one always responds.';
const IS_MEMBER = 'The provided code calls leave only for a member of the room, so the room exists.';
const OPEN = 'The contract leaves open whether a completed task keeps an earlier error.';
const SAME_RECORD = 'A repeated report writes the same record again, and the journal keeps the last one.';
const NOTHING_TO_SAVE = 'The storage writes only what has changed, so asking it more often does no harm.';

export const EQUIVALENT: readonly Equivalent[] = [
  { file: 'messaging/inbox.ts', change: 'this.#forgetOldest(); → ;', why: FORGETS },
  { file: 'messaging/inbox.py', change: 'self._forget_oldest() → pass', why: FORGETS },
  { file: 'messaging/inbox.ts', change: 'this.#forgetOldest(); → one step later', why: FORGETS },
  { file: 'messaging/inbox.py', change: 'self._forget_oldest() → one step later', why: FORGETS },
  {
    file: 'messaging/retry.ts',
    change:
      'if (performance.now() + pause >= deadline) throw new DeadlinePassed(attempts); → if (performance.now() + pause > deadline) throw new DeadlinePassed(attempts);',
    why: EXACTLY,
  },
  {
    file: 'messaging/retry.py',
    change:
      'if time.monotonic() * 1000 + pause >= deadline: → if time.monotonic() * 1000 + pause > deadline:',
    why: EXACTLY,
  },
  {
    file: 'messaging/retry.ts',
    change: 'const pause = backoffMs(attempts - 1, timing); → one step earlier',
    why: 'The pause is only computed earlier. It still comes after the attempt.',
  },
  {
    file: 'messaging/retry.py',
    change: 'await asyncio.sleep(pause / 1000) → one step later',
    why: 'Nobody looks at the number of attempts during the pause.',
  },
  {
    file: 'workqueue/broker.ts',
    change: 'if (known === undefined) this.#tasks.add(entry); → if (true) this.#tasks.add(entry);',
    why: 'Adding the same task again replaces it with itself.',
  },
  {
    file: 'workqueue/broker.ts',
    change: 'if (result !== undefined) entry.task.result = result; → if (true) entry.task.result = result;',
    why: 'JSON leaves out a field that is undefined.',
  },
  {
    file: 'workqueue/broker.ts',
    change:
      'const grant = { task: { ...entry.task }, leaseId: lease.id, expiresAt: lease.expiresAt }; → one step later',
    why: UNKNOWN_LEASE,
  },
  {
    file: 'workqueue/broker.py',
    change: 'grant = Grant(replace(entry.task), lease.id, lease.expires_at) → one step later',
    why: UNKNOWN_LEASE,
  },
  { file: 'workqueue/broker.ts', change: 'delete entry.task.error; → ;', why: OPEN },
  { file: 'workqueue/broker.py', change: 'entry.task.error = None → pass', why: OPEN },
  {
    file: 'store/partitioned/merge.ts',
    change:
      'if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b; → if (a.timestamp !== b.timestamp) return a.timestamp >= b.timestamp ? a : b;',
    why: ALREADY_EQUAL,
  },
  {
    file: 'store/partitioned/merge.ts',
    change: 'return a.writer > b.writer ? a : b; → return a.writer >= b.writer ? a : b;',
    why: 'The same writer never writes twice at the same time, so two equal writers mean the same entry.',
  },
  {
    file: 'store/partitioned/ring.ts',
    change:
      'for (const { node } of [...ring.slice(start), ...ring.slice(0, start)]) { → for (const { node } of [...ring.slice(start), ...ring]) {',
    why: 'Nodes that come up a second time are skipped.',
  },
  {
    file: 'store/replicated/vote.ts',
    change:
      'if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm > voter.lastLogTerm; → if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm >= voter.lastLogTerm;',
    why: ALREADY_EQUAL,
  },
  {
    file: 'store/replicated/write.ts',
    change: 'leadership.sendToFollowers(); → one step later',
    why: 'The followers get the entry a little later. It still needs a majority of disks.',
  },
  {
    file: 'chat/heartbeat.ts',
    change:
      'if (connection.silentMs() > timeoutMs) giveUp(connection); → if (connection.silentMs() >= timeoutMs) giveUp(connection);',
    why: EXACTLY,
  },
  {
    file: 'chat/catch-up.ts',
    change: 'await sendHistory(history); → one step later',
    why: HISTORY_NEVER_FAILS,
  },
  {
    file: 'chat/catch_up.py',
    change: 'await send_history(history) → one step later',
    why: HISTORY_NEVER_FAILS,
  },
  { file: 'chat/catch_up.py', change: 'last = 0 → last = -1', why: 'The first message has the number 1.' },
  {
    file: 'consensus/commit.ts',
    change:
      'for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) { → for (let index = lastIndex(node.log); index >= node.commitIndex; index -= 1) {',
    why: 'In the additional step, commitIndex at most becomes what it already is.',
  },
  {
    file: 'consensus/commit.ts',
    change: 'return; → ;',
    why: 'commitIndex has just become index, so the loop ends anyway.',
  },
  {
    file: 'consensus/replication.ts',
    change:
      'const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex); → const earlier = Math.max(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex);',
    why: "conflictIndex only saves time. Without it, the leader goes back one entry at a time, and that's allowed.",
  },
  {
    file: 'consensus/replication.ts',
    change: 'if (next >= node.nextIndex.get(from)!) return; → if (next > node.nextIndex.get(from)!) return;',
    why: SENT_AGAIN,
  },
  {
    file: 'consensus/reads.ts',
    change: 'sendToAll(node, effects); → ;',
    why: NEXT_HEARTBEAT,
  },
  ...[
    'if (clientId === undefined && requestId === undefined) return this.execute(command, index);',
    'if (false || requestId === undefined) return this.execute(command, index);',
    'if (clientId === undefined || false) return this.execute(command, index);',
  ].map((changed) => ({
    file: 'consensus/state-machine.ts',
    change: `if (clientId === undefined || requestId === undefined) return this.execute(command, index); → ${changed}`,
    why: BOTH_OR_NEITHER,
  })),
  {
    file: 'consensus/state_machine.py',
    change: 'if client_id is None or request_id is None: → if client_id is None and request_id is None:',
    why: BOTH_OR_NEITHER,
  },
  {
    file: 'consensus/state_machine.py',
    change: 'if request_id < last_id: → if request_id <= last_id:',
    why: ALREADY_EQUAL,
  },
  {
    file: 'consensus/state_machine.py',
    change:
      'last_id, last_outcome = self._sessions.get(client_id, (-1, None)) → last_id, last_outcome = self._sessions.get(client_id, (- 2, None))',
    why: 'Any negative number is lower than every request.',
  },
  {
    file: 'consensus/state_machine.py',
    change: 'raise ValueError(f"there is no {op}") → pass',
    why: 'There are no other commands. A request with an unknown one gets a 400.',
  },
  {
    file: 'consensus/reads.py',
    change: 'node.round += 1 → node.round += 2',
    why: 'A round only has to be later than the one before.',
  },
  { file: 'consensus/reads.py', change: 'send_to_all(node, effects) → pass', why: NEXT_HEARTBEAT },
  {
    file: 'consensus/replication.ts',
    change: 'if (matchIndex === known) return; → if (false) return;',
    why: ONLY_COSTS,
  },
  { file: 'consensus/replication.ts', change: 'if (matchIndex === known) return; → ;', why: ONLY_COSTS },
  { file: 'consensus/replication.py', change: 'if match_index == known: return → pass', why: ONLY_COSTS },
  { file: 'consensus/replication.py', change: 'return → pass', why: ONLY_COSTS },
  {
    file: 'consensus/replication.py',
    change: 'if match_index == known: → if match_index <= known:',
    why: 'match_index is never less than known.',
  },
  {
    file: 'consensus/replication.py',
    change: 'if next_index >= node.next_index[peer]: → if next_index > node.next_index[peer]:',
    why: SENT_AGAIN,
  },
  {
    file: 'consensus/election.py',
    change:
      'vote_granted = message.term == node.current_term and is_free and is_up_to_date → vote_granted = message.term >= node.current_term and is_free and is_up_to_date',
    why: "By now, the node has entered the message's term, if that's later.",
  },
  {
    file: 'chat/heartbeat.py',
    change: 'if connection.silent_ms() > timeout_ms: → if connection.silent_ms() >= timeout_ms:',
    why: EXACTLY,
  },
  ...['if ack == "all": → if ack <= "all":', 'if ack == "one": → if ack >= "one":'].map((change) => ({
    file: 'store/replicated/acknowledge.py',
    change,
    why: 'There are only three levels: all, majority, and one, in alphabetical order.',
  })),
  {
    file: 'store/replicated/acknowledge.py',
    change: 'if ack == "one": return True → one step later',
    why: 'The two cases exclude each other, so their order makes no difference.',
  },
  {
    file: 'store/replicated/vote.py',
    change:
      'return request.last_log_term > voter.last_log_term → return request.last_log_term >= voter.last_log_term',
    why: ALREADY_EQUAL,
  },
  {
    file: 'store/replicated/write.py',
    change: 'leadership.send_to_followers() → one step later',
    why: 'The followers get the entry a little later. It still needs a majority of disks.',
  },
  ...['true', 'reachable >= 0'].map((enough) => ({
    file: 'store/partitioned/coordinator.ts',
    change: `return mode === 'cp' ? reachable > owners / 2 : reachable > 0; → return mode === 'cp' ? reachable > owners / 2 : ${enough};`,
    why: ASKS_ITSELF,
  })),
  ...['reachable >= 0', 'reachable > -1'].map((enough) => ({
    file: 'store/partitioned/coordinator.py',
    change: `return reachable > owners / 2 if mode == "cp" else reachable > 0 → return reachable > owners / 2 if mode == "cp" else ${enough}`,
    why: ASKS_ITSELF,
  })),
  ...[
    'const wasThere = members?.delete(connection) === true; → const wasThere = members.delete(connection) === true;',
    'if (members?.size === 0) this.#members.delete(roomId); → if (members.size === 0) this.#members.delete(roomId);',
  ].map((change) => ({ file: 'chat/rooms.ts', change, why: IS_MEMBER })),
  {
    file: 'store/partitioned/coordinator.py',
    change:
      'return reachable > owners / 2 if mode == "cp" else reachable > 0 → return reachable > owners / 2 if mode >= "cp" else reachable > 0',
    why: 'There are only two modes, and "ap" comes before "cp".',
  },
  {
    file: 'store/partitioned/merge.py',
    change: 'return a if a.timestamp > b.timestamp else b → return a if a.timestamp >= b.timestamp else b',
    why: ALREADY_EQUAL,
  },
  {
    file: 'store/partitioned/merge.py',
    change: 'return a if a.writer > b.writer else b → return a if a.writer >= b.writer else b',
    why: 'The same writer never writes twice at the same time, so two equal writers mean the same entry.',
  },
  {
    file: 'store/partitioned/ring.py',
    change: 'if len(owners) == replicas: → if len(owners) >= replicas:',
    why: 'The list grows by one at a time.',
  },
  {
    file: 'consensus/state-machine.ts',
    change:
      "if (last && requestId < last.requestId) return { result: 'stale_request', held: this.get(command.key) }; → if (last && requestId <= last.requestId) return { result: 'stale_request', held: this.get(command.key) };",
    why: ALREADY_EQUAL,
  },
  {
    file: 'messaging/retry.py',
    change: 'if time.monotonic() * 1000 + pause >= deadline: → inside the block of try:',
    why: 'The code after the try is reached only through its except.',
  },
  {
    file: 'workqueue/broker.ts',
    change: 'this.#tasks.changed(entry); → after the block of if (entry.completedBy !== leaseId) {',
    why: SAME_RECORD,
  },
  {
    file: 'workqueue/broker.py',
    change: 'self._tasks.changed(entry) → after the block of if entry.completed_by != lease_id:',
    why: SAME_RECORD,
  },
  {
    file: 'store/partitioned/ring.py',
    change: 'if len(owners) == replicas: → inside the block of if point.node not in owners:',
    why: 'The list grows only in that block.',
  },
  {
    file: 'consensus/election.ts',
    change: 'effects.persist = true; → after the block of if (term > node.currentTerm) {',
    why: NOTHING_TO_SAVE,
  },
  {
    file: 'consensus/election.py',
    change: 'effects.persist = True → after the block of if term > node.current_term:',
    why: NOTHING_TO_SAVE,
  },
  {
    file: 'consensus/replication.ts',
    change: 'effects.persist = true; → after the block of for (const entry of entries) {',
    why: NOTHING_TO_SAVE,
  },
  {
    file: 'consensus/replication.py',
    change: 'effects.persist = True → after the block of for entry in data.entries:',
    why: NOTHING_TO_SAVE,
  },
  {
    file: 'consensus/commit.ts',
    change:
      'return; → after the block of for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) {',
    why: 'Once commitIndex is index, the loop ends anyway.',
  },
];
