import type { Lesson } from '../../src/verify/authoring.ts';

export const lesson: Lesson = {
  number: 3,
  title: 'Sharding and CAP',
  system: 'store',
  stack: '02-store',
  chapters: ['data-store/04-data-partitioning.md', 'data-store/05-cap-theorem.md'],
  steps: {
    review:
      'In pairs: Why can two workers run the same task? Then ask which questions of the last quiz were hard.',
    concept: 'Who owns a key; what you have to give up during a network partition',
    diagram:
      '[The ring](../data-store/04-data-partitioning.md#the-ring): have the class place a key, and add a node. Then [the partition](../data-store/05-cap-theorem.md#architecture-diagram): what can each side promise?',
    demo: 'Write `canServe` so that one owner is always enough.',
    exercise: '`buildRing`, `ownersOf`, `merge`, `canServe`, `read`, `write`',
    run: '`dsc verify`, and then the prediction below',
    summary: 'Who decides if two sides can both write? A leader',
  },
  exercises: [
    { id: 'build-ring', file: 'store/partitioned/ring', symbol: 'buildRing' },
    { id: 'merge', file: 'store/partitioned/merge', symbol: 'merge' },
    { id: 'can-serve', file: 'store/partitioned/coordinator', symbol: 'canServe' },
  ],
  survived: ['promised-is-on-disk', 'acknowledged-is-readable', 'bad-day'],
  useIt: {
    text: 'Write a key through one node, and read it through another. Your ring tells both of them who owns it.',
    commands: [
      'dsc call node1 PUT /apple value=red',
      'dsc call node3 GET /apple',
      'dsc call node2 GET /_owner/apple',
    ],
  },
  breakIt: {
    text: 'The network splits, and node1 is alone on its side.',
    commands: ['dsc chaos partition node1 node2,node3 --predict'],
  },
  withoutLeader: {
    tryNow: [
      'Now run dsc status.',
      'Once your code works, write and read a key on another node.',
      'By default, each key is stored on three nodes, and two of them are enough.',
    ],
  },
};
