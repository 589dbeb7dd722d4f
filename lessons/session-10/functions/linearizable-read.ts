import * as fc from 'fast-check';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import { firstViolation, type Rules } from '../../../src/verify/authoring.ts';
import type { RaftCase, Step } from '../../consensus/raft-nodes.ts';
import { RAFT_DEFAULTS, raftCall, stepOf } from '../../consensus/raft-nodes.ts';
import type { CaseResults, FunctionDescription } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { busyReader, READS, reading, withOwnReads } from './readers.ts';

type Reading = RaftCase<'linearizableRead'>;

/** A new read, and what a node did with it. */
interface Read {
  /** The node when the read arrived. */
  before: RaftNode;
  after: Step['node'];
  effects: Step['effects'];
  isRefused: boolean;
  isConfirmed: boolean;
  /** The read in `node.reads`, if it's there. */
  waiting: RaftNode['reads'][number] | undefined;
}

function readOf(yours: CaseResults, { call, node: before, inputs: [id] }: Reading): Read {
  const { node: after, effects } = stepOf(yours.of(call));
  const isRefused = effects.reads.some((read) => read.id === id && !read.confirmed);
  const isConfirmed = effects.reads.some((read) => read.id === id && read.confirmed);
  return {
    before,
    after,
    effects,
    isRefused,
    isConfirmed,
    waiting: after.reads.find((read) => read.id === id),
  };
}

const ON_A_FOLLOWER: Rules<[Read]> = {
  'refuses the read': ({ isRefused }) =>
    !isRefused && {
      expected: 'a node that does not lead should add the read to effects.reads, as not confirmed',
      seen: "doesn't",
      hint: '#read-not-refused',
    },
};

const ON_A_LEADER: Rules<[Read]> = {
  'asks all peers, if any': ({ before, effects }) => {
    const receivers = new Set(effects.send.map(({ to }) => to));
    const left = before.peers.find((peer) => !receivers.has(peer) && !before.inFlight.has(peer));
    if (receivers.size === 0 || !left) return undefined;
    return {
      expected: 'linearizableRead should ask all peers, because some of them may be down',
      seen: `leaves out ${left}`,
      hint: '#peer-left-out',
    };
  },
};

/** A read can wait for more than it has to, but not for less. */
const FOR_AN_ACCEPTED_READ: Rules<[Read]> = {
  'lets it wait': ({ waiting, isConfirmed }) =>
    !waiting && {
      expected: 'on a leader, the read should wait in node.reads',
      seen: isConfirmed ? 'confirms it at once' : "doesn't put it there",
      hint: isConfirmed ? '#read-not-waiting' : undefined,
    },
  'keeps the other reads': ({ before, after, effects }) => {
    const known = [...after.reads, ...effects.reads];
    const dropped = before.reads.find(({ id }) => !known.some((read) => read.id === id));
    if (!dropped) return undefined;
    return {
      expected: 'the reads that are already waiting should stay in node.reads',
      seen: `drops read ${dropped.id}, and keeps ${after.reads.length} of ${before.reads.length + 1}`,
      hint: '#other-read-dropped',
    };
  },
  'waits for everything that may be committed': ({ before: { commitIndex, firstIndexOfTerm }, waiting }) =>
    waiting!.readIndex < Math.max(commitIndex, firstIndexOfTerm - 1) && {
      expected: `the read's readIndex should be ${Math.max(commitIndex, firstIndexOfTerm)}`,
      seen: `is ${waiting!.readIndex}`,
      hint: commitIndex < firstIndexOfTerm ? '#wrong-read-index' : '#committed-not-seen',
    },
  'waits for a new round': ({ before, after, waiting }) =>
    !(waiting!.round > before.round && after.round >= waiting!.round) && {
      expected: `the read should wait for round ${before.round + 1}, which is new`,
      seen: `waits for round ${waiting!.round}, and node.round is ${after.round}`,
      hint: '#old-round',
    },
};

function rulesFor({ before, isRefused }: Read): Rules<[Read]> {
  if (before.state !== 'leader') return ON_A_FOLLOWER;
  // A leader that doesn't know yet what's committed can also refuse.
  if (isRefused && before.commitIndex < before.firstIndexOfTerm) return ON_A_LEADER;
  return { ...ON_A_LEADER, ...FOR_AN_ACCEPTED_READ };
}

export const linearizableRead: FunctionDescription<Reading> = {
  id: 'linearizableRead',
  exercise: 'linearizable-read',
  file: READS,
  property: '`linearizableRead` makes each read wait for everything that was acknowledged before it',
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  defaults: RAFT_DEFAULTS,
  testCases: fc
    .tuple(reading, int(7, 9))
    .map(([node, id]) => withOwnReads(raftCall('reads', 'linearizableRead', node, id))),
  largest: withOwnReads(raftCall('reads', 'linearizableRead', busyReader, 7)),
  rules: {
    'refuses the read, or lets it wait long enough': (yours, testCase) => {
      const read = readOf(yours, testCase);
      return firstViolation(rulesFor(read), read);
    },
  },
};
