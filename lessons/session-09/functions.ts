import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import { type CallResults, data, given, type Scenario } from '../../src/verify/functions/scenario.ts';
import {
  afterCommitting,
  alsoInNewTerm,
  type Entry,
  largeNode,
  newcomer,
  notOnDisk,
  type RaftNode,
  type Role,
  raftCall,
  raftNode,
  raftView,
} from '../consensus/raft-nodes.ts';
import { functions as election } from '../session-08/functions.ts';
import { int, json, mostly } from '../shared/inputs.ts';

const file = 'consensus/replication';

const fromAnEarlierTerm = int(0, 6).map((chance) => chance === 0);

/**
 * A follower, and the log of its leader: the two logs are the same up to some entry, which includes
 * everything that's committed. After that, they have no entry in common.
 */
const followerAndLeader = fc
  .record({
    node: fc.oneof(raftNode('follower', 'candidate'), newcomer),
    common: int(0, 11),
    steps: fc.array(fc.tuple(int(0, 2), json), { maxLength: 4 }),
  })
  .map(({ node, common, steps }) => {
    // Entries from the current term can only come from this leader, which still has them.
    const isAhead = node.log.at(-1)?.term === node.currentTerm;
    const shared = isAhead ? node.log.length : common;
    const log = node.log.slice(0, shared);
    for (const [step, value] of steps) {
      const index = log.length + 1;
      const before = log.at(-1)?.term ?? 0;
      let term = Math.max(1, before) + step;
      while (node.log[index - 1]?.term === term) term += 1;
      if (term > node.currentTerm) break;
      // Each leader begins with an entry that has no command.
      log.push({ index, term, command: term > before ? null : { key: 'y', value } });
    }
    const commitIndex = Math.min(node.commitIndex, shared, node.log.length);
    return { node: { ...node, commitIndex, lastApplied: commitIndex }, log };
  });

const appendEntries = fc
  .record({
    both: followerAndLeader,
    previous: int(0, 12),
    count: int(0, 5),
    leaderCommit: int(0, 12),
    isOver: fromAnEarlierTerm,
  })
  .map(({ both: { node, log }, previous, count, leaderCommit, isOver }) => {
    const from = node.leader ?? node.peers[0]!;
    const prevLogIndex = Math.min(previous, log.length);
    const data = {
      prevLogIndex,
      prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
      entries: log.slice(prevLogIndex, prevLogIndex + count),
      leaderCommit: Math.min(leaderCommit, log.length),
      round: 1,
    };
    const term = isOver ? node.currentTerm - 1 : node.currentTerm;
    return raftCall('replication', 'onAppendEntries', node, { term, from, to: node.id, data });
  });

/**
 * The leader's entries replace the end of a follower's log, which then has as many entries as before, one more, or one
 * fewer. So its length doesn't show whether it has changed.
 */
const replacing = fc.tuple(raftNode('follower'), int(1, 3), int(-1, 1)).map(([follower, wrong, more]) => {
  const term = follower.currentTerm + 1;
  const kept = Math.max(follower.commitIndex, follower.log.length - wrong);
  const entries = Array.from({ length: Math.max(1, follower.log.length - kept + more) }, (_, n) => {
    return { index: kept + 1 + n, term, command: n === 0 ? null : { key: 'y', value: n } };
  });
  const from = follower.peers[0]!;
  const node = { ...follower, currentTerm: term, votedFor: null, leader: from };
  const prevLogTerm = node.log[kept - 1]?.term ?? 0;
  const data = { prevLogIndex: kept, prevLogTerm, entries, leaderCommit: node.commitIndex, round: 1 };
  return raftCall('replication', 'onAppendEntries', node, { term, from, to: node.id, data });
});

/** A leader can send a whole log at once. */
const allEntries = (() => {
  const node = largeNode('follower', 0);
  const entries = largeNode('leader', 5_000).log;
  const data = { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: entries.length, round: 1 };
  const message = { term: node.currentTerm, from: node.leader, to: node.id, data };
  return raftCall('replication', 'onAppendEntries', node, message);
})();

