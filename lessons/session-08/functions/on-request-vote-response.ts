import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import {
  type RaftNode,
  raftCall,
  raftCalls,
  raftNode,
  raftView,
  viewOfCalls,
} from '../../consensus/raft-nodes.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { anyNode, file, message } from './election.ts';

/** All peers refuse, some of them more than once. */
const refusals = fc.tuple(raftNode('candidate'), int(2, 8)).map(([node, count]) => {
  const refusal = (_: unknown, peer: number) => [
    message(node, { peer, isOver: false }, { voteGranted: false }),
  ];
  return raftCalls('election', 'onRequestVoteResponse', node, Array.from({ length: count }, refusal));
});

export const onRequestVoteResponse: FunctionDescription = {
  id: 'onRequestVoteResponse',
  exercise: 'count-votes',
  file,
  promise:
    '`onRequestVoteResponse` makes a node the leader when more than half of all nodes have voted for it',
  chapter: 'consensus/13-raft-leader-election.md#counting-votes',
  scenarios: mostly(
    fc
      .record({
        node: fc.oneof(raftNode('candidate'), raftNode('candidate'), anyNode),
        from: fc.record({ peer: int(0, 5), isOver: int(0, 5).map((chance) => chance === 0) }),
        voteGranted: int(0, 3).map((chance) => chance > 0),
      })
      .map(({ node, from, voteGranted }) =>
        raftCall('election', 'onRequestVoteResponse', node, message(node, from, { voteGranted })),
      ),
    refusals,
  ),
  view: (outcome, scenario) => {
    if (scenario.given) return viewOfCalls(outcome);
    const view = raftView(outcome, scenario);
    // What a new leader sends first, and when, isn't judged here.
    if (view.node.state !== 'leader') return view;
    const { nextIndex: _, inFlight: __, ...node } = view.node;
    return { ...view, node, effects: { ...view.effects, send: [] } };
  },
  hintFor: (_seen, _expected, { calls: [call] }) => {
    const [node, { term, data }] = call!.args as [RaftNode, any];
    if (!data.voteGranted) return '#refusal-counted';
    if (node.state !== 'candidate' || term !== node.currentTerm) return '#late-vote';
    return undefined;
  },
};
