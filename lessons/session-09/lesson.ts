import type { Lesson } from '../../src/course/lessons/lesson.ts';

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
    exercise: 'onAppendEntries, onAppendEntriesResponse, advanceCommitIndex',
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
      id: 'append-entries-response',
      title: 'Learn what the follower has',
      file: 'consensus/replication',
      symbol: 'onAppendEntriesResponse',
    },
    {
      id: 'advance-commit-index',
      title: 'Count the copies, and commit',
      file: 'consensus/commit',
      symbol: 'advanceCommitIndex',
    },
  ],
  survived: ['leader-dies', 'far-behind', 'power-failure'],
  tryNext: [
    {
      command: 'dsc chaos kill-leader',
      watch:
        'Send GET /log to the others. Everything that was acknowledged is there, and the new term begins with an entry that has no command.',
    },
    {
      command: 'dsc chaos isolate node1',
      watch:
        'If node1 leads, a POST /command that you send to it right away gets a 504. Run dsc chaos heal, and look for the entry in GET /log.',
    },
    {
      command: 'dsc chaos pause node3',
      watch: 'Commands still work. Run dsc chaos resume node3, and its log catches up.',
    },
  ],
};