/**
 * The leader sends its whole log again. The entries that the node already has are named, which shows whether it keeps
 * them or replaces them with equal ones.
 */
const sentAgain = followerAndLeader.map(({ node, log }): Scenario => {
  const names = node.log.map(({ index, term }) => `entry ${index} of term ${term}`);
  const entries = node.log.map((entry) => data('consensus/messages#LogEntry', { ...entry }));
  const message = { prevLogIndex: 0, prevLogTerm: 0, entries: log, leaderCommit: 0, round: 1 };
  const from = node.leader ?? node.peers[0]!;
  return {
    given: Object.fromEntries(names.map((name, n) => [name, entries[n]])),
    ...raftCall(
      'replication',
      'onAppendEntries',
      { ...node, log: names.map(given) },
      { term: node.currentTerm, from, to: node.id, data: message },
    ),
  };
});

const removesTooMuch: Hints = [
  'An old message arrives late, with fewer entries than this log has. What must stay?',
  'Keep every entry whose term is the same as in the message. Remove the rest only at the first one that differs.',
];

/** Entries that the node has confirmed must never be gone from its disk, not even for a moment. */
function replacedByItself({ calls: [ended] }: CallResults, { given }: Scenario): Violation | undefined {
  if (!given) return undefined;
  const again = ended!.args[0].log.find((entry: string | Entry) => {
    return typeof entry !== 'string' && `entry ${entry.index} of term ${entry.term}` in given;
  });
  return (
    again && {
      expected: `entry ${again.index} of term ${again.term}, which is already in node.log, should stay there`,
      seen: 'yours removes it and adds it again, so a crash in between could lose it',
      hints: removesTooMuch,
    }
  );
}

interface Message {
  term: number;
  data: { prevLogIndex: number; entries: Entry[]; leaderCommit: number };
}

/**
 * The two logs match up to the last entry of the message. But a node also knows that they match up to the last entry that
 * was committed, and the last one that this leader wrote. It can report either.
 */
function agreedOn(
  view: any,
  { currentTerm, commitIndex }: RaftNode,
  { prevLogIndex, entries, leaderCommit }: Message['data'],
): unknown {
  const { node, returned } = view;
  const end = prevLogIndex + entries.length;
  const written = node.log.findLast(({ term }: Entry) => term === currentTerm)?.index ?? 0;
  if (returned.matchIndex < end || returned.matchIndex > Math.max(end, commitIndex, written)) return view;
  const least = Math.max(commitIndex, Math.min(leaderCommit, end));
  if (node.commitIndex > least && node.commitIndex <= Math.min(leaderCommit, returned.matchIndex))
    node.commitIndex = least;
  returned.matchIndex = end;
  return view;
}

function viewOfAppend(outcome: CallResults, scenario: Scenario): unknown {
  if (scenario.given) return undefined;
  const view = raftView(outcome, scenario);
  const [before, { term, data }] = scenario.calls[0]!.args as [RaftNode, Message];
  const { success, matchIndex, conflictIndex } = view.returned ?? {};
  view.returned = { success, matchIndex };
  if (success) return agreedOn(view, before, data);
  // A leader from an earlier term steps down when it gets the response, and doesn't need a hint.
  if (term < before.currentTerm) return view;
  // The hint can be any earlier index. Without a hint, the leader goes back one entry at a time.
  const latest = Math.max(1, data.prevLogIndex);
  const isEarlier = (conflictIndex ?? 1) >= 1 && (conflictIndex ?? 1) <= latest;
  view.returned.conflictIndex = isEarlier ? latest : conflictIndex;
  // A node that has a different entry at that index can remove it now, or later, when the leader's entry
  // arrives.
  if (view.node.log.length === data.prevLogIndex - 1 && before.log.length >= data.prevLogIndex) {
    view.node.log = before.log;
    const { persist: isNewTerm } = scenario.calls[0]!.args.at(-1) as { persist: boolean };
    if (!isNewTerm) view.effects.persist = 'as you like';
  }
  return view;
}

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
    // 0 stands for no hint.
    hint: fc.oneof(fc.constant(0), int(0, 12)),
    isOver: fromAnEarlierTerm,
    /** It may have been replaced, and may even be a candidate again. */
    role: fc.constantFrom<Role>('leader', 'leader', 'leader', 'leader', 'leader', 'follower', 'candidate'),
  })
  .map(({ node: leader, peer, kind, count, hint, isOver, role }) => {
    const node = afterCommitting(leader);
    const from = node.peers[peer % node.peers.length]!;
    const [match, next, last] = [node.matchIndex.get(from)!, node.nextIndex.get(from)!, node.log.length];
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
    const conflictIndex = hint > 0 ? Math.max(1, Math.min(hint, prevLogIndex)) : undefined;
    const data = isRefusal
      ? { success: false, matchIndex: 0, ...(conflictIndex && { conflictIndex }) }
      : { success: true, matchIndex: prevLogIndex + sent.entries.length };
    const term = isOver ? node.currentTerm - 1 : node.currentTerm;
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
      { term, from: node.id, to: from, data: sent },
      { term, from, to: node.id, data },
    );
  });

