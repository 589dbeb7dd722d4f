import assert from 'node:assert/strict';
import { KeyValues } from '../../../../lessons/consensus/key-values.ts';
import { NODES, without } from '../../../../lessons/consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../../../lessons/consensus/settings.ts';
import { type BadRequest, expectRefused } from '../../../../lessons/shared/bad-requests.ts';
import { Cluster } from '../../../../lessons/shared/cluster.ts';
import type { UncheckedJson } from '../../../../src/machine/json.ts';
import type { CheckContext, NodeResponse } from '../../../../src/verify/check.ts';
import type { Case, CaseGroup } from './case.ts';

const COMMAND = { key: 'k', value: 1 };

const VOTE = {
  type: 'RequestVote',
  term: 0,
  from: 'node2',
  to: 'node1',
  data: { lastLogIndex: 0, lastLogTerm: 0 },
};

function appendOf(entries: unknown): object {
  return {
    ...VOTE,
    type: 'AppendEntries',
    data: { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 },
  };
}

const BAD_MESSAGES = [
  { ...VOTE, from: 'stranger' },
  { ...VOTE, type: 'InstallSnapshot', data: {} },
  { ...VOTE, type: 'RequestVoteResponse', data: { voteGranted: true } },
  { ...VOTE, term: -1 },
  { ...VOTE, data: { lastLogIndex: '0', lastLogTerm: 0 } },
  appendOf(1),
  appendOf([{ index: 2, term: 1, command: null }]),
  appendOf([{ index: 1, term: 1, command: { op: 'x', key: 'k' } }]),
];

/** For node1. */
const BAD_REQUESTS: BadRequest[] = [
  ['PUT', '/kv/bad', undefined, 400, 'bad_json'],
  ['PUT', '/kv/bad', `{"value":${'['.repeat(191)}${']'.repeat(191)}}`, 400, 'bad_request'],
  ['PUT', '/kv/bad', { value: 'x'.repeat(1024 * 1024) }, 413, 'too_large'],
  ['GET', '/kv/bad?local=maybe', undefined, 400, 'bad_request'],
  ['POST', '/command', { key: '' }, 400, 'bad_request'],
  ['GET', '/log?from=x', undefined, 400, 'bad_request'],
  ['PUT', '/status', {}, 405, 'method_not_allowed'],
  ['POST', '/raft', { ...VOTE, to: 'node2' }, 400, 'wrong_node'],
  ...BAD_MESSAGES.map((message): BadRequest => ['POST', '/raft', message, 400, 'bad_request']),
];

const BAD_HEADERS: Record<string, string>[] = [
  { 'X-Client-Id': 'c' },
  { 'X-Request-Id': '1' },
  { 'X-Client-Id': 'c', 'X-Request-Id': '-1' },
  { 'X-Client-Id': 'a b', 'X-Request-Id': '1' },
];

async function bodyOf(context: CheckContext, node: string, path: string): Promise<UncheckedJson> {
  return (await context.node(node).call('GET', path)).body;
}

function assertResponse({ status, body }: NodeResponse, expected: number, fields: object = {}): void {
  assert.partialDeepStrictEqual({ status, body }, { status: expected, body: fields });
}

/** What the two languages have to agree on. */
const encodings: Case = {
  name: 'returns the same value and version at every node, even with half a surrogate pair',
  ...withElections,
  async run(context) {
    const store = new KeyValues(context);
    await new Cluster(context, NODES).leader();
    for (const node of NODES) {
      const key = `ü/${node}`;
      const value = { n: [1, null, '\ud800'] };
      const written = (await store.put(node, key, value)).body;
      assert.deepEqual([written.key, written.value], [key, value]);
      for (const other of NODES) {
        const read = (await store.get(other, key)).body;
        assert.deepEqual([read.value, read.version], [value, written.version]);
      }
    }
  },
};

