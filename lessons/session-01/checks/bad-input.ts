import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectExplained } from '../../shared/bad-requests.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';
import { check as badBodies } from './bad-bodies.ts';
import { check as badRoutes } from './bad-routes.ts';

const envelope = { id: 'x', type: 'echo', from: 'node1', to: 'node2', data: 1 };

/** In each of these, one field of the body is wrong, and the response has to name it. */
const WRONG_FIELDS: [field: string, path: string, body: object][] = [
  ['id', '/message', { ...envelope, id: 7 }],
  ['type', '/message', { ...envelope, type: undefined }],
  ['from', '/message', { ...envelope, from: '' }],
  ['data', '/message', { ...envelope, data: undefined }],
  ['n', '/message', { ...envelope, type: 'add', data: { n: '1' } }],
  ['to', '/send', { type: 'echo', data: 1 }],
  ['deadlineMs', '/send', { to: 'node1', type: 'echo', data: 1, deadlineMs: 'soon' }],
];

export const check: Check = {
  id: 'bad-input',
  property: 'A node refuses bad input, says what was wrong with it, and keeps running',
  hints: [
    "Bad input is the sender's bug. How does the sender find out about it?",
    'The provided server and parse functions refuse bad input with a 4xx. Do they still see every request, and does their error reach the sender unchanged?',
  ],
  chapter: 'fundamentals/02-message-passing.md#bad-input',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const before = (await messages.inbox('node2')).length;
    await badRoutes.run(context);
    await badBodies.run(context);
    for (const [field, path, body] of WRONG_FIELDS)
      await expectExplained(context, 'node2', ['POST', path, body, 400, 'bad_request'], field);
    await expectExplained(context, 'node2', [
      'POST',
      '/message',
      { ...envelope, to: 'node3' },
      400,
      'wrong_node',
    ]);
    const typed = await context.node('node2').call('POST', '/message', undefined, {
      raw: JSON.stringify({ ...envelope, id: context.unique('form') }),
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    });
    context.expectStatus(
      typed,
      200,
      'POST /message with JSON that claims to be a form, as curl -d sends it,',
    );
    const after = (await messages.inbox('node2')).length;
    context.expectEqual(after, before + 1, 'the number of messages in the inbox');
    context.fact('node2 refused bad paths, bodies, and fields, and kept running');
  },
};
