import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type BadRequest, expectRefused, expectTooLarge } from '../../shared/bad-requests.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['PUT', '/bad', '{"value":', 400, 'bad_json'],
  ['PUT', '/bad', 'value', 400, 'bad_json'],
  ['PUT', '/bad', {}, 400, 'bad_request'],
  ['PUT', '/bad', [1], 400, 'bad_request'],
  ['PUT', '/_ring', { nodes: 'node1' }, 400, 'bad_request'],
  ['PUT', '/_ring', { nodes: [] }, 400, 'bad_request'],
  ['POST', '/bad', { value: 1 }, 405, 'method_not_allowed'],
];

export const check: Check = {
  id: 'bad-input',
  property: 'A node refuses bad input, changes nothing, and keeps running',
  hints: [
    'Which status tells the client that the bug is on its side?',
    'The provided code checks each request, and throws an HttpError with a status that fits. Any other error in your code becomes a 500.',
  ],
  chapter: 'promises/store.md#keys',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    for (const node of NODES) {
      for (const request of BAD_REQUESTS) await expectRefused(context, node, request);
      await expectTooLarge(context, node, '/bad', { value: 1 }, 'PUT');
    }
    await store.expectGone('node1', 'bad', 'it got nothing but bad input');
    const key = context.unique('after');
    await store.write('node2', key, 1);
    await store.expectValue('node3', key, 1, 'after nothing but bad input');
    context.fact(`${(BAD_REQUESTS.length + 1) * NODES.length} bad requests, and all nodes kept running`);
  },
};
