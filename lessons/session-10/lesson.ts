import type { Lesson } from '../../src/verify/authoring.ts';
import { RAFT } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 10,
  title: 'A linearizable store on Raft',
  system: 'consensus',
  stack: '04-consensus',
  chapters: ['consensus/15-consensus-system.md'],
  steps: {
    review:
      'In pairs: How does a command get from a client into all logs, and when is it committed? Then ask which questions of the last quiz were hard.',
    concept: 'One ledger, several tellers: is this the newest value, and did my deposit go through?',
    diagram:
      '[A store on top of Raft](../consensus/15-consensus-system.md#architecture-diagram). Follow a write, a read, and a retry through it.',
    demo: 'Write `apply` so that it executes every command. End with the prediction below.',
    exercise: '`execute`, `linearizableRead`, `confirmReads`, `apply`',
    run: '[Deploy it](../consensus/15-consensus-system.md#deploy-it): add two more nodes, and run Compose by hand',
    summary: 'What this course has left out, and what to read next',
  },
  exercises: [
    { id: 'execute', file: 'consensus/state-machine', symbol: 'execute' },
    { id: 'linearizable-read', file: 'consensus/reads', symbol: 'linearizableRead' },
    { id: 'confirm-reads', file: 'consensus/reads', symbol: 'confirmReads' },
    { id: 'apply-once', file: 'consensus/state-machine', symbol: 'apply' },
  ],
  extension: { id: 'pre-vote', title: 'Pre-Vote' },
  project: RAFT,
  survived: ['nothing-twice-over-leaders', 'one-copy', 'bad-day'],
  useIt: {
    text: 'Use your store as a lock. First, make sure that nobody holds it. Then Ann and Bob ask different nodes for it, and only one of them can have it.',
    commands: [
      'dsc call node1 DELETE /kv/lock',
      'dsc call node1 PUT /kv/lock value=ann expected:=null',
      'dsc call node2 PUT /kv/lock value=bob expected:=null --only error value',
      'dsc call node3 GET /kv/lock',
    ],
  },
  breakIt: {
    text: 'The network falls apart, and no node can reach another.',
    commands: ['dsc chaos partition node1 node2 node3 --predict'],
  },
  deployIt: {
    edit: 'add two more nodes',
    nodes: ['node1', 'node2', 'node3', 'node4', 'node5'],
    observe:
      'a leader elected, an entry replicated and then applied, and the value intact after two nodes die',
  },
};
