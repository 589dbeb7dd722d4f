import * as fc from 'fast-check';
import type { FunctionDescription, Hint, TestCase } from '../../../src/verify/authoring.ts';
import {
  alsoInNewTerm,
  laterTerms,
  type noEffects,
  type RaftNode,
  raftCall,
  raftView,
} from '../../consensus/raft-nodes.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { file, hintForPersist, voter } from './election.ts';

type Effects = typeof noEffects;

/**
 * Makes the call in a step that has already asked for a new election timer, which must stay that way. That only happens
 * to a leader that steps down without having heard of a later term.
 */
function afterReset(testCase: TestCase): TestCase {
  const [call] = testCase.calls;
  const [node, term] = call!.args as [RaftNode, number];
  if (node.state !== 'leader' || term !== node.currentTerm) return testCase;
  const effects = { ...(call!.args.at(-1) as Effects), resetElectionTimer: true };
  return { calls: [{ ...call!, args: [...call!.args.slice(0, -1), effects] }] };
}

const calls = fc
  .tuple(voter, laterTerms(0, 2))
  .map(([node, later]) => raftCall('election', 'becomeFollower', node, node.currentTerm + later));

/** By the first field that differs. */
const HINTS: Record<string, Hint> = {
  currentTerm: '#wrong-term',
  state: '#not-a-follower',
  leader: '#leader-unknown',
  resetElectionTimer: '#timer-changed',
};

export const becomeFollower: FunctionDescription = {
  id: 'becomeFollower',
  exercise: 'become-follower',
  file,
  property: '`becomeFollower` makes a follower with no leader, and in a later term, no vote',
  chapter: 'consensus/12-raft-algorithm.md#terms',
  records: RAFT_RECORDS,
  testCases: fc
    .tuple(alsoInNewTerm(calls), fc.constantFrom(false, false, true))
    .map(([testCase, isReset]) => (isReset ? afterReset(testCase) : testCase)),
  view: (outcome, testCase) => {
    const view = raftView(outcome, testCase);
    const [node, , { resetElectionTimer }] = testCase.calls[0]!.args as [RaftNode, number, Effects];
    // Nodes in other roles can restart their election timer when they become followers, but they don't have
    // to.
    if (node.state !== 'follower' && !resetElectionTimer) delete view.effects.resetElectionTimer;
    return view;
  },
  hintFor: ({ calls: [ended] }, _expected, testCase, [, field]) => {
    if (field === 'persist') return hintForPersist(testCase);
    if (field !== 'votedFor') return HINTS[field!];
    const [before, term] = testCase.calls[0]!.args as [RaftNode, number];
    const { votedFor } = ended!.args[0];
    if (term > before.currentTerm) return votedFor === before.votedFor ? '#old-vote' : undefined;
    return votedFor ? undefined : '#forgotten-vote';
  },
};
