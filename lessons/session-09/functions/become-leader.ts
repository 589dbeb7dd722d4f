import type { FunctionDescription } from '../../../src/verify/authoring.ts';
import { raftCall, raftNode, raftView } from '../../consensus/raft-nodes.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';

export const becomeLeader: FunctionDescription = {
  id: 'becomeLeader',
  file: 'consensus/leader',
  property: '`becomeLeader` assumes nothing about the logs of its peers',
  chapter: 'consensus/14-log-replication.md#one-log',
  records: RAFT_RECORDS,
  testCases: raftNode('candidate').map((node) => raftCall('leader', 'becomeLeader', node)),
  view: (outcome, testCase) => {
    const { node, effects } = raftView(outcome, testCase);
    const { state, leader, matchIndex, log } = node;
    return { node: { state, leader, matchIndex, log }, effects: { persist: effects.persist } };
  },
  hintFor: (_seen, _expected, _testCase, [, field]) => {
    if (field === 'persist') return '#not-on-disk';
    if (field === 'matchIndex') return '#nothing-known';
    return field === 'log' ? '#first-entry' : undefined;
  },
};
