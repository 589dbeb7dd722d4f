import type { Check, Trial } from '../../../src/verify/check.ts';
import { type BadRequest, expectRefused, expectTooLarge } from '../../shared/bad-requests.ts';
import { brief } from '../../shared/brief.ts';
import { Queue } from '../queue.ts';
import { calm } from '../settings.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['POST', '/task', '{"data":', 400, 'bad_json'],
  ['POST', '/task', Buffer.from('{"data":"\xff"}', 'latin1'), 400, 'bad_json'],
  ['POST', '/lease', 'worker1', 400, 'bad_json'],
  ['POST', '/task', [1], 400, 'bad_request'],
  ['POST', '/task', {}, 400, 'bad_request'],
  ['POST', '/task', { id: 7, data: 1 }, 400, 'bad_request'],
  ['POST', '/lease', {}, 400, 'bad_request'],
  ['POST', '/lease', { worker: 'w', waitMs: 'long' }, 400, 'bad_request'],
  ['GET', '/nowhere', undefined, 404, 'not_found'],
  ['GET', '/task/unknown', undefined, 404, 'not_found'],
  ['DELETE', '/stats', undefined, 405, 'method_not_allowed'],
];

export const check: Check = {
  id: 'bad-input',
  promise: 'The broker refuses bad input, changes nothing, and keeps running',
  hints: [
    'Which status tells the client that the bug is on its side?',
    'The provided HTTP server turns an HttpError into a response. Any other error becomes a 500. Look for one that your code throws.',
  ],
  chapter: 'fundamentals/03-queue-system.md#bad-input',
  services: ['broker'],
  settings: calm,
  async run(trial: Trial) {
    const queue = new Queue(trial, calm);
    const { id } = await queue.add('stays as it is');
    await queue.expectLease('w1', `${id} is waiting`);
    const noLease: BadRequest = ['POST', `/task/${id}/complete`, { result: 1 }, 400, 'bad_request'];
    const before = await queue.stats();
    for (const request of [...BAD_REQUESTS, noLease]) {
      const { status, headers } = await expectRefused(trial, 'broker', request);
      trial.expect(status !== 405 || /\bGET\b/.test(headers.allow ?? ''), {
        expected: 'a 405 has an Allow header that names GET',
        seen: `Allow: ${headers.allow}`,
      });
    }
    await expectTooLarge(trial, 'broker', '/task');
    trial.expectEqual(await queue.stats(), before, 'GET /stats after nothing but bad input');
    await survivesDeepNesting(trial, queue);
    trial.fact(`${BAD_REQUESTS.length + 3} bad requests, and the broker kept running`);
  },
};

/** Deeply nested JSON is still JSON. The broker may accept or refuse it, but it has to keep working. */
async function survivesDeepNesting(trial: Trial, queue: Queue): Promise<void> {
  const raw = `{"data":${'['.repeat(50_000)}${']'.repeat(50_000)}}`;
  const response = await queue.broker.call('POST', '/task', undefined, { raw });
  trial.expect(response.status < 500, {
    expected: 'data nested 50,000 levels deep is accepted (201) or refused (400)',
    seen: `${response.status} ${brief(response.body)}`,
  });
  await queue.tasks();
}
