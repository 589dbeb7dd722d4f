import type { Lesson } from '../../src/course/lessons/lesson.ts';

export const lesson: Lesson = {
  number: 3,
  title: "Whose key is it, and what if we're cut in two?",
  system: 'store',
  stack: '02-store',
  chapters: ['data-store/04-data-partitioning.md', 'data-store/05-cap-theorem.md'],
  steps: {
    review: 'Quiz of session 2',
    concept: 'Who owns a key; what you have to give up while the network is cut',
    diagram: 'A key on the ring; a node that joins; a cut, and two ways to respond',
    demo: 'Coats that have to move, and then the cut',
    exercise: 'buildRing, canServe, merge',
    run: 'dsc verify; dsc chaos partition node1 "node2,node3"',
    summary: 'Who decides if two sides can both write? A leader',
  },
  exercises: [
    {
      id: 'build-ring',
      title: 'Who owns a key',
      file: 'store/partitioned/ring',
      symbol: 'buildRing',
    },
    {
      id: 'can-serve',
      title: 'Refuse, or take the risk',
      file: 'store/partitioned/coordinator',
      symbol: 'canServe',
    },
    {
      id: 'merge',
      title: 'Which of two writes wins',
      file: 'store/partitioned/merge',
      symbol: 'merge',
    },
  ],
  survived: ['promised-is-on-disk', 'acknowledged-is-readable', 'bad-day'],
  tryNext: [
    {
      command: 'dsc chaos partition node1 "node2,node3"',
      watch: 'PUT the same key to node1 and to node2, and then read it from both.',
    },
    {
      command: 'dsc chaos isolate node3',
      watch:
        'Write to node1, and then heal. A GET to node3 returns the new value right away, although node3 missed the write.',
    },
    {
      command: 'dsc chaos kill node2',
      watch:
        'Two of three owners are a majority, so reads and writes still work. Kill one more, and they stop.',
    },
  ],
  withoutLeader: {
    tryNow:
      'Now run dsc status. Once your code works, write and read a key on another node: two of its three owners are enough.',
  },
};
