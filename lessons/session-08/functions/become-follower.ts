import * as fc from 'fast-check';
import type { RaftCase, RaftView } from '../../consensus/raft-nodes.ts';
import {
  alsoInNewTerm,
  laterTerms,
  raftCall,
  raftView,
  startingWith,
  stepOf,
} from '../../consensus/raft-nodes.ts';
import type { FunctionDescription, HintsByField } from '../../shared/functions.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { file, hintForPersist, voter } from './election.ts';

export type SteppingDown = RaftCase<'becomeFollower'>;

/**
 * Makes the call in a step that has already asked for a new election timer, which must stay that way. That only happens
 * to a leader that steps down without having heard of a later term.
 */
function afterReset(testCase: SteppingDown): SteppingDown {
  const {
    node,
    inputs: [term],
    effects,
  } = testCase;
  if (node.state !== 'leader' || term !== node.currentTerm) return testCase;
  return startingWith(testCase, { effects: { ...effects, resetElectionTimer: true } });
}

const calls = fc
  .tuple(voter, laterTerms(0, 2))
  .map(([node, later]) => raftCall('election', 'becomeFollower', node, node.currentTerm + later));

/** By the first field that differs. */
const HINTS: HintsByField = {
  currentTerm: '#wrong-term',
  state: '#not-a-follower',
  leader: '#leader-unknown',
  resetElectionTimer: '#timer-changed',
};

export const becomeFollower: FunctionDescription<SteppingDown, RaftView> = {
  id: 'becomeFollower',
  exercise: 'become-follower',
  file,
  property: '`becomeFollower` makes a follower with no leader, and in a later term, no vote',
  chapter: 'consensus/12-raft-algorithm.md#terms',
  records: RAFT_RECORDS,
  testCases: fc
    .tuple(alsoInNewTerm(calls), fc.constantFrom(false, false, true))
    .map(([testCase, isReset]) => (isReset ? afterReset(testCase) : testCase)),
  view: (results, testCase) => {
    const view = raftView(results, testCase);
    const { node, effects } = testCase;
    // Nodes in other roles can restart their election timer when they become followers, but they don't have
    // to.
    if (node.state !== 'follower' && !effects.resetElectionTimer) delete view.effects.resetElectionTimer;
    return view;
  },
  hintFor: (yours, _ours, testCase, { field }) => {
    if (field === 'persist') return hintForPersist(testCase);
    if (field !== 'votedFor') return HINTS[field!];
    const {
      call,
      node: before,
      inputs: [term],
    } = testCase;
    const { votedFor } = stepOf(yours.of(call)).node;
    if (term > before.currentTerm) return votedFor === before.votedFor ? '#old-vote' : undefined;
    return votedFor ? undefined : '#forgotten-vote';
  },
};
