import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type BadRequest, expectRefused } from '../../shared/bad-requests.ts';
import { brief } from '../../shared/brief.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { check as badBodies } from './bad-bodies.ts';
import { check as badRoutes } from './bad-routes.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['POST', '/task', {}, 400, 'bad_request'],
  ['POST', '/task', { id: 7, data: 1 }, 400, 'bad_request'],
  ['POST', '/lease', {}, 400, 'bad_request'],
  ['POST', '/lease', { worker: 'w', waitMs: 'long' }, 400, 'bad_request'],
  ['GET', '/tasks?status=sleeping', undefined, 400, 'bad_request'],
  ['GET', '/tasks?limit=all', undefined, 400, 'bad_request'],
  ['GET', '/task/unknown', undefined, 404, 'not_found'],
  ['POST', '/task/unknown/extend', { leaseId: 'unknown:1' }, 404, 'not_found'],
];

export const check: Check = {
  id: 'bad-input',
  property: 'The broker refuses bad input, changes nothing, and keeps running',
  hints: [
    'Which status tells the client that the bug is on its side?',
    'The HTTP server turns an HttpError into a response. Any other error becomes a 500. Look for one that your code throws.',
  ],
  chapter: 'fundamentals/03-queue-system.md#bad-input',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const { id } = await queue.add('stays as it is');
    await queue.expectLease('w1', `${id} is waiting`);
    const noLease: BadRequest = ['POST', `/task/${id}/complete`, { result: 1 }, 400, 'bad_request'];
    const before = await queue.stats();
    await badRoutes.run(context);
    await badBodies.run(context);
    for (const request of [...BAD_REQUESTS, noLease]) await expectRefused(context, 'broker', request);
    context.expectEqual(await queue.stats(), before, 'GET /stats after nothing but bad input');
    await survivesDeepNesting(context, queue);
    context.fact('the broker refused bad paths, bodies, and fields, and kept running');
  },
};

/** Deeply nested JSON is still JSON. The broker may accept or refuse it, but it has to keep working. */
async function survivesDeepNesting(context: CheckContext, queue: Queue): Promise<void> {
  const raw = `{"data":${'['.repeat(50_000)}${']'.repeat(50_000)}}`;
  const response = await queue.broker.call('POST', '/task', undefined, { raw });
  context.expect(response.status < 500, {
    expected: 'data nested 50,000 levels deep is accepted (201) or refused (400)',
    seen: `${response.status} ${brief(response.body)}`,
  });
  await queue.tasks();
}
