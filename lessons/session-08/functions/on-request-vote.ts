import * as fc from 'fast-check';
import type { RequestVoteResponse } from '../../../solutions/consensus/messages.ts';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import type { RaftCase, RaftView } from '../../consensus/raft-nodes.ts';
import {
  alsoInNewTerm,
  largeNode,
  laterTerms,
  raftCall,
  raftCalls,
  raftView,
} from '../../consensus/raft-nodes.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { int, MONTH_MS, mostly } from '../../shared/inputs.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { file, hintForPersist, voteRequest, voter } from './election.ts';

type Request = RaftCase<'onRequestVote'>;

type View = RaftView & { returned?: Record<keyof RequestVoteResponse, unknown> };

/** A candidate asks for a vote. Its log can be ahead of the voter's, or behind it. */
const requests = fc
  .record({
    node: voter,
    from: fc.record({ peer: int(0, 5), isOver: int(0, 5).map((chance) => chance === 0) }),
    terms: laterTerms(-1, 1),
    // The response may have been lost.
    asksAgain: int(0, 2).map((chance) => chance === 0),
    // The candidate's log can be much longer.
    indexes: mostly(int(-2, 2), fc.constant(5_000_000)),
  })
  .map(({ node, from, asksAgain, terms: later, indexes: longer }) => {
    const last = node.log.at(-1) ?? { index: 0, term: 0 };
    const peer = asksAgain ? node.peers.indexOf(node.votedFor!) : -1;
    const sender = peer < 0 ? from : { ...from, peer };
    const request = voteRequest(node, sender, { lastLogIndex: 0, lastLogTerm: 0 });
    // A candidate that already has this vote isn't behind.
    const isAgain = node.votedFor === request.from;
    const terms = isAgain ? Math.abs(later) : later;
    const indexes = isAgain ? Math.abs(longer) : longer;
    // A log that ends in a later term has everything that was committed before.
    const least = terms > 0 ? node.commitIndex : 0;
    const lastLogIndex = Math.max(least, last.index + indexes);
    // A candidate has just entered its term, so its log can't have an entry from it.
    const lastLogTerm = Math.min(request.term - 1, Math.max(1, last.term + terms));
    if (lastLogIndex > 0 && lastLogTerm > 0) request.data = { ...request.data, lastLogIndex, lastLogTerm };
    return raftCall('election', 'onRequestVote', node, request);
  });

/** A node gets a candidate's request, and a month later, still in that term, a rival's. */
function lateRival(): Request {
  const node: RaftNode = { ...largeNode('follower', 0), votedFor: null, leader: null };
  const end = { lastLogIndex: 0, lastLogTerm: 0 };
  const from = (peer: number) => voteRequest(node, { peer, isOver: false }, end);
  const remembersItsVote: Request['call']['rule'] = ({ returned }, yours) =>
    !!yours.of(testCase.call).returned?.voteGranted &&
    !!returned?.voteGranted && {
      expected: 'a node should refuse a second candidate in the same term, no matter how much later it asks',
      seen: 'votes for both',
      hint: '#second-vote',
    };
  const testCase: Request = raftCalls('election', 'onRequestVote', node, [
    { inputs: [from(0)] },
    { inputs: [from(1)], at: MONTH_MS, rule: remembersItsVote },
  ]);
  return testCase;
}

export const onRequestVote: FunctionDescription<Request, View> = {
  id: 'onRequestVote',
  exercise: 'request-vote',
  file,
  property: '`onRequestVote` votes once per term, and only for a candidate whose log is up to date',
  chapter: 'consensus/13-raft-leader-election.md#one-vote-a-term',
  parameters: ['node', 'message'],
  records: RAFT_RECORDS,
  testCases: alsoInNewTerm(requests),
  largest: lateRival(),
  view: (results, testCase): View => {
    const view = raftView(results, testCase);
    const { call, node, inputs } = testCase;
    const [{ from, term }] = inputs;
    // A node can reset its timer when a candidate asks again, but it doesn't have to.
    if (node.votedFor === from) delete view.effects.resetElectionTimer;
    // By now, that candidate leads, and has written to this log. Its old request can get either response.
    const isLate = term === node.currentTerm && node.log.at(-1)?.term === term;
    if (node.votedFor === from && isLate) return view;
    return { returned: { voteGranted: results.of(call).returned?.voteGranted }, ...view };
  },
  hintFor: (yours, _ours, testCase, { field }) => {
    const { call, node, inputs } = testCase;
    const [{ from, term, data }] = inputs;
    if (field === 'persist') return hintForPersist(testCase);
    if (field === 'resetElectionTimer') return '#timer-after-vote';
    if (term < node.currentTerm) return '#old-candidate';
    if (field === 'votedFor') return '#vote-not-noted';
    if (field !== 'voteGranted' || typeof yours.of(call).returned?.voteGranted !== 'boolean')
      return undefined;
    if (node.votedFor) return node.votedFor === from ? '#asks-again' : '#second-vote';
    const last = node.log.at(-1) ?? { index: 0, term: 0 };
    if (data.lastLogTerm !== last.term)
      return { key: '#other-last-term', values: { own: last.term, other: data.lastLogTerm } };
    return { key: '#same-last-term', values: { own: last.index, other: data.lastLogIndex } };
  },
};