/** A heartbeat does no harm, unless every response triggers another one. That never ends. */
function findEcho({ calls: [ended] }: CallResults, { calls: [call] }: Scenario): Violation | undefined {
  const [node, { data: sent }, { from, term, data }] = call!.args as [RaftNode, any, any];
  const [after, effects] = [ended!.args[0], ended!.args.at(-1)];
  const isCurrent = node.state === 'leader' && term === node.currentTerm && data.success;
  const hasNoNews = sent.prevLogIndex === node.log.length && sent.leaderCommit === after.commitIndex;
  if (!isCurrent || !hasNoNews || !effects.send.some(({ to }: any) => to === from)) return undefined;
  return {
    expected: `onAppendEntriesResponse should send nothing to ${from}, which already has every entry`,
    seen: 'yours sends another heartbeat',
    hints: [
      'The peer will respond to that message, too. When do the two stop?',
      'Call sendAppendEntries only if nextIndex is within this log. The timer takes care of heartbeats.',
    ],
  };
}

/** Leaves out heartbeats, and what was sent to other peers, because a leader can do that at any time. */
function onlyFor(peer: string, view: any): any {
  const { node, effects } = view;
  // The leader can send several messages at once.
  effects.send = effects.send
    .filter(({ to, data }: any) => to === peer && data.entries?.length > 0)
    .slice(0, 1);
  if (node.inFlight)
    node.inFlight = node.inFlight.filter((to: string) => to === peer && effects.send.length > 0);
  return view;
}

function viewOfResponse(outcome: CallResults, scenario: Scenario): unknown {
  const [node, { data: sent }, { from, term, data }] = scenario.calls[0]!.args as [RaftNode, any, any];
  const view = onlyFor(from, raftView(outcome, scenario));
  // A message that leaves before the new entries are committed is fine. The next one says that they are.
  for (const message of view.effects.send) {
    const { leaderCommit } = message.data;
    if (leaderCommit >= node.commitIndex && leaderCommit < view.node.commitIndex)
      message.data = { ...message.data, leaderCommit: view.node.commitIndex };
  }
  if (data.success || node.state !== 'leader' || term !== node.currentTerm) {
    // inFlight comes last, because a missing message is easier to understand.
    const { inFlight, ...rest } = view.node;
    return { ...view, node: rest, inFlight };
  }
  // Sending again does no harm.
  view.effects.send = [];
  delete view.node.inFlight;
  // The leader can go back by one entry, to the hint, or to the beginning, but not at all after an old refusal.
  const [match, next] = [node.matchIndex.get(from)!, node.nextIndex.get(from)!];
  const { prevLogIndex } = sent;
  const hint = prevLogIndex < next ? 0 : (data.conflictIndex ?? prevLogIndex);
  const hinted = Math.max(match + 1, Math.min(prevLogIndex, hint));
  const now = view.node.nextIndex[from];
  if (now >= hinted && now <= Math.min(prevLogIndex, next)) view.node.nextIndex[from] = hinted;
  return view;
}