const details: Case[] = [
  {
    name: 'shows the same leader in /status and /health, and a part of its log',
    ...withElections,
    async run(context) {
      const { node: leader, term } = await new Cluster(context, NODES).leader();
      await new KeyValues(context).write(leader, 'k', 1);
      await context.elapse(ELECTION_MAX_MS);
      for (const node of NODES) {
        const state = node === leader ? 'leader' : 'follower';
        const status = { state, leader, currentTerm: term, lastLogTerm: term, lastApplied: 2 };
        assert.partialDeepStrictEqual(await bodyOf(context, node, '/status'), status);
        assert.partialDeepStrictEqual(await bodyOf(context, node, '/health'), { role: state, term, leader });
        assert.deepEqual(await bodyOf(context, node, '/log?from=1&limit=1'), [
          { index: 1, term, command: null },
        ]);
      }
    },
  },
  {
    name: 'says whether a key exists after a mismatch, and knows that 1.0 is 1',
    ...withElections,
    async run(context) {
      const { node: leader } = await new Cluster(context, NODES).leader();
      const follower = context.node(without(leader)[0]!);
      const put = (raw: string) => follower.call('PUT', '/kv/lock', undefined, { raw });
      assertResponse(await put('{"value":1,"expected":2}'), 409, { value: null, exists: false });
      assertResponse(await put('{"value":1,"expected":null}'), 200);
      assertResponse(await put('{"value":2,"expected":null}'), 409, { value: 1, exists: true });
      assertResponse(await put('{"value":2,"expected":1.0}'), 200);
      assertResponse(await follower.call('POST', '/kv/lock', { append: 'x' }), 409, { error: 'mismatch' });
    },
  },
  {
    name: 'gives a repeated request the same response, even after a change of leader',
    ...withElections,
    async run(context) {
      const store = new KeyValues(context);
      const cluster = new Cluster(context, NODES);
      const old = await cluster.leader();
      const follower = without(old.node)[0]!;
      const append = (node: string, request: number) =>
        store.append(node, 'once', 'a', { numbered: { client: 'c', request } });
      const first = (await append(follower, 1)).body;
      assert.deepEqual((await append(old.node, 1)).body, first);
      await context.faults.kill(old.node);
      const next = await cluster.successorOf(old);
      assert.deepEqual((await append(follower, 1)).body, { ...first, servedBy: next.node });
      assertResponse(await append(follower, 2), 200, { value: 'aa' });
      assertResponse(await append(follower, 1), 409, { error: 'stale_request' });
    },
  },
  {
    name: 'sends clients to the leader, or says that no leader is known',
    ...withElections,
    async run(context) {
      const cluster = new Cluster(context, NODES);
      const { node: leader } = await cluster.leader();
      const follower = context.node(without(leader)[0]!);
      assertResponse(await follower.call('POST', '/command', COMMAND), 421, { error: 'not_leader', leader });
      assertResponse(await context.node(leader).call('POST', '/command', COMMAND), 200, { index: 2 });
      const headers = { 'X-Forwarded-By': leader };
      assert.equal(
        (await follower.call('PUT', '/kv/k', { value: 1 }, { headers })).headers['retry-after'],
        '1',
      );
      for (const node of without(follower.name)) await context.faults.kill(node);
      await cluster.forgetsLeader(follower.name);
      assertResponse(await follower.call('POST', '/command', COMMAND), 421, { leader: null });
      assertResponse(await follower.call('GET', '/kv/k'), 503, { error: 'no_leader' });
    },
  },
  {
    name: 'refuses bad input from clients and from other nodes',
    ...withElections,
    async run(context) {
      await new Cluster(context, NODES).leader();
      for (const request of BAD_REQUESTS) await expectRefused(context, 'node1', request);
      for (const headers of BAD_HEADERS) {
        const response = await context.node('node1').call('PUT', '/kv/bad', { value: 1 }, { headers });
        assertResponse(response, 400, { error: 'bad_request' });
      }
      await expectRefused(context, 'node1', ['GET', '/kv/bad', undefined, 404, 'no_such_key']);
    },
  },
];

const withoutLog: Case = {
  name: 'has an empty log, and takes no commands yet',
  ...withElections,
  async run(context) {
    const { node } = await new Cluster(context, NODES).leader();
    assert.deepEqual(await bodyOf(context, node, '/log'), []);
    assert.partialDeepStrictEqual(await bodyOf(context, node, '/status'), {
      lastLogIndex: 0,
      commitIndex: 0,
    });
    await expectRefused(context, node, ['POST', '/command', {}, 404, 'not_found']);
  },
};

const withoutStore: Case = {
  name: 'logs a command as it was sent, and has no store yet',
  ...withElections,
  async run(context) {
    const { node } = await new Cluster(context, NODES).leader();
    await expectRefused(context, without(node)[0]!, ['POST', '/command', { key: 'k', value: 2 }, 421]);
    assertResponse(await context.node(node).call('POST', '/command', COMMAND), 200);
    const commands = (await bodyOf(context, node, '/log')).map((entry: UncheckedJson) => entry.command);
    assert.deepEqual(commands, [null, COMMAND]);
    await expectRefused(context, node, ['GET', '/kv/k', undefined, 404, 'not_found']);
  },
};

const untouchedStarter: Case = {
  name: "says what's missing, and keeps responding",
  ...withElections,
  async run(context) {
    await context.elapse(2 * ELECTION_MAX_MS);
    assert.match((await context.output('node1')).join('\n'), /not implemented: election-timeout/);
    const response = await context.node('node1').call('POST', '/raft', VOTE);
    assertResponse(response, 500, { message: 'not implemented: request-vote' });
    assert.partialDeepStrictEqual(await bodyOf(context, 'node1', '/health'), {
      role: 'follower',
      leader: null,
    });
  },
};

const solution = { kind: 'snapshot', services: NODES } as const;

export const consensusGroups: CaseGroup[] = [
  {
    session: 8,
    kind: 'starter',
    services: ['node1'],
    title: 'the starter of session 8',
    cases: [untouchedStarter],
  },
  { ...solution, session: 8, title: 'the cluster of session 8', cases: [withoutLog] },
  { ...solution, session: 9, title: 'the cluster of session 9', cases: [withoutStore] },
  { ...solution, session: 10, title: 'the cluster of session 10', cases: [encodings, ...details] },
  {
    ...solution,
    session: 10,
    title: 'a mixed cluster of session 10',
    patterns: ['ts,py'],
    cases: [encodings],
  },
];
