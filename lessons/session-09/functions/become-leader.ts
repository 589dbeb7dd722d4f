import type { RaftCase, RaftView } from '../../consensus/raft-nodes.ts';
import { RAFT_DEFAULTS, raftCall, raftNode, raftView } from '../../consensus/raft-nodes.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';

interface View {
  node: Record<'state' | 'leader' | 'matchIndex' | 'log', unknown>;
  effects: Pick<RaftView['effects'], 'persist'>;
}

export const becomeLeader: FunctionDescription<RaftCase<'becomeLeader'>, View> = {
  id: 'becomeLeader',
  file: 'consensus/leader',
  property: '`becomeLeader` assumes nothing about the logs of its peers',
  chapter: 'consensus/14-log-replication.md#one-log',
  records: RAFT_RECORDS,
  defaults: RAFT_DEFAULTS,
  testCases: raftNode('candidate').map((node) => raftCall('leader', 'becomeLeader', node)),
  view: (results, testCase) => {
    const { node, effects } = raftView(results, testCase);
    const { state, leader, matchIndex, log } = node;
    return { node: { state, leader, matchIndex, log }, effects: { persist: effects.persist } };
  },
  hintFor: (_yours, _ours, _testCase, { field }) => {
    if (field === 'persist') return '#not-on-disk';
    if (field === 'matchIndex') return '#nothing-known';
    return field === 'log' ? '#first-entry' : undefined;
  },
};