const advance = (node: RaftNode): Scenario => ({
  calls: [{ of: 'consensus/commit', name: 'advanceCommitIndex', args: [node] }],
});
const many = largeNode('leader', 5_000);

export const functions: FunctionCheck[] = [
  {
    id: 'onAppendEntries',
    exercise: 'append-entries',
    file,
    promise: "`onAppendEntries` makes the log match the leader's, and removes only what differs",
    hints: [
      'The new entries overlap with this log, and may differ from it. Which entries should it have now?',
      'Skip the entries that this log already has with the same term. At the first one that differs, remove everything from there on, and append the rest.',
    ],
    hintsFor: ({ calls: [ended] }, { calls: [right] }, { calls: [call] }, [, field]) => {
      const [before, { term }] = call!.args as [RaftNode, { term: number }];
      if (term < before.currentTerm)
        return [
          'The sender led in an earlier term. What could its message overwrite?',
          'Refuse if the term of the message is earlier than currentTerm, before you change anything.',
        ];
      if (field === 'persist') return notOnDisk;
      if (['state', 'leader', 'resetElectionTimer'].includes(field!))
        return [
          'A leader of this term has sent a message. What does the node know about the election now?',
          'Call followLeader before you compare the logs, because even a refused message comes from the leader.',
        ];
      if (!right!.returned.success && field !== 'conflictIndex')
        return [
          'The new entries come right after prevLogIndex. Do the two logs match up to there?',
          "Before you change the log or commitIndex, check this log's entry at prevLogIndex. Refuse if its term isn't prevLogTerm, even if the message has no entries.",
        ];
      if (field === 'success')
        return [
          'The two logs match up to prevLogIndex. Is there any reason to refuse?',
          'Compare only the term of the entry at prevLogIndex. Index 0 is before the first entry, so it always matches.',
        ];
      if (field === 'commitIndex')
        return [
          'Which entries has the leader committed, and how far do the two logs match?',
          'commitIndex rises to leaderCommit, but no further than the last entry of this message. It never goes down.',
        ];
      if (field === 'matchIndex')
        return [
          "This log can be longer than the leader's. Which part of it is known to match?",
          'matchIndex is the index of the last entry in this message, or prevLogIndex if there are none.',
        ];
      if (field === 'conflictIndex')
        return [
          'The logs differ at prevLogIndex. Where can the leader try next?',
          'conflictIndex is at least 1, and no later than prevLogIndex. The provided function conflictIndex finds it.',
        ];
      const [length, should] = [ended, right].map((each) => each!.args[0].log.length);
      return length < Math.min(should, before.log.length) ? removesTooMuch : undefined;
    },
    chapter: 'consensus/14-log-replication.md#repairing-a-log',
    scenarios: mostly(alsoInNewTerm(appendEntries), fc.oneof(sentAgain, replacing)),
    largest: allEntries,
    violation: replacedByItself,
    view: viewOfAppend,
  },
  {
    id: 'advanceCommitIndex',
    exercise: 'advance-commit-index',
    file: 'consensus/commit',
    promise:
      '`advanceCommitIndex` commits what a majority has, as soon as that includes an entry from this term',
    hints: [
      'How many nodes have each entry, if you count the leader?',
      'Look for the last entry that more than half of all nodes have. Everything before it is committed, too.',
    ],
    hintsFor: ({ calls: [ended] }, { calls: [right] }, { calls: [call] }) => {
      const [node] = call!.args as [RaftNode];
      const [index, should] = [ended, right].map((each) => each!.args[0].commitIndex);
      if (index <= should || node.log[index - 1]?.term === node.currentTerm) return undefined;
      return [
        'This entry is from an earlier term. Can a later leader still replace it, even if a majority has it?',
        'Commit an entry only if its term is currentTerm. Earlier entries are committed together with it.',
      ];
    },
    chapter: 'consensus/14-log-replication.md#entries-of-earlier-terms',
    scenarios: raftNode('leader').map(advance),
    largest: advance({ ...many, matchIndex: new Map(many.peers.map((peer) => [peer, many.log.length])) }),
    view: ({ calls: [ended] }) => ({ commitIndex: ended!.args[0].commitIndex, log: ended!.args[0].log }),
  },
  {
    id: 'onAppendEntriesResponse',
    exercise: 'append-entries-response',
    file,
    promise: "`onAppendEntriesResponse` remembers how far each peer's log matches, and never goes back",
    hints: [
      'Two responses arrive in the wrong order. What does the leader know after the second one?',
      'After a success, matchIndex is the last entry that was sent, unless it was already higher.',
    ],
    hintsFor: ({ calls: [ended] }, { calls: [right] }, { calls: [call] }, [, field, inside]) => {
      const [node, { data: sent }, { from, term, data }] = call!.args as [RaftNode, any, any];
      if (node.state !== 'leader' || term !== node.currentTerm)
        return [
          'The response is late, and this node may no longer lead. What does it say about this term?',
          'Drop the response unless the node still leads and the term of the message is currentTerm.',
        ];
      const { matchIndex, nextIndex } = ended!.args[0];
      if (!data.success && field !== 'nextIndex')
        return [
          'The peer has refused the entries. What does the leader know about its log now?',
          'Look at success first. After a refusal, matchIndex and commitIndex stay as they are.',
        ];
      const isTooLow = nextIndex[from] <= node.matchIndex.get(from)!;
      if (!data.success && sent.prevLogIndex >= node.nextIndex.get(from)! && !isTooLow)
        return [
          'The leader has gone back further since it sent this request. What does the old refusal tell it?',
          'If prevLogIndex is no earlier than nextIndex, the refusal is old. It changes nothing.',
        ];
      if (!data.success)
        return [
          'The logs differ at prevLogIndex. Where should the leader try next, and what does it know to match?',
          'Lower nextIndex by at least one, or to conflictIndex if there is one, but never to matchIndex or below.',
        ];
      const [match, should] = [matchIndex[from], right!.args[0].matchIndex[from]];
      if (match > should)
        return [
          'The log may have grown since the request was sent. Which entries does the response confirm?',
          'matchIndex is prevLogIndex plus the number of entries in the request, not the end of this log.',
        ];
      if (match === should && field === 'commitIndex')
        return [
          'The peer has more entries than the leader knew. Could a majority have one of them now?',
          'Call advanceCommitIndex after each success, once matchIndex is up to date.',
        ];
      if (match === should && field === 'nextIndex')
        return [
          'The peer has accepted these entries. Which one should the leader send next?',
          'After a success, nextIndex comes right after matchIndex.',
        ];
      if (inside && field === 'send')
        return [
          'The next message says something wrong. What would the peer do with it?',
          'Look at the provided sendAppendEntries: entries begins at nextIndex, and leaderCommit is commitIndex.',
        ];
      if (field === 'send')
        return [
          'The peer is still missing entries. When does it get them?',
          'If nextIndex is within this log, call sendAppendEntries at once.',
        ];
      return undefined;
    },
    chapter: 'consensus/14-log-replication.md#old-messages',
    scenarios: responses,
    violation: findEcho,
    view: viewOfResponse,
  },
  {
    id: 'becomeLeader',
    file: 'consensus/leader',
    promise: '`becomeLeader` assumes nothing about the logs of its peers',
    hints: [
      'This node led before, and another leader has replaced entries since. What does it still know about its peers?',
      'For each peer, matchIndex begins at 0 again, and nextIndex right after the end of this log.',
    ],
    hintsFor: (_, __, ___, [field]) => {
      if (field === 'persist') return notOnDisk;
      if (field !== 'log') return undefined;
      return [
        'Earlier leaders left entries behind. When can this leader commit them?',
        'A new leader appends an entry of its own term, without a command. Once that is committed, so is everything before it.',
      ];
    },
    chapter: 'consensus/14-log-replication.md#one-log',
    scenarios: raftNode('candidate').map((node) => raftCall('leader', 'becomeLeader', node)),
    view: (outcome, scenario) => {
      const { node, effects } = raftView(outcome, scenario);
      const { state, leader, matchIndex, log } = node;
      return { state, leader, matchIndex, log, persist: effects.persist };
    },
  },
  ...election,
];
