import * as fc from 'fast-check';
import type { AppendEntriesResponse } from '../../../solutions/consensus/messages.ts';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import type { Rule } from '../../../src/verify/authoring.ts';
import type { RaftCase } from '../../consensus/raft-nodes.ts';
import {
  afterCommitting,
  RAFT_DEFAULTS,
  type RaftView,
  type Role,
  raftCall,
  raftMessage,
  raftNode,
  raftView,
  stepOf,
  termOfMessage,
} from '../../consensus/raft-nodes.ts';
import type { CaseResults, FunctionDescription, HintFor } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { RAFT_RECORDS } from '../../shared/records.ts';
import { anyIn, file, fromAnEarlierTerm } from './replication.ts';

type Exchange = RaftCase<'onAppendEntriesResponse'>;

type View = RaftView & { 'node.inFlight'?: string[] | undefined };

/**
 * A peer's possible responses to a leader: it accepts the entries of the latest request or of an old one, or
 * refuses them.
 */
const responses = fc
  .record({
    node: raftNode('leader'),
    peer: int(0, 5),
    kind: fc.constantFrom('takes', 'takes', 'took before', 'refuses', 'refused before'),
    count: int(0, 11),
    // 0 stands for a refusal without a conflictIndex.
    conflict: fc.oneof(fc.constant(0), int(0, 12)),
    isOver: fromAnEarlierTerm,
    /** It may have been replaced, and may even be a candidate again. */
    role: fc.constantFrom<Role>('leader', 'leader', 'leader', 'leader', 'leader', 'follower', 'candidate'),
  })
  .map(({ node: leader, peer, kind, count, conflict, isOver, role }) => {
    const node = afterCommitting(leader);
    const from = node.peers[peer % node.peers.length]!;
    const match = node.matchIndex.get(from)!;
    const next = node.nextIndex.get(from)!;
    const last = node.log.length;
    // A peer never refuses the first entry of a log, or entries that are known to match.
    const canRefuse = kind === 'refuses' ? match === 0 && next > 1 : next <= last;
    const isRefusal = kind.startsWith('refuse') && canRefuse;
    let prevLogIndex = next - 1;
    const tookBefore = kind === 'took before' && match > 0;
    if (tookBefore) prevLogIndex = Math.min(count, match);
    if (kind === 'refused before' && canRefuse) prevLogIndex = Math.min(last, next + (count % 3));
    const most = tookBefore ? match - prevLogIndex : last;
    // A leader always has an entry, so it never sends none of a log from the beginning.
    const least = prevLogIndex === 0 ? 1 : 0;
    const sent = {
      prevLogIndex,
      prevLogTerm: node.log[prevLogIndex - 1]?.term ?? 0,
      entries: isRefusal
        ? []
        : node.log.slice(prevLogIndex, prevLogIndex + Math.max(least, Math.min(most, count))),
      // If the peer had the whole log, the request was a heartbeat with the latest commitIndex and round.
      ...(prevLogIndex === last
        ? { leaderCommit: node.commitIndex, round: node.round }
        : { leaderCommit: 0, round: 0 }),
    };
    const conflictIndex = conflict > 0 ? Math.max(1, Math.min(conflict, prevLogIndex)) : undefined;
    const data: AppendEntriesResponse = isRefusal
      ? { success: false, matchIndex: 0, ...(conflictIndex && { conflictIndex }) }
      : { success: true, matchIndex: prevLogIndex + sent.entries.length };
    const term = termOfMessage(node, isOver);
    const own: RaftNode = {
      ...node,
      ...(role !== 'leader' && { state: role, leader: null }),
      inFlight: new Set([...node.inFlight].filter((each) => each !== from)),
      ...(role === 'leader' && { heardFrom: new Set([...node.heardFrom, from]) }),
    };
    return raftCall(
      'replication',
      'onAppendEntriesResponse',
      own,
      raftMessage('AppendEntries', { term, from: node.id, to: from, data: sent }),
      raftMessage('AppendEntriesResponse', { term, from, to: node.id, data }),
    );
  });

/** A heartbeat does no harm, unless every response triggers another one. That never ends. */
const sendsNoEcho: Rule<[CaseResults, Exchange]> = (yours, { call, node, inputs }) => {
  const [{ data: sent }, { from, term, data }] = inputs;
  const { node: after, effects } = stepOf(yours.of(call));
  const isCurrent = node.state === 'leader' && term === node.currentTerm && data.success;
  const hasNoNews = sent.prevLogIndex === node.log.length && sent.leaderCommit === after.commitIndex;
  if (!isCurrent || !hasNoNews || !effects.send.some(({ to }) => to === from)) return undefined;
  return {
    expected: `onAppendEntriesResponse should send nothing to ${from}, which already has every entry`,
    seen: 'sends another heartbeat',
    hint: '#endless-heartbeats',
  };
};

