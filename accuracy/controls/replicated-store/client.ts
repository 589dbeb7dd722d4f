// Reads and writes. Nobody wakes a waiting request: it polls until its condition holds.
import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { demand, failure, isCount, ok, type Reply, readValue, refuse } from '../store-shared/http.ts';
import { ballot, log } from './journal.ts';
import { append, copiesOf, heartbeat, isConfirmed } from './leader.ts';
import { applied, leads, MAJORITY, me, OTHERS, rpc } from './node.ts';
import { HEARTBEAT_MS, ID, REQUEST_TIMEOUT_MS, RPC_TIMEOUT_MS, SESSION_WAIT_MS } from './settings.ts';
import { call, pick } from './wire.ts';

const POLL_MS = 4;

const withToken = (reply: Reply, index: number): Reply => ({
  ...reply,
  headers: { 'x-session-token': String(index) },
});

async function until(condition: () => boolean, ms = REQUEST_TIMEOUT_MS): Promise<boolean> {
  const deadline = performance.now() + ms;
  while (!condition() && performance.now() < deadline) await sleep(POLL_MS);
  return condition();
}

/** Like `until`, but gives up as soon as this node's time as the leader is over. */
async function whileLeading(condition: () => boolean): Promise<boolean> {
  const { term } = ballot;
  return (await until(() => !leads(term) || condition())) && leads(term);
}

async function forward(request: IncomingMessage, body?: unknown): Promise<Reply> {
  if (!me.leader || me.leader === ID || 'x-forwarded-by' in request.headers) {
    refuse(
      503,
      me.leader === ID ? 'no_quorum' : 'no_leader',
      "This node can't serve the request or forward it.",
    );
  }
  const headers = {
    ...pick(request, 'x-session-token', 'x-client-id', 'x-request-id'),
    'x-forwarded-by': ID,
  };
  const { method = 'GET', url: path = '/' } = request;
  const reply = await call(me.leader, { method, path, body, headers }, REQUEST_TIMEOUT_MS + RPC_TIMEOUT_MS);
  return reply ?? failure(504, 'timeout', "The leader didn't respond.");
}

function lookUp(key: string): Reply {
  const entry = applied.get(key);
  const found = { key, version: entry?.index ?? 0, servedBy: ID };
  const reply =
    entry && !entry.deleted
      ? ok({ ...found, value: entry.value })
      : failure(404, 'no_such_key', "There's no such key.", found);
  return withToken(reply, me.commitIndex);
}

/** Waits for the whole log, because a write with `ack=one` is acknowledged before it's committed. */
function confirmLeadership(): Promise<boolean> {
  const index = log.length;
  const round = heartbeat();
  return whileLeading(() => isConfirmed(round) && me.commitIndex >= index);
}

async function catchUpWithMajority(): Promise<boolean> {
  const lengths = [log.length];
  let waiting = true;
  const survey = async (id: string) => {
    while (waiting && lengths.length < MAJORITY) {
      const length = (await rpc(id, 'LastLogIndex', {}))?.lastLogIndex;
      if (!isCount(length)) await sleep(HEARTBEAT_MS);
      else return void lengths.push(length);
    }
  };
  OTHERS.forEach(survey);
  const done = await until(
    () => lengths.length >= MAJORITY && me.commitIndex >= Math.max(...lengths.slice(0, MAJORITY)),
  );
  waiting = false;
  return done;
}

async function read(request: IncomingMessage, key: string, level: string, token: number): Promise<Reply> {
  if (level === 'eventual') return lookUp(key);
  if (level === 'session')
    return (await until(() => me.commitIndex >= token, SESSION_WAIT_MS)) ? lookUp(key) : forward(request);
  if (level === 'strong' && me.role !== 'leader') return forward(request);
  const current = await (level === 'strong' ? confirmLeadership() : catchUpWithMajority());
  return current ? lookUp(key) : failure(503, 'no_quorum', "This node can't tell whether it's up to date.");
}

async function write(request: IncomingMessage, key: string, ack: string): Promise<Reply> {
  const value = request.method === 'PUT' ? await readValue(request) : undefined;
  if (me.role !== 'leader') return forward(request, value === undefined ? undefined : { value });
  const copies = ack === 'one' ? 1 : ack === 'all' ? OTHERS.length + 1 : MAJORITY;
  const version = append(key, value);
  if (!(await whileLeading(() => copiesOf(version) >= copies)))
    refuse(504, 'timeout', 'Too few nodes confirmed the write.');
  return withToken(ok({ key, value, version, servedBy: ID }), version);
}

export function wholeNumber(text: string, name: string): number {
  demand(/^\d+$/.test(text) && isCount(Number(text)), `${name} must be a whole number.`);
  return Number(text);
}

export function serveKey(request: IncomingMessage, key: string, query: URLSearchParams): Promise<Reply> {
  const level = query.get('consistency') ?? 'strong';
  const ack = query.get('ack') ?? 'majority';
  demand(['strong', 'quorum', 'session', 'eventual'].includes(level), '"consistency" is unknown.');
  demand(['one', 'majority', 'all'].includes(ack), '"ack" is unknown.');
  const token = wholeNumber(String(request.headers['x-session-token'] ?? 0), 'X-Session-Token');
  return request.method === 'GET' ? read(request, key, level, token) : write(request, key, ack);
}
