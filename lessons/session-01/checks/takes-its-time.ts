import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = stageCheck({
  id: 'takes-its-time',
  property: 'A slow message takes its time',
  services: ['node1'],
  async run(context: CheckContext) {
    const slow = { id: context.unique('slow'), type: 'slow', data: { ms: 50 } };
    const { ms } = await new Messages(context).expectReply('node1', slow, slow.data);
    // Timers can be a little early.
    context.expect(ms > 40, {
      expected: 'the reply comes after 50 ms',
      seen: `it took ${Math.round(ms)} ms`,
    });
  },
});
