import { isCount } from '../store-shared/http.ts';
import { ballot, log, persist, termAt } from './journal.ts';
import {
  batchAfter,
  commitUpTo,
  enterTerm,
  leads,
  MAJORITY,
  me,
  OTHERS,
  postponeElection,
  rpc,
  stepDown,
} from './node.ts';
import { ELECTION_MAX_MS, ID } from './settings.ts';

/** `sent` is where the next batch starts, and `round` is the latest heartbeat that the node confirmed. */
type Follower = { id: string; sent: number; stored: number; round: number; heardAt: number; busy: boolean };

let followers: Follower[] = [];
let round = 0;

/** Counts this node, too. */
const count = (test: (follower: Follower) => boolean) => 1 + followers.filter(test).length;
export const copiesOf = (index: number) => count((follower) => follower.stored >= index);
export const isConfirmed = (since: number) => count((follower) => follower.round >= since) >= MAJORITY;

function advanceCommit(): void {
  let index = log.length;
  while (index > me.commitIndex && copiesOf(index) < MAJORITY) index--;
  if (termAt(index) === ballot.term) commitUpTo(index);
}

async function replicate(follower: Follower): Promise<void> {
  if (follower.busy || follower.stored >= log.length) return;
  const { term } = ballot;
  const prevIndex = follower.sent;
  const entries = batchAfter(prevIndex);
  follower.busy = true;
  const answer = await rpc(follower.id, 'Replicate', {
    prevIndex,
    prevTerm: termAt(prevIndex),
    entries,
    commitIndex: me.commitIndex,
  });
  follower.busy = false;
  // Without an answer, the next heartbeat tries again.
  if (!answer || !leads(term)) return;
  follower.heardAt = performance.now();
  if (answer.ok) {
    follower.stored = follower.sent = prevIndex + entries.length;
    advanceCommit();
  } else {
    if (prevIndex === 0) return;
    // Skip back a whole term. Sending too much is harmless, because a follower keeps what it has.
    const termStart = log.findIndex((entry) => entry.term === termAt(prevIndex));
    follower.sent = Math.min(termStart, isCount(answer.lastLogIndex) ? answer.lastLogIndex : 0);
  }
  await replicate(follower);
}

/** Deletes if `value` is undefined. Returns the index of the new entry. */
export function append(key: string | null, value: unknown): number {
  persist({
    index: log.length + 1,
    term: ballot.term,
    key,
    value: value ?? null,
    deleted: value === undefined,
  });
  advanceCommit();
  followers.forEach(replicate);
  return log.length;
}

async function beat(follower: Follower, current: number): Promise<void> {
  const answer = await rpc(follower.id, 'Heartbeat', {
    leader: ID,
    commitIndex: me.commitIndex,
    lastLogIndex: log.length,
  });
  if (!answer?.ok) return;
  follower.heardAt = performance.now();
  follower.round = Math.max(follower.round, current);
}

/** Returns the number of this round of heartbeats, for `isConfirmed`. */
export function heartbeat(): number {
  round++;
  for (const follower of me.role === 'leader' ? followers : []) {
    void beat(follower, round);
    void replicate(follower);
  }
  return round;
}

function takeOffice(): void {
  me.role = 'leader';
  me.leader = ID;
  followers = OTHERS.map((id) => ({
    id,
    sent: log.length,
    stored: 0,
    round: 0,
    heardAt: performance.now(),
    busy: false,
  }));
  append(null, null);
  heartbeat();
}

function campaign(): void {
  enterTerm(ballot.term + 1, ID);
  me.role = 'candidate';
  postponeElection();
  let votes = 0;
  const countVote = () => ++votes === MAJORITY && me.role === 'candidate' && takeOffice();
  countVote();
  const mine = { lastLogIndex: log.length, lastLogTerm: termAt(log.length) };
  for (const id of OTHERS) rpc(id, 'RequestVote', mine).then((answer) => answer?.granted && countVote());
}

export function checkTimeouts(): void {
  const now = performance.now();
  if (me.role !== 'leader') {
    if (now >= me.electionAt) campaign();
  } else if (count((follower) => now - follower.heardAt < ELECTION_MAX_MS) < MAJORITY) stepDown();
}
