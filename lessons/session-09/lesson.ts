import type { Lesson } from '../../src/verify/authoring.ts';

export const lesson: Lesson = {
  number: 9,
  title: 'One log',
  system: 'consensus',
  stack: '04-consensus',
  chapters: ['consensus/14-log-replication.md'],
  steps: {
    review: 'Quiz of session 8',
    concept: 'Comparing two diaries; going back until they agree; when an entry can no longer disappear',
    diagram: "Three logs in a table; how a log gets repaired; the paper's figure 8 with three nodes",
    demo: "A leader that's cut off keeps writing; what happens to its entries when the network heals",
    exercise: 'onAppendEntries, advanceCommitIndex, onAppendEntriesResponse',
    run: 'dsc verify, which plays the peers of your node',
    summary: 'Clients still see ghosts: reads and retries',
  },
  exercises: [
    {
      id: 'append-entries',
      title: 'Compare the logs, and accept new entries',
      file: 'consensus/replication',
      symbol: 'onAppendEntries',
    },
    {
      id: 'advance-commit-index',
      title: 'Count the copies, and commit',
      file: 'consensus/commit',
      symbol: 'advanceCommitIndex',
    },
    {
      id: 'append-entries-response',
      title: 'Learn what the follower has',
      file: 'consensus/replication',
      symbol: 'onAppendEntriesResponse',
    },
  ],
  survived: ['leader-dies', 'far-behind', 'power-failure'],
  useIt: {
    text: "Offer a command to each node. Only the leader accepts it, and then it's in the others' logs, too.",
    commands: [
      'dsc call node1 POST /command key=movie value=Friday --only index leader',
      'dsc call node2 POST /command key=movie value=Friday --only index leader',
      'dsc call node3 POST /command key=movie value=Friday --only index leader',
      'dsc call node1 GET /log',
    ],
  },
  breakIt: {
    text: 'The leader dies while a client is sending commands.',
    commands: ['dsc chaos kill-leader --predict'],
  },
};
