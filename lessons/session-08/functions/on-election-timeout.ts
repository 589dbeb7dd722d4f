import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import {
  effectsOfCall,
  raftCall,
  raftCalls,
  raftNode,
  raftView,
  viewOfCalls,
} from '../../consensus/raft-nodes.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { file } from './election.ts';

/** A node that can't reach the others starts one election after another. */
const elections = fc
  .tuple(raftNode('follower', 'candidate'), int(2, 20))
  .map(([node, count]) => raftCalls('election', 'onElectionTimeout', node, Array(count).fill([])));

/** A node that was just created, and has never heard of anyone. */
const beginner = raftNode('follower').map((node) => {
  const nothing = { currentTerm: 0, log: [], votedFor: null, leader: null, commitIndex: 0, lastApplied: 0 };
  return raftCall('election', 'onElectionTimeout', { ...node, ...nothing, firstIndexOfTerm: 1 });
});

export const onElectionTimeout: FunctionDescription = {
  id: 'onElectionTimeout',
  exercise: 'election-timeout',
  file,
  promise: '`onElectionTimeout` starts an election in the next term, with a vote for itself',
  chapter: 'consensus/13-raft-leader-election.md#an-election',
  scenarios: mostly(
    raftNode('follower', 'candidate').map((node) => raftCall('election', 'onElectionTimeout', node)),
    fc.oneof(elections, beginner),
  ),
  view: (outcome, scenario) => {
    if (scenario.given) return viewOfCalls(outcome);
    const view = raftView(outcome, scenario);
    // Messages may say more than they have to.
    for (const message of view.effects.send) {
      const { lastLogIndex, lastLogTerm } = message.data;
      message.data = { lastLogIndex, lastLogTerm };
    }
    return view;
  },
  hintFor: (_seen, _expected, { given }, [place, field]) => {
    if (field === 'persist') return '#not-on-disk';
    if (field === 'state' || (given && place !== effectsOfCall(0))) return '#no-election';
    if (field === 'resetElectionTimer') return '#no-new-timer';
    if (field === 'send') return '#wrong-requests';
    return undefined;
  },
};