/** Leaves out heartbeats, and what was sent to other peers, because a leader can do that at any time. */
function onlyFor(peer: string, view: RaftView): RaftView {
  const { node, effects } = view;
  // The leader can send several messages at once.
  effects.send = effects.send
    .filter(({ to, data }) => to === peer && Number(data.entries?.length) > 0)
    .slice(0, 1);
  if (node.inFlight) node.inFlight = node.inFlight.filter((to) => to === peer && effects.send.length > 0);
  return view;
}

function viewOfResponse(results: CaseResults, testCase: Exchange): View {
  const { node, inputs } = testCase;
  const [request, { from, term, data }] = inputs;
  const view = onlyFor(from, raftView(results, testCase));
  // The rest follows from matchIndex, so that's compared first.
  view.node = { state: view.node.state, matchIndex: view.node.matchIndex, ...view.node };
  // A message that leaves before the new entries are committed is fine. The next one says that they are.
  for (const message of view.effects.send) {
    const before = node.commitIndex;
    const after = view.node.commitIndex!;
    message.data = {
      ...message.data,
      leaderCommit: anyIn([before, after], message.data.leaderCommit!, after),
    };
  }
  const isCurrent = node.state === 'leader' && term === node.currentTerm;
  if (isCurrent && data.success && data.matchIndex <= node.matchIndex.get(from)!) {
    // After a success that confirms nothing new, sending is wasteful, but not wrong.
    view.effects.send = [];
    view.node.inFlight = [];
  }
  if (data.success || !isCurrent) {
    // inFlight comes last, because a missing message is easier to understand.
    const { inFlight, ...rest } = view.node;
    return { ...view, node: rest, 'node.inFlight': inFlight };
  }
  // Sending again does no harm.
  view.effects.send = [];
  delete view.node.inFlight;
  // The leader can go back by one entry, to conflictIndex, or to the beginning, but not at all after an old refusal.
  const match = node.matchIndex.get(from)!;
  const next = node.nextIndex.get(from)!;
  const { prevLogIndex } = request.data;
  const conflict = prevLogIndex < next ? 0 : (data.conflictIndex ?? prevLogIndex);
  const earliest = Math.max(match + 1, Math.min(prevLogIndex, conflict));
  view.node.nextIndex![from] = anyIn(
    [earliest, Math.min(prevLogIndex, next)],
    view.node.nextIndex![from]!,
    earliest,
  );
  return view;
}

const hintFor: HintFor<Exchange, View> = (yours, ours, { call, node, inputs }, { field }) => {
  const [{ data: sent }, { from, term, data }] = inputs;
  const wrong = stepOf(yours.of(call));
  const right = stepOf(ours.of(call));
  if (node.state !== 'leader' || term !== node.currentTerm) return '#late-response';
  const { matchIndex, nextIndex } = wrong.node;
  if (!data.success && field !== 'nextIndex') return '#refusal-changes-more';
  const isTooLow = nextIndex[from]! <= node.matchIndex.get(from)!;
  if (!data.success && sent.prevLogIndex >= node.nextIndex.get(from)! && !isTooLow) return '#old-refusal';
  const isUnchanged =
    matchIndex[from] === node.matchIndex.get(from) && nextIndex[from] === node.nextIndex.get(from);
  if (isUnchanged && (field === 'matchIndex' || field === 'nextIndex')) return '#no-effect';
  if (!data.success) return '#going-back';
  const match = matchIndex[from]!;
  const should = right.node.matchIndex[from]!;
  const confirmed = sent.prevLogIndex + sent.entries.length;
  if (match > should && match === node.log.length) return '#match-too-high';
  if (match < should && confirmed < node.matchIndex.get(from)!) return '#match-lowered';
  if (match !== should) return '#wrong-match';
  if (field === 'commitIndex' && wrong.node.commitIndex === node.commitIndex) return '#not-committed';
  if (field === 'nextIndex') return '#wrong-next-index';
  const sends = wrong.effects.send.some(({ to }) => to === from);
  const shouldSend = right.effects.send.some(({ to }) => to === from);
  return field === 'send' && shouldSend && !sends ? '#nothing-sent' : undefined;
};

export const onAppendEntriesResponse: FunctionDescription<Exchange, View> = {
  id: 'onAppendEntriesResponse',
  exercise: 'append-entries-response',
  file,
  property: "`onAppendEntriesResponse` remembers how far each peer's log matches, and never goes back",
  chapter: 'consensus/14-log-replication.md#old-responses',
  parameters: ['node', 'sent', 'message'],
  records: RAFT_RECORDS,
  defaults: RAFT_DEFAULTS,
  testCases: responses,
  rules: { 'sends nothing to a peer that has everything': sendsNoEcho },
  view: viewOfResponse,
  hintFor,
};
