import type { FunctionDescription, HintFor, TestCase } from '../../../src/verify/authoring.ts';
import { largeNode, type RaftNode, raftNode } from '../../consensus/raft-nodes.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';

const advance = (node: RaftNode): TestCase => ({
  calls: [{ of: 'consensus/commit', name: 'advanceCommitIndex', args: [node] }],
});
const many = largeNode('leader', 5_000);

const hintFor: HintFor = ({ calls: [ended] }, { calls: [right] }, { calls: [call] }, [place]) => {
  const [{ log, matchIndex, commitIndex, clusterSize: size }] = call!.args as [RaftNode];
  const [index, should] = [ended, right].map((each) => each!.args[0].commitIndex);
  if (place !== 'node.commitIndex' || !Number.isInteger(index)) return undefined;
  const stored = [log.length, ...matchIndex.values()];
  if (index < commitIndex) return '#commit-undone';
  if (index > log.length) return undefined;
  const entry = Math.max(index, should);
  const values = { entry, size, nodes: stored.filter((last) => last >= entry).length };
  if (index < should) return { key: '#on-a-majority', values };
  return values.nodes > size / 2 ? '#earlier-term' : { key: '#on-no-majority', values };
};

export const advanceCommitIndex: FunctionDescription = {
  id: 'advanceCommitIndex',
  exercise: 'advance-commit-index',
  file: 'consensus/commit',
  property:
    '`advanceCommitIndex` commits what a majority has, as soon as that includes an entry from this term',
  chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
  records: RAFT_RECORDS,
  testCases: raftNode('leader').map(advance),
  largest: advance({ ...many, matchIndex: new Map(many.peers.map((peer) => [peer, many.log.length])) }),
  view: ({ calls: [ended] }) => ({
    'node.commitIndex': ended!.args[0].commitIndex,
    'node.log': ended!.args[0].log,
  }),
  hintFor,
};
