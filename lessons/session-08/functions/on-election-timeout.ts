import * as fc from 'fast-check';
import type { Effects } from '../../../solutions/consensus/effects.ts';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import { isPreVote, type Rules } from '../../../src/verify/authoring.ts';
import type { RaftCase, RaftView } from '../../consensus/raft-nodes.ts';
import { raftCall, raftCalls, raftNode, raftView, stepOf } from '../../consensus/raft-nodes.ts';
import { count } from '../../shared/count.ts';
import type { CaseResults, FunctionDescription, HintsByField } from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { file } from './election.ts';

type Timeout = RaftCase<'onElectionTimeout'>;

/** A node that can't reach the others starts one election after another. */
const elections = fc.tuple(raftNode('follower', 'candidate'), int(2, 20)).map(([node, times]) =>
  raftCalls(
    'election',
    'onElectionTimeout',
    node,
    Array.from({ length: times }, () => ({ inputs: [] })),
  ),
);

/** A node that was just created, and has never heard of anyone. */
const beginner = raftNode('follower').map((node) => {
  const nothing: Partial<RaftNode> = {
    currentTerm: 0,
    log: [],
    votedFor: null,
    leader: null,
    commitIndex: 0,
    lastApplied: 0,
  };
  return raftCall('election', 'onElectionTimeout', { ...node, ...nothing, firstIndexOfTerm: 1 });
});

const rules: Rules<[CaseResults, Timeout]> = {
  'sends whole messages': (yours, { call }) =>
    stepOf(yours.of(call)).effects.send.some((each) => !each?.to || !each.data) && {
      expected: 'each item in effects.send should be a message, with a term, a sender, a receiver, and data',
      seen: 'has one without a receiver or without data',
      about: yours.of(call).index,
    },
  "doesn't ask for pre-votes": (yours, { call, node: before }) => {
    const { node, effects } = stepOf(yours.of(call));
    const { send, persist } = effects;
    const isInOldTerm = !persist && node.currentTerm === before.currentTerm;
    return (
      (send.some(isPreVote) || (send.length > 0 && isInOldTerm)) && {
        expected: 'onElectionTimeout should enter the next term before it asks the others',
        seen: send.some(isPreVote)
          ? 'asks for pre-votes, which belongs in a function of its own'
          : 'asks while it is still in the old one',
        hint: send.some(isPreVote) ? '#pre-vote' : '#same-term',
        about: yours.of(call).index,
      }
    );
  },
  'starts an election each time': (yours, { call, calls }) => {
    const first = stepOf(yours.of(call)).effects;
    const [_first, ...later] = calls.map((each) => stepOf(yours.of(each)).effects);
    const isSame = ({ send, resetElectionTimer }: Effects, n: number) =>
      send.length === first.send.length &&
      send[0]?.term === Number(first.send[0]?.term) + n + 1 &&
      resetElectionTimer === first.resetElectionTimer;
    const about = later.findIndex((effects, n) => !isSame(effects, n)) + 1;
    // If the first election is wrong, single calls show that more clearly.
    if (about === 0 || first.send.length === 0) return undefined;
    const { send, resetElectionTimer } = later[about - 1]!;
    const what =
      send.length === 0 ? 'sends nothing' : `sends ${count(send.length, 'request')} in term ${send[0]!.term}`;
    return {
      expected: `timeout ${about + 1} in a row should start an election in a new term, like the first`,
      seen: `${what}${resetElectionTimer ? '' : ", and doesn't restart the timer"}`,
      hint: '#no-election',
      about,
    };
  },
};

/** By the first field that differs. */
const HINTS: HintsByField = {
  state: '#no-election',
  currentTerm: '#same-term',
  votedFor: '#own-vote',
  votes: '#own-vote',
  leader: '#old-leader-kept',
  persist: '#not-on-disk',
  resetElectionTimer: '#no-new-timer',
  send: '#wrong-requests',
};

export const onElectionTimeout: FunctionDescription<Timeout, RaftView> = {
  id: 'onElectionTimeout',
  exercise: 'election-timeout',
  file,
  property: '`onElectionTimeout` starts an election in the next term, with a vote for itself',
  chapter: 'consensus/13-raft-leader-election.md#an-election',
  records: RAFT_RECORDS,
  testCases: mostly(
    raftNode('follower', 'candidate').map((node) => raftCall('election', 'onElectionTimeout', node)),
    fc.oneof(elections, beginner),
  ),
  rules,
  view: (results, testCase) => {
    const view = raftView(results, testCase);
    // Messages may say more than they have to.
    for (const message of view.effects.send) {
      const { lastLogIndex, lastLogTerm } = message.data;
      message.data = { lastLogIndex, lastLogTerm };
    }
    return view;
  },
  hintFor: (_yours, _ours, _testCase, { field }) => HINTS[field!],
};
