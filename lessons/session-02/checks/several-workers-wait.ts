import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { ARRIVES_MS, expectWoken, WAIT_MS } from '../waiting.ts';

export const check = stageCheck({
  id: 'several-workers-wait',
  property: 'If several workers wait, one gets the next task, and the others keep waiting',
  hints: [
    'Three workers are waiting, and one task arrives. What happens to the other two, and what wakes them for the next tasks?',
    'A worker that wakes up and finds no task has to wait again, for the rest of its time.',
  ],
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const addTasks = async () => {
      await context.elapse(ARRIVES_MS);
      await queue.add('soup');
      await context.elapse(ARRIVES_MS);
      await Promise.all([queue.add('pasta'), queue.add('cake')]);
    };
    const woken = ['w1', 'w2', 'w3'].map((worker) =>
      expectWoken(
        context,
        queue.lease(worker, WAIT_MS),
        "there's one for it, even if another worker got the first one",
      ),
    );
    await Promise.all([...woken, addTasks()]);
  },
});
