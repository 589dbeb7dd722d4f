import type { Lesson } from '../../src/verify/authoring.ts';
import { WORK_QUEUE } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 2,
  title: 'The work queue',
  system: 'workqueue',
  stack: '01-queue',
  chapters: ['fundamentals/03-queue-system.md'],
  steps: {
    review: 'In pairs: Why does a retry keep its id? Then ask which questions of the last quiz were hard.',
    concept: 'Producers and consumers; leases; write before you promise',
    diagram:
      '[Producer, broker, and workers](../fundamentals/03-queue-system.md#architecture-diagram). Follow one task, and let each of the three die in turn.',
    demo: 'Write `enqueue` without `sync`. End with the prediction below.',
    exercise: 'Enqueue, lease, complete and fail, expire',
    run: '[Deploy it](../fundamentals/03-queue-system.md#deploy-it): add a fourth worker, and run Compose by hand',
    summary: "There's one broker. What if its disk dies?",
  },
  exercises: [
    { id: 'enqueue', file: 'workqueue/broker', symbol: 'enqueue' },
    { id: 'lease', file: 'workqueue/broker', symbol: 'lease' },
    { id: 'settle', file: 'workqueue/broker', symbol: 'complete' },
    { id: 'expire-leases', file: 'workqueue/broker', symbol: 'expireLeases' },
  ],
  extension: { id: 'ordered-groups', title: 'ordered groups' },
  project: WORK_QUEUE,
  survived: ['promised-is-on-disk', 'worker-dies', 'silent-worker'],
  useIt: {
    text: "Give your broker a task, and then ask what became of it. If you send the same id again, it's still the same task.",
    commands: [
      'dsc call broker POST /task id=greeting data=hello --only id',
      'dsc call broker GET /task/greeting --only status result',
      'dsc call broker GET /stats',
    ],
  },
  breakIt: {
    text: 'A worker dies in the middle of a task.',
    commands: ['dsc chaos kill worker1 --for 7s --predict'],
  },
  deployIt: {
    edit: 'add a fourth worker',
    nodes: ['broker', 'worker1', 'worker2', 'worker3', 'worker4', 'producer'],
    hub: 'broker',
    observe:
      "the producer's tasks arrive, a failed task retried, four workers busy at once, and a dead worker's task taken over",
  },
  withoutLeader: {
    instead: 'broker',
    tryNow: [
      'Now run dsc logs worker1.',
      'Once your code works, every task that got a 201 is still there when the broker comes back.',
    ],
  },
};
