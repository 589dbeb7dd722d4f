// What this node believes, and the few ways in which that changes.
import { type Fields, isCount, isFields } from '../store-shared/http.ts';
import { ballot, type Entry, log, persist, termAt } from './journal.ts';
import { ELECTION_MAX_MS, ELECTION_MIN_MS, ID, PEERS, RPC_TIMEOUT_MS } from './settings.ts';
import { call } from './wire.ts';

export const OTHERS = [...PEERS.keys()];
export const MAJORITY = Math.floor((OTHERS.length + 1) / 2) + 1;
const BATCH_BYTES = 7 * 2 ** 20;

export const me = {
  role: 'follower' as 'follower' | 'candidate' | 'leader',
  leader: null as string | null,
  /** Entries are applied the moment they're committed, so this is also the applied index. */
  commitIndex: 0,
  /** How far the log is known to match the log of this term's leader. */
  matched: 0,
  leaderLastLogIndex: 0,
  heardAt: null as number | null,
  electionAt: 0,
};
export const applied = new Map<string, Entry>();

export const leads = (term: number) => me.role === 'leader' && ballot.term === term;

export function postponeElection(): void {
  me.electionAt = performance.now() + ELECTION_MIN_MS + Math.random() * (ELECTION_MAX_MS - ELECTION_MIN_MS);
}

export function stepDown(): void {
  if (me.role === 'leader') postponeElection();
  me.role = 'follower';
  me.leader = null;
}

export function enterTerm(term: number, vote: string | null = null): void {
  if (term <= ballot.term) return;
  persist({ term, vote });
  stepDown();
  me.matched = me.commitIndex;
}

export function commitUpTo(index: number): void {
  for (const entry of log.slice(me.commitIndex, index)) {
    if (entry.key !== null) applied.set(entry.key, entry);
    me.commitIndex = entry.index;
  }
}

/** Takes the leader's entries that follow `prevIndex`, up to which the two logs must match. */
export function accept(prevIndex: number, entries: Entry[], commitIndex: number): void {
  const firstNew = entries.findIndex((entry) => termAt(entry.index) !== entry.term);
  if (firstNew >= 0) persist(...entries.slice(firstNew));
  me.matched = Math.max(me.matched, prevIndex + entries.length);
  commitUpTo(Math.min(commitIndex, me.matched));
}

export function batchAfter(index: number): Entry[] {
  let bytes = 0;
  return log.slice(index, index + 256).filter((entry, i) => {
    bytes += Buffer.byteLength(JSON.stringify(entry));
    return i === 0 || bytes <= BATCH_BYTES;
  });
}

/** Resolves to null if there's no response, or if the term has ended in the meantime. */
export async function rpc(to: string, type: string, data: Fields): Promise<Fields | null> {
  const { term } = ballot;
  const message = { type, term, from: ID, to, data };
  const reply = await call(to, { method: 'POST', path: '/_rpc', body: message }, RPC_TIMEOUT_MS);
  const body = reply?.status === 200 ? reply.body : null;
  if (!isFields(body) || !isCount(body.term) || !isFields(body.data)) return null;
  enterTerm(body.term);
  return ballot.term === term ? body.data : null;
}
