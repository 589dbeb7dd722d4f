import type { RaftNode } from '../../../solutions/consensus/state.ts';
import { largeNode, raftNode } from '../../consensus/raft-nodes.ts';
import { type FunctionDescription, type HintFor, type OneCall, oneCall } from '../../shared/functions.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';

interface Advancing extends OneCall<'consensus/commit', 'advanceCommitIndex'> {
  node: RaftNode;
}

type View = Record<`node.${'commitIndex' | 'log'}`, unknown>;

const advance = (node: RaftNode): Advancing => ({
  ...oneCall({ of: 'consensus/commit', name: 'advanceCommitIndex', args: [node] }),
  node,
});
const many = largeNode('leader', 5_000);

const hintFor: HintFor<Advancing, View> = (yours, ours, { call, node }, { part }) => {
  const { log, matchIndex, commitIndex, clusterSize: size } = node;
  const [{ commitIndex: index }] = yours.of(call).args;
  const [{ commitIndex: should }] = ours.of(call).args;
  if (part !== 'node.commitIndex' || !Number.isInteger(index)) return undefined;
  const stored = [log.length, ...matchIndex.values()];
  if (index < commitIndex || index > log.length) return undefined;
  const entry = Math.max(index, should);
  const values = { entry, size, nodes: stored.filter((last) => last >= entry).length };
  if (index < should) return { key: '#on-a-majority', values };
  return values.nodes > size / 2 ? '#earlier-term' : { key: '#on-no-majority', values };
};

export const advanceCommitIndex: FunctionDescription<Advancing, View> = {
  id: 'advanceCommitIndex',
  exercise: 'advance-commit-index',
  file: 'consensus/commit',
  property:
    '`advanceCommitIndex` commits what a majority has, as soon as that includes an entry from this term',
  chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
  records: RAFT_RECORDS,
  testCases: raftNode('leader').map(advance),
  largest: advance({ ...many, matchIndex: new Map(many.peers.map((peer) => [peer, many.log.length])) }),
  view: (results, { call }) => {
    const [node] = results.of(call).args;
    return { 'node.commitIndex': node.commitIndex, 'node.log': node.log };
  },
  hintFor,
};
