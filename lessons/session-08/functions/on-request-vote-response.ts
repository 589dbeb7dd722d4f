import * as fc from 'fast-check';
import type { AppendEntries, Message } from '../../../solutions/consensus/messages.ts';
import type { Violation } from '../../../src/verify/authoring.ts';
import type { RaftCase, RaftView } from '../../consensus/raft-nodes.ts';
import { raftCall, raftCalls, raftNode, raftView, stepOf } from '../../consensus/raft-nodes.ts';
import type { EndOf, FunctionDescription } from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { anyNode, file, voteResponse } from './election.ts';

type Counting = RaftCase<'onRequestVoteResponse'>;

function goesOnWaiting(ended: EndOf<Counting['call']>): Violation | undefined {
  const { send, resetElectionTimer } = stepOf(ended).effects;
  if (!(send.length > 0 || resetElectionTimer)) return undefined;
  const [sent] = send as Message<Partial<AppendEntries>>[];
  const what = sent?.data?.entries ? 'becomes the leader' : 'asks for votes again';
  return {
    expected: 'a candidate that has only gotten refusals should go on waiting',
    seen: sent ? what : 'restarts its election timer',
    hint: sent?.data?.entries ? '#refusal-counted' : '#refusal-ends-election',
  };
}

/** All peers refuse, some of them more than once. */
const refusals = fc.tuple(raftNode('candidate'), int(2, 8)).map(([node, count]) => {
  const refusal = (_: unknown, peer: number) => ({
    inputs: [
      voteResponse(node, { peer, isOver: false }, { voteGranted: false }),
    ] satisfies Counting['inputs'],
    rule: goesOnWaiting,
  });
  return raftCalls('election', 'onRequestVoteResponse', node, Array.from({ length: count }, refusal));
});

export const onRequestVoteResponse: FunctionDescription<Counting, RaftView> = {
  id: 'onRequestVoteResponse',
  exercise: 'count-votes',
  file,
  property:
    '`onRequestVoteResponse` makes a node the leader when more than half of all nodes have voted for it',
  chapter: 'consensus/13-raft-leader-election.md#counting-votes',
  parameters: ['node', 'message'],
  records: RAFT_RECORDS,
  testCases: mostly(
    fc
      .record({
        node: fc.oneof(raftNode('candidate'), raftNode('candidate'), anyNode),
        from: fc.record({ peer: int(0, 5), isOver: int(0, 5).map((chance) => chance === 0) }),
        voteGranted: int(0, 3).map((chance) => chance > 0),
      })
      .map(({ node, from, voteGranted }) =>
        raftCall('election', 'onRequestVoteResponse', node, voteResponse(node, from, { voteGranted })),
      ),
    refusals,
  ),
  view: (results, testCase) => {
    const view = raftView(results, testCase);
    // What a new leader sends first, and when, isn't judged here.
    if (view.node.state !== 'leader') return view;
    const { nextIndex: _, inFlight: __, ...node } = view.node;
    return { ...view, node, effects: { ...view.effects, send: [] } };
  },
  hintFor: (yours, _ours, { call, node, inputs }, { field }) => {
    const [{ from, term, data }] = inputs;
    const { state } = stepOf(yours.of(call)).node;
    if (!data.voteGranted) return state === 'leader' || field === 'votes' ? '#refusal-counted' : undefined;
    if (node.state !== 'candidate' || term !== node.currentTerm) return '#late-vote';
    if (field === 'votes' || (field === 'state' && node.votes.has(from))) return '#voters';
    const values = { votes: new Set([...node.votes, from]).size, size: node.clusterSize };
    return field === 'state' ? { key: '#majority', values } : undefined;
  },
};
