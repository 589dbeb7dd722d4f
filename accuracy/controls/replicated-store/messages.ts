// How this node answers the other nodes.
import { demand, type Fields, isCount, isFields, refuse } from '../store-shared/http.ts';
import { ballot, type Entry, log, persist, termAt } from './journal.ts';
import { accept, batchAfter, enterTerm, me, postponeElection, rpc } from './node.ts';
import { ID, PEERS } from './settings.ts';

/** Checks the data and returns the action, so that a malformed message can't change the term. */
type Handler = (data: Fields, from: string) => () => Fields;

let syncing = false;

function number(data: Fields, name: string): number {
  const value = data[name];
  demand(isCount(value), `"${name}" must be a whole number.`);
  return value;
}

function areEntries(list: unknown, prevIndex: number): list is Entry[] {
  const fits = (x: unknown, i: number) =>
    isFields(x) &&
    x.index === prevIndex + i + 1 &&
    isCount(x.term) &&
    (x.key === null || typeof x.key === 'string');
  return Array.isArray(list) && list.every(fits);
}

function follow(leader: string, leaderLastLogIndex: number): void {
  Object.assign(me, { role: 'follower', leader, leaderLastLogIndex, heardAt: performance.now() });
  postponeElection();
}

async function catchUp(leader: string): Promise<void> {
  if (syncing) return;
  const prevIndex = me.matched;
  syncing = true;
  const answer = await rpc(leader, 'Sync', { from: prevIndex + 1 });
  syncing = false;
  if (answer && areEntries(answer.entries, prevIndex) && isCount(answer.commitIndex)) {
    accept(prevIndex, answer.entries, answer.commitIndex);
  }
}

const requestVote: Handler = (data, from) => {
  const [index, term] = [number(data, 'lastLogIndex'), number(data, 'lastLogTerm')];
  return () => {
    const behind = (term - (termAt(log.length) ?? 0) || index - log.length) < 0;
    if (behind || (ballot.vote ?? from) !== from) return { granted: false };
    persist({ term: ballot.term, vote: from });
    postponeElection();
    return { granted: true };
  };
};

const heartbeat: Handler = (data, from) => {
  const [commitIndex, lastLogIndex] = [number(data, 'commitIndex'), number(data, 'lastLogIndex')];
  return () => {
    follow(from, lastLogIndex);
    accept(0, [], commitIndex);
    if (me.matched < lastLogIndex) void catchUp(from);
    return { ok: true, lastLogIndex: log.length };
  };
};

const replicate: Handler = (data, from) => {
  const [prevIndex, prevTerm] = [number(data, 'prevIndex'), number(data, 'prevTerm')];
  const commitIndex = number(data, 'commitIndex');
  const { entries } = data;
  demand(areEntries(entries, prevIndex), '"entries" must be the entries that follow "prevIndex".');
  return () => {
    follow(from, Math.max(me.leader ? me.leaderLastLogIndex : 0, prevIndex + entries.length));
    const ok = termAt(prevIndex) === prevTerm;
    if (ok) accept(prevIndex, entries, commitIndex);
    return { ok, lastLogIndex: log.length };
  };
};

const sync: Handler = (data) => {
  const from = number(data, 'from');
  demand(from >= 1, '"from" must be 1 or higher.');
  return () => {
    if (me.role !== 'leader') refuse(503, 'no_leader', "This node isn't the leader.");
    return { entries: batchAfter(from - 1), commitIndex: me.commitIndex };
  };
};

const handlers = new Map<unknown, Handler>([
  ['RequestVote', requestVote],
  ['Heartbeat', heartbeat],
  ['Replicate', replicate],
  ['Sync', sync],
  ['LastLogIndex', () => () => ({ lastLogIndex: log.length })],
]);

export function receive(message: Fields): Fields {
  const { type, from, to, data } = message;
  demand(typeof to === 'string', '"to" must be a string.');
  if (to !== ID) refuse(400, 'wrong_node', `This is ${ID}.`);
  const handler = handlers.get(type);
  demand(handler, '"type" is unknown.');
  demand(typeof from === 'string' && PEERS.has(from), '"from" must be a peer.');
  demand(isFields(data), '"data" must be an object.');
  const term = number(message, 'term');
  const act = handler(data, from);
  enterTerm(term);
  const refusal = type === 'RequestVote' ? { granted: false } : { ok: false, lastLogIndex: log.length };
  const answer = term < ballot.term ? refusal : act();
  return { type: `${type}Response`, term: ballot.term, from: ID, to: from, data: answer };
}
