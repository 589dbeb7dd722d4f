import type { Lesson } from '../../src/verify/authoring.ts';
import { REPLICATED_STORE } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 4,
  title: 'Replication and failover',
  system: 'store',
  stack: '02-store',
  chapters: ['data-store/06-replication.md'],
  steps: {
    review:
      'In pairs: What does each mode give up during a partition? Then ask which questions of the last quiz were hard.',
    concept: 'One writer, one list; when the leader can say "done"; who leads next, and whose log is ahead',
    diagram:
      '[A write on its way to three logs](../data-store/06-replication.md#when-may-i-say-done). After each arrow, ask whether the write would survive its leader.',
    demo: 'Write `write` without waiting for `isSafe`.',
    exercise: '`write`, `majorityIndex`, `observeTerm`, `shouldGrantVote`, `takeOver`',
    run: '`dsc verify`, and then the prediction below',
    summary: "A follower returned yesterday's value. Is that a bug?",
  },
  exercises: [
    { id: 'write', file: 'store/replicated/write', symbol: 'write' },
    { id: 'step-down', file: 'store/replicated/election', symbol: 'observeTerm' },
    { id: 'grant-vote', file: 'store/replicated/vote', symbol: 'shouldGrantVote' },
    { id: 'take-over', file: 'store/replicated/take-over', symbol: 'takeOver' },
  ],
  project: REPLICATED_STORE,
  survived: ['leader-dies', 'far-behind', 'power-failure'],
  useIt: {
    text: 'Write the same key through two nodes. Both writes go to the leader that your nodes elected, which puts them in order.',
    commands: [
      'dsc call node1 PUT /song value=first',
      'dsc call node2 PUT /song value=second',
      'dsc call node3 GET /song',
    ],
  },
  breakIt: {
    text: 'The leader dies while a client is writing.',
    commands: ['dsc chaos kill-leader --predict'],
  },
};
