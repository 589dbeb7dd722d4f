import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { type BadRequest, expectRefused } from '../../shared/bad-requests.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['PUT', '/bad', '{"value":', 400, 'bad_json'],
  ['PUT', '/bad', {}, 400, 'bad_request'],
  ['PUT', '/bad', [1], 400, 'bad_request'],
  ['PUT', '/_bad', { value: 1 }, 400, 'reserved_key'],
  // The path belongs to another route, or the key is reserved.
  ['PUT', '/health', { value: 1 }, [400, 405]],
  ['PUT', `/${'k'.repeat(257)}`, { value: 1 }, 400, 'bad_request'],
  ['POST', '/bad', { value: 1 }, 405, 'method_not_allowed'],
  ['GET', '/_log?from=x', undefined, 400, 'bad_request'],
  ['POST', '/_rpc', { type: 'Heartbeat' }, 400, 'bad_request'],
];

const KEYS = ['with spaces', 'slash/question?and#more&%25', 'ü日本👩', 'k'.repeat(200)];

const UNUSUAL_KEY: Hints = [
  'This key is percent-encoded in the path. Is it decoded exactly once, even if the request is forwarded?',
  '',
];

export const check: Check = {
  id: 'bad-input',
  property: 'A node stores any key, refuses bad input without changing anything, and keeps running',
  hints: [
    'Which status tells the client that the bug is on its side?',
    'The provided code checks each request, and throws an HttpError with a status that fits. Any other error in your code becomes a 500.',
    "The plumbing checks each request before it calls your code. An error that your code doesn't catch becomes a 500.",
  ],
  chapter: 'promises/store.md#keys',
  services: NODES,
  ...withElections,
  worthKeeping: 'The routes are given; the check shows learners who change them what broke.',
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    await cluster.leader();
    const before = await cluster.logsAgree();
    for (const node of NODES) {
      for (const request of BAD_REQUESTS) await expectRefused(context, node, request);
    }
    const after = await cluster.logsAgree();
    context.expectEqual(after.length, before.length, 'the length of the log after nothing but bad input');
    const mark = context.unique('any');
    for (const [n, name] of KEYS.entries()) {
      const key = `${mark} ${name}`;
      await withHints(UNUSUAL_KEY, async () => {
        await store.write(NODES[n % 3]!, key, { n: [n, null] });
        await store.expectValue(NODES[(n + 1) % 3]!, key, { n: [n, null] }, 'an unusual name');
      });
    }
    context.fact(`${BAD_REQUESTS.length * NODES.length} bad requests and ${KEYS.length} unusual keys`);
  },
};
