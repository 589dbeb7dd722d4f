import assert from 'node:assert/strict';
import { ringPoints, ringRule } from '../../../../lessons/session-03/ring-rule.ts';
import { available, refusing, ring } from '../../../../lessons/session-03/settings.ts';
import { Store } from '../../../../lessons/session-03/store.ts';
import { type BadRequest, expectRefused } from '../../../../lessons/shared/bad-requests.ts';
import { expectPoliteEnd } from '../../../../lessons/shared/polite-end.ts';
import { NODES } from '../../../../lessons/store/nodes.ts';
import type { UncheckedJson } from '../../../../src/machine/json.ts';
import type { CheckContext, NodeResponse } from '../../../../src/verify/check.ts';
import type { Case, CaseGroup } from './case.ts';

const KEYS = Array.from({ length: 20 }, (_, n) => `key-${n}`);

const BAD_REQUESTS: BadRequest[] = [
  ['PUT', '/bad', undefined, 400, 'bad_json'],
  ['PUT', '/bad', `{"value":${'['.repeat(191)}${']'.repeat(191)}}`, 400, 'bad_request'],
  ['PUT', `/${'k'.repeat(257)}`, { value: 1 }, 400, 'bad_request'],
  ['GET', '/%FF', undefined, 400, 'bad_request'],
  ['DELETE', '/_ring', undefined, 400, 'reserved_key'],
  ['GET', '/_owner/_local', undefined, 400, 'reserved_key'],
  ['PUT', '/_ring', { nodes: ['node1', 'node1'] }, 400, 'bad_request'],
  ['PUT', '/_ring', { nodes: ['node1', 'node9'] }, 400, 'bad_request'],
  ['PUT', '/bad', { value: 'x'.repeat(1024 * 1024) }, 413, 'too_large'],
  ['GET', '/a/b', undefined, 404, 'not_found'],
  ['POST', '/_replica/nonsense', {}, 404, 'not_found'],
  ['POST', '/_replica/read', {}, 400, 'bad_request'],
  ['POST', '/_replica/write', { entry: { key: 'bad', value: 1, deleted: 0 } }, 400, 'bad_request'],
  ['POST', '/_replica/copy', { entries: [1] }, 400, 'bad_request'],
  ['POST', '/_replica/stamps', { stamps: [1] }, 400, 'bad_request'],
  ['POST', '/_replica/sums', { from: 'node2', sums: [], ring: 1 }, 400, 'bad_request'],
  [
    'POST',
    '/_replica/ring',
    { step: 'up', id: 'a', startedBy: 'a', ring: { epoch: 1, nodes: ['a'] } },
    400,
    'bad_request',
  ],
];

function ownerOf(key: string, nodes: readonly string[] = NODES): string {
  return ringRule(nodes, { vnodes: 64, replicas: 1 })(key)[0]!;
}

async function bodyOf(context: CheckContext, node: string, path: string): Promise<UncheckedJson> {
  return (await context.node(node).call('GET', path)).body;
}

function assertNoQuorum({ status, body, headers }: NodeResponse): void {
  assert.deepEqual([status, body.error, headers['retry-after']], [503, 'no_quorum', '1']);
}

/** What the two languages have to agree on. */
const encodings: Case[] = [
  {
    name: 'forwards unusual keys, and values with half a surrogate pair',
    settings: ring,
    async run(context) {
      const store = new Store(context);
      const value = { n: [1, null, 'ü', '\ud800'] };
      for (const [index, key] of ['key', 'apple', 'a/b?c#d%25 +', '語'.repeat(85)].entries()) {
        const entry = { key, value, version: 1, servedBy: ownerOf(key) };
        assert.deepEqual((await store.put(NODES[index % 3]!, key, value)).body, entry);
        for (const node of NODES) assert.deepEqual((await store.get(node, key)).body, entry);
      }
    },
  },
  {
    name: "forwards values of almost 1 MiB, however they're escaped",
    settings: ring,
    async run(context) {
      const store = new Store(context);
      const value = 'ü'.repeat(500_000);
      // node1 owns "key", and node2 owns "apple".
      for (const [node, key] of [
        ['node2', 'key'],
        ['node1', 'apple'],
      ] as const) {
        await store.write(node, key, value);
        await store.expectValue(node, key, value, 'a large value');
      }
    },
  },
];

