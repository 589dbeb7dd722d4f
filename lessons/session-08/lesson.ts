import type { Lesson } from '../../src/verify/authoring.ts';
import { RAFT } from '../shared/projects.ts';

export const lesson: Lesson = {
  number: 8,
  title: 'Leader election in Raft',
  system: 'consensus',
  stack: '04-consensus',
  chapters: [
    'consensus/11-what-is-consensus.md',
    'consensus/12-raft-algorithm.md',
    'consensus/13-raft-leader-election.md',
  ],
  readBeforehand: 'consensus/11-what-is-consensus.md',
  steps: {
    review:
      "In pairs: Why can't timestamps order a chat? And from chapter 11: Why is a majority enough to decide?",
    concept: 'The sheet on the wall; terms; when a node may vote, and for which candidate',
    diagram:
      '[The three roles](../consensus/12-raft-algorithm.md#three-roles). Have three learners play the nodes, and name each arrow that they take.',
    demo: 'Write `onRequestVoteResponse` so that it counts every response.',
    exercise: '`becomeFollower`, `onElectionTimeout`, `onRequestVote`, `onRequestVoteResponse`',
    run: '`dsc verify`, and then the prediction below',
    summary: 'A leader with nothing to say',
  },
  exercises: [
    { id: 'become-follower', file: 'consensus/election', symbol: 'becomeFollower' },
    { id: 'election-timeout', file: 'consensus/election', symbol: 'onElectionTimeout' },
    { id: 'request-vote', file: 'consensus/election', symbol: 'onRequestVote' },
    { id: 'count-votes', file: 'consensus/election', symbol: 'onRequestVoteResponse' },
  ],
  project: RAFT,
  survived: ['leader-dies', 'power-failure', 'bad-day'],
  useIt: {
    text: 'Your nodes have held an election. Ask each of them how it went.',
    commands: [
      'dsc call node1 GET /status --only state currentTerm votedFor',
      'dsc call node2 GET /status --only state currentTerm votedFor',
      'dsc call node3 GET /status --only state currentTerm votedFor',
    ],
  },
  breakIt: { text: 'The leader dies without warning.', commands: ['dsc chaos kill-leader --predict'] },
};
