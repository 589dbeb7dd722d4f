import type { Forwarder } from '../shared/forwarder.ts';
import { HttpError } from '../shared/http-error.ts';
import type { HttpAnswer, HttpRequest, Route } from '../shared/http-server.ts';
import { objectBody, valueField } from '../shared/json-body.ts';
import { type Reader, retryRead } from '../shared/retry-read.ts';
import { parseAppended, parseClient, parseKey, parseLocal } from './kv-request.ts';
import type { Command } from './messages.ts';
import type { Shell } from './shell.ts';
import type { Held, Outcome } from './state-machine.ts';

/** What clients can request from the key-value store, through any node. */
export function kvRoutes(shell: Shell, forwarder: Forwarder): Route[] {
  const { node, stateMachine } = shell;

  /** Forwards a request to the leader, but only once, so that it can't go around in circles. */
  const forward = (request: HttpRequest): Promise<HttpAnswer> => {
    const by = request.headers['x-forwarded-by'];
    if (by !== undefined) throw noLeader(`${by} thinks that ${node.id} leads, but it doesn't.`);
    const { leader } = node;
    if (leader === null || leader === node.id) throw noLeader(`${node.id} has no leader right now.`);
    return forwarder.forward(leader, request);
  };

  const change = async (request: HttpRequest, command: Command): Promise<HttpAnswer> => {
    const committed = await shell.propose({ ...command, ...parseClient(request.headers) });
    if (committed === null) return forward(request);
    if (!committed.outcome) throw new Error(`apply returned no outcome for entry ${committed.index}`);
    return outcomeAnswer(command.key, committed.outcome);
  };

  const outcomeAnswer = (key: string, { result, held }: Outcome): HttpAnswer => {
    if (result === 'done') return found(key, held);
    const messages = {
      mismatch: `"${key}" holds a different value.`,
      stale_request: 'This client has already made a later request.',
    };
    const current = result === 'mismatch' ? held : {};
    return { status: 409, body: { error: result, message: messages[result], key, ...current } };
  };

  const found = (key: string, { value, exists, version }: Held): HttpAnswer => {
    const body = exists ? { key, value, version } : { key, version };
    return { status: 200, body: { ...body, servedBy: node.id } };
  };

  // ANCHOR: raft-kv-get
  /** Resolves to undefined if only the leader can respond. */
  const readHere = async (request: HttpRequest): Promise<HttpAnswer | undefined> => {
    const key = parseKey(request.params.key ?? '');
    if (!parseLocal(request.query)) {
      const led = node.state === 'leader';
      if (!(await shell.confirmRead())) {
        if (!led) return undefined;
        throw noQuorum(`No majority confirmed in time that ${node.id} leads.`);
      }
    }
    const held = stateMachine.get(key);
    if (held.exists) return found(key, held);
    const message = `There's no key "${key}".`;
    return { status: 404, body: { error: 'no_such_key', message, key, version: 0, servedBy: node.id } };
  };
  // ANCHOR_END: raft-kv-get

  const reader: Reader = { readHere, forward, leader: () => node.leader, timeoutMs: forwarder.timeoutMs };
  const get = (request: HttpRequest) => retryRead(reader, request);

  const put = async (request: HttpRequest): Promise<HttpAnswer> => {
    const key = parseKey(request.params.key ?? '');
    const body = objectBody(request.body);
    const value = valueField(body, 'value');
    if (!Object.hasOwn(body, 'expected')) return change(request, { op: 'put', key, value });
    return change(request, { op: 'cas', key, value, expected: valueField(body, 'expected') });
  };

  const remove = async (request: HttpRequest): Promise<HttpAnswer> => {
    return change(request, { op: 'delete', key: parseKey(request.params.key ?? '') });
  };

  const append = async (request: HttpRequest): Promise<HttpAnswer> => {
    const key = parseKey(request.params.key ?? '');
    return change(request, { op: 'append', key, value: parseAppended(request.body) });
  };

  return [
    { method: 'GET', path: '/kv/:key', handle: get },
    { method: 'PUT', path: '/kv/:key', handle: put },
    { method: 'DELETE', path: '/kv/:key', handle: remove },
    { method: 'POST', path: '/kv/:key', handle: append },
  ];
}

/** 503 `no_leader`: no leader is known right now, so the request had no effect. */
function noLeader(message: string): HttpError {
  return new HttpError(503, 'no_leader', message);
}

/** 503 `no_quorum`: too few nodes can be reached, so the request had no effect. */
function noQuorum(message: string): HttpError {
  return new HttpError(503, 'no_quorum', message);
}
