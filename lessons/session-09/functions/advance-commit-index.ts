import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import type { Scenario } from '../../../src/verify/functions/scenario.ts';
import { largeNode, type RaftNode, raftNode } from '../../consensus/raft-nodes.ts';

const advance = (node: RaftNode): Scenario => ({
  calls: [{ of: 'consensus/commit', name: 'advanceCommitIndex', args: [node] }],
});
const many = largeNode('leader', 5_000);

export const advanceCommitIndex: FunctionDescription = {
  id: 'advanceCommitIndex',
  exercise: 'advance-commit-index',
  file: 'consensus/commit',
  promise:
    '`advanceCommitIndex` commits what a majority has, as soon as that includes an entry from this term',
  chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
  scenarios: raftNode('leader').map(advance),
  largest: advance({ ...many, matchIndex: new Map(many.peers.map((peer) => [peer, many.log.length])) }),
  view: ({ calls: [ended] }) => ({ commitIndex: ended!.args[0].commitIndex, log: ended!.args[0].log }),
  hintFor: ({ calls: [ended] }, { calls: [right] }, { calls: [call] }) => {
    const [node] = call!.args as [RaftNode];
    const [index, should] = [ended, right].map((each) => each!.args[0].commitIndex);
    return index <= should || node.log[index - 1]?.term === node.currentTerm ? undefined : '#earlier-term';
  },
};
