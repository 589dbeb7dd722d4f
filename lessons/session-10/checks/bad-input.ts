import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type BadRequest, expectRefused } from '../../shared/bad-requests.ts';
import { Cluster } from '../../shared/cluster.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['PUT', '/kv/bad', '{"value":', 400, 'bad_json'],
  ['PUT', '/kv/bad', {}, 400, 'bad_request'],
  ['PUT', '/kv/bad', [1], 400, 'bad_request'],
  ['POST', '/kv/bad', { value: 'x' }, 400, 'bad_request'],
  ['POST', '/kv/bad', { append: 1 }, 400, 'bad_request'],
  ['PUT', `/kv/${'k'.repeat(257)}`, { value: 1 }, 400, 'bad_request'],
  ['GET', '/nothing-of-the-kind', undefined, 404, 'not_found'],
];

const KEYS = [
  'with spaces',
  'slash/question?and#more&%25',
  'ü日本👩',
  '__proto__',
  'constructor',
  'k'.repeat(200),
];

export const check: Check = {
  id: 'bad-input',
  property:
    'The store takes any key and value, refuses bad input without changing anything, and keeps running',
  hints: [
    'Does the node check the key, the body, and the headers before it acts? And can a key be any string?',
    'The provided code checks all requests, and refuses bad ones with a status that fits. Any other error in your code becomes a 500.',
    'The plumbing refuses bad input before your code sees it. But any string can be a key{, even `__proto__`, so keep them in a `Map`|}, and any JSON can be a value.',
  ],
  chapter: 'promises/store.md#keys',
  services: NODES,
  ...withElections,
  worthKeeping: 'The routes are provided; the check shows learners who change them what broke.',
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    await new Cluster(context, NODES).leader();
    for (const node of NODES) {
      for (const request of BAD_REQUESTS) await expectRefused(context, node, request);
      const headers = { 'x-client-id': 'somebody', 'x-request-id': 'soon' };
      const response = await context.node(node).call('PUT', '/kv/bad', { value: 1 }, { headers });
      context.expectStatus(response, 400, `PUT /kv/bad with X-Request-Id: soon at ${node}`);
    }
    await store.expectGone('node1', 'bad', 'it got nothing but bad input');
    const mark = context.unique('any');
    for (const [n, name] of KEYS.entries()) {
      // Every JavaScript object already has properties with these two names.
      const key = ['__proto__', 'constructor'].includes(name) ? name : `${mark} ${name}`;
      await store.expectGone(NODES[n % NODES.length]!, key, 'it was never written');
      const value = [{ n: [n, null, true] }, null, '', 'ü👩', 0][n % 5];
      await store.write(NODES[n % NODES.length]!, key, value);
      await store.expectValue(NODES[(n + 1) % NODES.length]!, key, value, 'an unusual name');
      await store.erase(NODES[n % NODES.length]!, key);
      await store.expectGone(NODES[(n + 2) % NODES.length]!, key, 'it was deleted');
    }
    context.fact(`${(BAD_REQUESTS.length + 1) * NODES.length} bad requests and ${KEYS.length} unusual keys`);
  },
};
