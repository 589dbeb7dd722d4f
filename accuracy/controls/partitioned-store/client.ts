// Reads and writes. An owner serves a key by asking all of its owners.
import type { IncomingMessage } from 'node:http';
import { failure, ok, peerHeaders, type Reply, refuse } from '../store-shared/http.ts';
import { type Answer, ask } from './peers.ts';
import { owners } from './ring.ts';
import { CLOCK_SKEW_MS, ID, MODE, PEERS, REPLICA_TIMEOUT_MS } from './settings.ts';
import { type Entry, merge, state } from './state.ts';

const queues = new Map<string, Promise<unknown>>();

const needed = (nodes: string[]) => (MODE === 'cp' ? Math.floor(nodes.length / 2) + 1 : 1);

/** Waits for all calls to end, or in cp mode only until `enough` of them have a result. */
function gather<T>(calls: Promise<T | null>[], enough: number): Promise<T[]> {
  return new Promise((resolve) => {
    const results: T[] = [];
    const counted = calls.map(async (call) => {
      const result = await call;
      if (result) results.push(result);
      if (MODE === 'cp' && results.length >= enough) resolve([...results]);
    });
    Promise.all(counted).then(() => resolve(results));
  });
}

async function survey(key: string): Promise<{ nodes: string[]; answers: Answer[]; known: Entry[] }> {
  const { ring } = state;
  const nodes = owners(ring, key);
  const answers = await gather(
    nodes.map((node) => ask(node, 'read', { key })),
    needed(nodes),
  );
  // If the ring has changed, the nodes that answered may have given the key away.
  if (state.ring !== ring) return survey(key);
  if (answers.length < needed(nodes)) refuse(503, 'no_quorum', 'Too few owners responded.');
  return { nodes, answers, known: answers.flatMap((answer) => answer.entries ?? []) };
}

/** Passes a request on to the first owner that responds. */
export async function forward(request: IncomingMessage, key: string, value: unknown): Promise<Reply> {
  const { method = 'GET', url, headers } = request;
  for (const owner of 'x-forwarded-by' in headers ? [] : owners(state.ring, key)) {
    if (!(await ask(owner, 'read', { key }))) continue;
    try {
      const response = await fetch(`${PEERS.get(owner)}${url}`, {
        method,
        headers: { ...peerHeaders(), 'x-forwarded-by': ID },
        body: value === undefined ? null : JSON.stringify({ value }),
        signal: AbortSignal.timeout(3 * REPLICA_TIMEOUT_MS),
      });
      const { status } = response;
      return { status, body: await response.json(), headers: status === 503 ? { 'retry-after': '1' } : {} };
    } catch {
      refuse(504, 'timeout', "The owner didn't respond.");
    }
  }
  refuse(503, 'no_quorum', 'No owner can be reached.');
}

export async function read(key: string): Promise<Reply> {
  const { known } = await survey(key);
  const entry = known.length > 0 ? known.reduce(merge) : undefined;
  const found = { key, version: entry?.version ?? 0, servedBy: ID };
  if (!entry || entry.deleted) return failure(404, 'no_such_key', "There's no such key.", found);
  return ok({ ...found, value: entry.value });
}

function successor(known: Entry[], key: string, value: unknown): Entry {
  const version = Math.max(0, ...known.map((entry) => entry.version)) + 1;
  const seen = { [ID]: version };
  for (const [node, n] of known.flatMap((entry) => Object.entries(entry.seen)))
    seen[node] = Math.max(seen[node] ?? 0, n);
  const timestamp = Date.now() + CLOCK_SKEW_MS;
  return { key, value: value ?? null, deleted: value === undefined, version, timestamp, writer: ID, seen };
}

async function writeNow(key: string, value: unknown): Promise<Reply> {
  const { nodes, answers, known } = await survey(key);
  if (state.pause || answers.some((answer) => !answer.ok)) refuse(503, 'no_quorum', 'The ring is changing.');
  const entry = successor(known, key, value);
  const calls = nodes.map(async (node) => (await ask(node, 'write', { entries: [entry] }))?.ok ?? null);
  const confirmed = await gather(calls, needed(nodes));
  if (confirmed.length < needed(nodes)) refuse(504, 'timeout', 'Too few owners confirmed the write.');
  return ok({ key, value, version: entry.version, servedBy: ID });
}

/** Deletes if `value` is undefined. Writes to a key take turns, or two would get the same version. */
export function write(key: string, value: unknown): Promise<Reply> {
  const result = (queues.get(key) ?? Promise.resolve()).then(() => writeNow(key, value));
  queues.set(key, Promise.allSettled([result]));
  return result;
}
