import { expectObjectsOnly, expectRefused, expectTooLarge } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'bad-bodies',
  property: "The broker refuses a body that's too large, or isn't a JSON object",
  services: ['broker'],
  settings: longTimeouts,
  async run(context) {
    await expectObjectsOnly(context, 'broker', ['/task', '/lease']);
    await expectRefused(context, 'broker', [
      'POST',
      '/task',
      Buffer.from('{"data":"\xff"}', 'latin1'),
      400,
      'bad_json',
    ]);
    await expectTooLarge(context, 'broker', '/task');
    // A result can be longer than any payload. This task doesn't exist, so the report changes nothing.
    const report = { leaseId: 'unknown:1', result: 'x'.repeat(2 * 1024 * 1024) };
    const response = await context.node('broker').call('POST', '/task/unknown/complete', report);
    context.expectStatus(response, 404, 'a report of 2 MiB about an unknown task');
  },
});