const details: Case[] = [
  {
    name: 'shows its mode, its ring, and the owners of a key',
    settings: ring,
    async run(context) {
      const health = { id: 'node1', status: 'ok', role: 'node', mode: 'cp' };
      assert.partialDeepStrictEqual(await bodyOf(context, 'node1', '/health'), health);
      const { nodes, vnodes, replicas, points } = await bodyOf(context, 'node1', '/_ring');
      assert.deepEqual([nodes, vnodes, replicas], [NODES, 64, 1]);
      assert.deepEqual(points, ringPoints(NODES, 64));
      assert.deepEqual(await bodyOf(context, 'node1', '/_owner/apple'), { key: 'apple', owners: ['node2'] });
    },
  },
  {
    name: 'counts versions one by one, even after a deletion',
    settings: ring,
    async run(context) {
      const store = new Store(context);
      const gone = (version: number) => ({ status: 404, body: { error: 'no_such_key', version } });
      assert.partialDeepStrictEqual(await store.get('node1', 'apple'), gone(0));
      for (const [index, node] of NODES.entries()) {
        assert.equal((await store.write(node, 'apple', index)).version, index + 1);
      }
      const deleted = await context.node('node1').call('DELETE', '/apple');
      assert.deepEqual(deleted.body, { key: 'apple', version: 4, servedBy: 'node2' });
      assert.partialDeepStrictEqual(await store.get('node2', 'apple'), gone(4));
      assert.equal((await store.write('node3', 'apple', 'again')).version, 5);
    },
  },
  {
    name: 'says how many keys moved, and never claims that a moving key is missing',
    settings: ring,
    async run(context) {
      const store = new Store(context);
      const moving = KEYS.filter((key) => ownerOf(key) === 'node3');
      await store.changeRing('node1', ['node2', 'node1']);
      for (const key of KEYS) await store.write('node1', key, key);
      // The delay makes each step of the change long enough for several reads.
      await context.faults.delay(10, 'node2');
      let isChanging = true;
      const keepReading = async (node: string) => {
        for (let turn = 0; isChanging; turn++) {
          const key = moving[turn % moving.length]!;
          const { status, body } = await store.get(node, key);
          if (status !== 503) assert.deepEqual([status, body.value], [200, key]);
          await context.elapse(5);
        }
      };
      const change = async () => {
        const { body } = await context.node('node3').call('PUT', '/_ring', { nodes: NODES });
        isChanging = false;
        assert.deepEqual(body, { moved: moving.length, nodes: NODES });
      };
      await Promise.all([change(), ...NODES.map(keepReading)]);
      assert.equal(await store.changeRing('node2', ['node1', 'node2']), moving.length);
    },
  },
  {
    name: 'names the node that a change of the ring is waiting for',
    settings: ring,
    async run(context) {
      await context.faults.kill('node3');
      const change = { step: 'prepare', id: 'a', startedBy: 'node3', ring: { epoch: 9, nodes: ['node2'] } };
      const node1 = context.node('node1');
      await node1.call('POST', '/_replica/ring', change);
      const refusals = [
        await node1.call('GET', '/key'),
        await node1.call('PUT', '/key', { value: 1 }),
        await node1.call('PUT', '/_ring', { nodes: ['node1'] }),
      ];
      for (const { body } of refusals) assert.match(body.message, /until node3 has finished/);
    },
  },
  {
    name: "remembers after a restart that it isn't on the ring, and forwards requests",
    settings: ring,
    async run(context) {
      const store = new Store(context);
      const two = ['node1', 'node2'];
      const key = KEYS.find((each) => ownerOf(each) === 'node3')!;
      await store.changeRing('node1', two);
      await context.faults.restart('node3');
      assert.deepEqual((await bodyOf(context, 'node3', '/_ring')).nodes, two);
      assert.equal((await store.write('node3', key, 1)).servedBy, ownerOf(key, two));
    },
  },
  {
    name: "refuses requests if a key's only owner is dead, and never forwards twice",
    settings: ring,
    async run(context) {
      const node = context.node('node1');
      const headers = { 'X-Forwarded-By': 'node3' };
      assertNoQuorum(await node.call('PUT', '/apple', { value: 1 }, { headers }));
      await context.faults.kill('node2');
      assertNoQuorum(await node.call('GET', '/apple'));
      assertNoQuorum(await node.call('PUT', '/apple', { value: 1 }));
      assertNoQuorum(await node.call('DELETE', '/apple'));
      assertNoQuorum(await node.call('PUT', '/_ring', { nodes: ['node1', 'node3'] }));
      await context.faults.restart('node2');
      assert.equal((await new Store(context).write('node1', 'apple', 1)).servedBy, 'node2');
    },
  },
  {
    name: 'refuses bad input from clients and from other nodes',
    settings: ring,
    async run(context) {
      const owner = ownerOf('bad');
      for (const node of [owner, NODES.find((each) => each !== owner)!]) {
        for (const request of BAD_REQUESTS) await expectRefused(context, node, request);
      }
      const { headers } = await expectRefused(context, 'node1', ['POST', '/bad', {}, 405]);
      assert.equal(headers.allow, 'GET, HEAD, PUT, DELETE');
      assert.partialDeepStrictEqual(await bodyOf(context, 'node1', '/bad'), {
        error: 'no_such_key',
        version: 0,
      });
    },
  },
  {
    name: "refuses a write in the minority outright, so it doesn't use up a version",
    settings: refusing,
    async run(context) {
      const store = new Store(context);
      await store.write('node1', 'account', 'before');
      await context.faults.isolate('node1');
      assertNoQuorum(await store.put('node1', 'account', 'risky'));
      assertNoQuorum(await store.get('node1', 'account'));
      assert.equal((await store.write('node3', 'account', 'after')).version, 2);
      assert.equal((await store.get('node2', 'account')).body.servedBy, 'node2');
    },
  },
  {
    name: 'gives all owners a write that got a 504',
    settings: refusing,
    async run(context) {
      const store = new Store(context);
      const lose = { from: 'node1', path: '/_replica/write', action: 'lose-request', times: 0 } as const;
      const interceptors = await Promise.all(
        ['node2', 'node3'].map((to) => context.proxy.intercept({ ...lose, to })),
      );
      assert.equal((await store.put('node1', 'maybe', 'unconfirmed')).status, 504);
      for (const interceptor of interceptors) await interceptor.remove();
      await store.expectHeld(NODES, 'maybe', 'unconfirmed');
    },
  },
  {
    name: 'lists a deletion that lost to a write, and keeps that list on disk',
    settings: available,
    async run(context) {
      const store = new Store(context);
      // node3's clock is behind, so its deletion loses, although it comes last.
      await context.faults.restart('node3', { settings: { ...available, CLOCK_SKEW_MS: '-60000' } });
      await context.faults.isolate('node3');
      await store.write('node1', 'price', 'earlier');
      await store.write('node3', 'price', 'later');
      await store.erase('node3', 'price');
      await store.write('node3', 'alone', 'no conflict');
      await store.expectGone('node3', 'price', 'deleted there');
      await context.faults.heal();
      await store.expectHeld(NODES, 'alone', 'no conflict');
      await store.expectHeld(NODES, 'price', 'earlier');
      await context.elapse(3 * Number(available.RECONCILE_MS));
      const [first, ...others] = await Promise.all(NODES.map((node) => store.local(node)));
      for (const other of others) assert.deepEqual(other, first);
      assert.equal(first!.get('price')!.version, 2);

      const conflicts = await bodyOf(context, 'node3', '/_conflicts');
      assert.equal(conflicts.length, 1);
      assert.partialDeepStrictEqual(conflicts[0], {
        key: 'price',
        kept: { value: 'earlier', writer: 'node1' },
        lost: { deleted: true, writer: 'node3' },
      });
      assert.match(conflicts[0].reason, /the larger timestamp wins/);
      // A later write isn't a conflict.
      await store.write('node1', 'price', 'after all');
      await context.faults.restart('node3');
      assert.deepEqual(await bodyOf(context, 'node3', '/_conflicts'), conflicts);
    },
  },
  {
    name: "exits with 0 while it's cut off, and keeps what it acknowledged",
    settings: available,
    async run(context) {
      const store = new Store(context);
      await context.faults.isolate('node2');
      await store.write('node2', 'polite', 'kept');
      assert.equal((await context.terminate('node2')).exitCode, 0);
      await context.faults.restart('node2');
      await store.expectValue('node2', 'polite', 'kept', 'written before the stop');
    },
  },
];

