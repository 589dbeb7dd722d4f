import type { Check, NodeResponse, Trial } from '../../../src/verify/check.ts';
import { type BadRequest, expectRefused, expectTooLarge } from '../../shared/bad-requests.ts';
import { Messages } from '../messages.ts';
import { brisk, NODES } from '../settings.ts';

const envelope = { id: 'x', type: 'echo', from: 'node1', to: 'node2', data: 1 };

const BAD_REQUESTS: BadRequest[] = [
  ['POST', '/message', '{"id":', 400, 'bad_json'],
  ['POST', '/send', 'hello', 400, 'bad_json'],
  ['POST', '/send', undefined, 400, 'bad_json'],
  ['POST', '/message', [envelope], 400, 'bad_request'],
  ['POST', '/message', { ...envelope, to: 'node3' }, 400, 'wrong_node'],
  ['GET', '/nowhere', undefined, 404, 'not_found'],
  ['DELETE', '/inbox', undefined, 405, 'method_not_allowed'],
];

/** In each of these, one field of the body is wrong, and the response has to name it. */
const WRONG_FIELDS: [field: string, path: string, body: object][] = [
  ['id', '/message', { ...envelope, id: 7 }],
  ['type', '/message', { ...envelope, type: undefined }],
  ['to', '/send', { type: 'echo', data: 1 }],
  ['deadlineMs', '/send', { to: 'node1', type: 'echo', data: 1, deadlineMs: 'soon' }],
];

export const check: Check = {
  id: 'bad-input',
  promise: 'A node refuses bad input, says what was wrong with it, and keeps running',
  hints: [
    "Bad input is the sender's bug. How does the sender find out about it?",
    'The provided server and parse functions refuse bad input with a 4xx. Do they still see every request, and does their error reach the sender unchanged?',
  ],
  chapter: 'fundamentals/02-message-passing.md#bad-input',
  services: NODES,
  settings: brisk,
  async run(trial: Trial) {
    const messages = new Messages(trial);
    const before = (await messages.inbox('node2')).length;
    for (const request of BAD_REQUESTS) {
      const response = await expectRefused(trial, 'node2', request);
      expectReason(trial, response);
      const allow = response.headers.allow ?? '(none)';
      trial.expect(response.status !== 405 || allow.includes('GET'), {
        expected: 'a 405 has an Allow header that names GET',
        seen: `Allow: ${allow}`,
      });
    }
    for (const [field, path, body] of WRONG_FIELDS) {
      const response = await expectRefused(trial, 'node2', ['POST', path, body, 400, 'bad_request']);
      expectReason(trial, response, field);
    }
    await expectTooLarge(trial, 'node2', '/message', envelope);
    const typed = await trial.node('node2').call('POST', '/message', undefined, {
      raw: JSON.stringify({ ...envelope, id: trial.unique('form') }),
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    });
    trial.expectStatus(typed, 200, 'POST /message with JSON that claims to be a form, as curl -d sends it');
    const after = (await messages.inbox('node2')).length;
    trial.expectEqual(after, before + 1, 'the number of messages in the inbox');
    trial.fact(`${BAD_REQUESTS.length + WRONG_FIELDS.length + 1} bad requests, and node2 kept running`);
  },
};

function expectReason(trial: Trial, { body }: NodeResponse, field = ''): void {
  trial.expect(typeof body?.message === 'string' && body.message.includes(field), {
    expected: `the message says what's wrong${field && ` and names the field "${field}"`}`,
    seen: JSON.stringify(body),
  });
}
