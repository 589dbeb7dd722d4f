import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { ODD_ID, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'worker-works',
  property: 'A worker completes one task after another',
  hints: [
    "What was the worker's last request, and what did the broker respond?",
    'The broker might not be up yet, and a 204 has no task. An id can have any characters, so percent-encode it in a path.',
  ],
  services: ['broker', 'worker1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    for (const payload of ['soup', ODD_ID, 0, false, '', null]) {
      const { id } = await queue.add(payload, context.unique(payload === ODD_ID ? ODD_ID : 'task'));
      const done = await queue.expectCompleted(`worker1 completes ${id}`, [id]);
      context.expectEqual(done.get(id)?.result ?? null, payload, `the result of ${id}`);
    }
  },
});
