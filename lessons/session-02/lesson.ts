import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 2,
  title: 'The work queue',
  system: 'workqueue',
  stack: '01-queue',
  chapters: ['fundamentals/03-queue-system.md'],
  steps: {
    review: 'Quiz of session 1',
    concept: 'Producers and consumers; leases; write before you promise',
    diagram: 'The states of a task; a worker that goes silent',
    demo: "The cook's timer, with a paused worker",
    exercise: 'Enqueue, lease, complete and fail, expire',
    run: 'dsc verify; dsc chaos kill broker',
    summary: "There's one broker. What if its disk dies?",
  },
  exercises: [
    {
      id: 'enqueue',
      title: 'Take a task, and promise to keep it',
      file: 'workqueue/broker',
      symbol: 'enqueue',
    },
    {
      id: 'lease',
      title: 'Give a task to one worker for a while',
      file: 'workqueue/broker',
      symbol: 'lease',
    },
    {
      id: 'settle',
      title: 'Complete a task, or try it again later',
      file: 'workqueue/broker',
      symbol: 'complete',
    },
    {
      id: 'expire-leases',
      title: 'Take tasks back from silent workers',
      file: 'workqueue/broker',
      symbol: 'expireLeases',
    },
  ],
  survived: ['promised-is-on-disk', 'worker-dies', 'silent-worker'],
  tryNext: [
    {
      command: 'dsc chaos pause worker1',
      watch:
        'Post {"op":"sleep","ms":3000} a few times. When the lease runs out, another worker does the task again.',
    },
    {
      command: 'dsc chaos kill broker',
      watch: 'After dsc chaos restart broker, every task that got a 201 is still there.',
    },
    {
      command: 'dsc chaos kill worker1',
      watch: '/stats counts its task as processing until the lease runs out. Then another worker gets it.',
    },
  ],
  withoutLeader: {
    instead: 'broker',
    tryNow:
      'Now run dsc logs worker1. Once your code works, every task that got a 201 is still there when the broker comes back.',
  },
};