const untouchedStarter: Case = {
  name: "responds wherever nothing is missing, and otherwise says what's missing",
  settings: available,
  async run(context) {
    await expectRefused(context, 'node1', ['PUT', '/key', 'no JSON', 400, 'bad_json']);
    await expectRefused(context, 'node1', ['PUT', '/_key', { value: 1 }, 400, 'reserved_key']);
    assert.deepEqual(await bodyOf(context, 'node1', '/_local'), []);
    const { status, body } = await new Store(context).put('node1', 'key', 1);
    assert.deepEqual([status, body], [500, { error: 'internal', message: 'not implemented: build-ring' }]);
    assert.match((await context.output('node1')).join('\n'), /not implemented: build-ring/);
  },
};

const starterWithRing: Case = {
  name: 'stores a key, and needs the next exercise to overwrite it',
  settings: { ...available, REPLICAS: '1' },
  async run(context) {
    const store = new Store(context);
    assert.equal((await store.write('node1', 'key', 1)).version, 1);
    await store.expectValue('node1', 'key', 1, 'written there');
    assert.equal((await store.put('node1', 'key', 2)).body.message, 'not implemented: merge');
  },
};

const stopsInTime: Case = {
  name: 'exits in time after a SIGTERM, however long a request would go on',
  settings: { REQUEST_TIMEOUT_MS: '60000' },
  async run(context) {
    await Promise.all(['node2', 'node3'].map((node) => context.faults.kill(node)));
    const waiting = context.node('node1').try('GET', '/key');
    await context.elapse(100);
    await expectPoliteEnd(context, 'node1');
    await waiting;
  },
};

const solution = { session: 3, kind: 'snapshot', services: NODES } as const;
const starter = { session: 3, kind: 'starter', services: ['node1'] } as const;

export const storeGroups: CaseGroup[] = [
  { ...solution, title: 'the store of session 3', cases: [...encodings, ...details] },
  { ...solution, title: 'a mixed store of session 3', patterns: ['ts,py'], cases: encodings },
  { ...starter, title: 'the starter of session 3', cases: [untouchedStarter] },
  {
    ...starter,
    title: 'the starter of session 3 with a ring',
    solved: 'store/partitioned/ring',
    cases: [starterWithRing],
  },
  { ...solution, session: 4, title: 'the store of session 4', cases: [stopsInTime] },
];
