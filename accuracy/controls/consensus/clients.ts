// What clients ask for: POST /command and the key-value store.

import { node } from '../shared/env.ts';
import { askPeer, type Call, demand, fieldsOf, HttpError, json, type Reply } from '../shared/http.ts';
import { isCount, isText } from '../shared/json.ts';
import type { Leadership } from './leadership.ts';
import type { Outcome } from './machine.ts';
import type { Command } from './messages.ts';
import type { Raft } from './raft.ts';
import { settings } from './settings.ts';

export async function submit(raft: Raft, call: Call): Promise<Reply> {
  const { key, value } = fieldsOf(call);
  demand(isText(key), 'key', 'a non-empty string');
  demand(value !== undefined, 'value', 'present');
  if (!raft.leadership)
    throw new HttpError(421, 'not_leader', "This node isn't the leader.", { leader: raft.leader });
  const { index, term } = await commit(raft.leadership, { op: 'put', key, value });
  return json({ index, term });
}

export async function read(raft: Raft, call: Call): Promise<Reply> {
  const key = keyOf(call);
  if (call.query.get('local') !== 'true') {
    if (!raft.leadership) return forward(raft.leader, call);
    if (!(await raft.leadership.confirm()))
      throw new HttpError(503, 'no_quorum', 'No majority confirmed the leader.');
  }
  return served(raft.machine.read(key));
}

export async function write(raft: Raft, call: Call): Promise<Reply> {
  const command = { key: keyOf(call), ...operationOf(call), ...identityOf(call) };
  if (!raft.leadership) return forward(raft.leader, call);
  return served((await commit(raft.leadership, command)).outcome);
}

async function commit(leadership: Leadership, command: Command) {
  const result = await leadership.propose(command);
  if (!result) throw new HttpError(504, 'timeout', 'The write may or may not take effect.');
  return result;
}

function served({ status, body }: Outcome): Reply {
  return json({ ...body, servedBy: node.id }, status);
}

function keyOf({ name }: Call): string {
  demand(name !== '' && Buffer.byteLength(name) <= 256, 'key', '1 to 256 bytes long');
  return name;
}

function operationOf(call: Call): Omit<Command, 'key'> {
  if (call.req.method === 'DELETE') return { op: 'delete' };
  const { value, expected, append } = fieldsOf(call);
  if (call.req.method === 'POST') {
    demand(typeof append === 'string', 'append', 'a string');
    return { op: 'append', value: append };
  }
  demand(value !== undefined, 'value', 'present');
  return expected === undefined ? { op: 'put', value } : { op: 'cas', value, expected };
}

function identityOf({ req }: Call): Pick<Command, 'clientId' | 'requestId'> {
  const { 'x-client-id': clientId, 'x-request-id': requestId } = req.headers;
  if (clientId === undefined && requestId === undefined) return {};
  demand(
    isText(clientId) && /^[!-~]{1,256}$/.test(clientId),
    'X-Client-Id',
    '1 to 256 ASCII characters, no spaces',
  );
  demand(
    isText(requestId) && /^\d+$/.test(requestId) && isCount(Number(requestId)),
    'X-Request-Id',
    'a whole number',
  );
  return { clientId, requestId: Number(requestId) };
}

async function forward(leader: string | null, { req, body }: Call): Promise<Reply> {
  if (!leader || req.headers['x-forwarded-by'] !== undefined) {
    throw new HttpError(503, 'no_leader', "This node isn't the leader and can't forward the request.");
  }
  const headers: Record<string, string> = { 'x-forwarded-by': node.id };
  for (const name of ['x-session-token', 'x-client-id', 'x-request-id']) {
    const value = req.headers[name];
    if (isText(value)) headers[name] = value;
  }
  const outgoing = { method: req.method ?? 'GET', path: req.url ?? '/', body, headers };
  // The leader may use up the whole request timeout, and its verdict still has to travel back.
  const reply = await askPeer(leader, outgoing, settings.requestTimeoutMs + settings.rpcTimeoutMs);
  if (!reply) throw new HttpError(504, 'timeout', "The leader didn't respond.");
  return reply;
}
