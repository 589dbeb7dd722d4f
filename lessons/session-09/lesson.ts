import type { Lesson } from '../../src/verify/authoring.ts';
import { RAFT } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 9,
  title: 'Log replication in Raft',
  system: 'consensus',
  stack: '04-consensus',
  chapters: ['consensus/14-log-replication.md'],
  steps: {
    review:
      "In pairs: Why can't a term have two leaders? Is that safety or liveness? Then ask which questions of the last quiz were hard.",
    concept: 'Comparing two diaries; going back until they agree; when an entry can no longer disappear',
    diagram:
      "[The paper's figure 8](../consensus/14-log-replication.md#entries-of-earlier-terms). At each step, ask who could win an election.",
    demo: 'Write `advanceCommitIndex` without looking at terms.',
    exercise: '`onAppendEntries`, `advanceCommitIndex`, `onAppendEntriesResponse`',
    run: '`dsc verify`, and then the prediction below',
    summary: 'Clients still see ghosts: reads and retries',
  },
  exercises: [
    { id: 'append-entries', file: 'consensus/replication', symbol: 'onAppendEntries' },
    { id: 'advance-commit-index', file: 'consensus/commit', symbol: 'advanceCommitIndex' },
    { id: 'append-entries-response', file: 'consensus/replication', symbol: 'onAppendEntriesResponse' },
  ],
  project: RAFT,
  survived: ['leader-dies', 'far-behind', 'power-failure'],
  useIt: {
    text: "Offer a command to each node. Only the leader accepts it, and tells you its index. Then see that every node's log has grown to that index.",
    commands: [
      'dsc call node1 POST /command key=movie value=Friday --only index leader',
      'dsc call node2 POST /command key=movie value=Friday --only index leader',
      'dsc call node3 POST /command key=movie value=Friday --only index leader',
      'dsc call node1 GET /status --only lastLogIndex',
      'dsc call node2 GET /status --only lastLogIndex',
      'dsc call node3 GET /status --only lastLogIndex',
    ],
  },
  breakIt: {
    text: 'The leader dies while a client is sending commands.',
    commands: ['dsc chaos kill-leader --predict'],
  },
};
