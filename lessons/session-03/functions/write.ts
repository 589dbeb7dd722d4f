import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Change, Entry } from '../../../solutions/store/partitioned/entry.ts';
import type { Send } from '../../../solutions/store/partitioned/messages.ts';
import { firstViolation, type Rules } from '../../../src/verify/authoring.ts';
import {
  type CallOf,
  type CallResult,
  type CaseResults,
  data,
  type FunctionDescription,
  resultOf,
  resultsOf,
} from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { change, isBefore } from '../../store/scenes.ts';
import type { Coordinating, MessageType } from './coordinator.ts';
import { changeRing, coordinating, coordinator, NEWCOMER } from './coordinator.ts';

type WriteCall = CallOf<'coordinator', 'write'>;

interface Writing extends Coordinating {
  change: Change;
  /** The write of that change. */
  write: WriteCall;
  /** Another write at about the same time. */
  rival?: WriteCall;
  ring: 'stable' | 'changing';
}

const writing = (change: Change): WriteCall => ({
  of: 'coordinator',
  name: 'write',
  args: ['x', data('store/partitioned/entry#Change', change)],
});

const heldAfterward: CallOf<'replica', 'get'> = { of: 'replica', name: 'get', args: ['x'], probe: true };

function alone(node: Omit<Coordinating, 'calls'>, change: Change, ring: Writing['ring']): Writing {
  const write = writing(change);
  const before = ring === 'changing' ? [changeRing(node.owners)] : [];
  return { ...node, change, write, ring, calls: [...before, write, heldAfterward] };
}

function withRival(node: Omit<Coordinating, 'calls'>, change: Change, rivalAt: number): Writing {
  const write: WriteCall = { ...writing(change), at: 0 };
  const rival: WriteCall = { ...writing({ value: 'other', deleted: false }), at: rivalAt };
  // Either write can come first, and owners can fall silent before the other one begins.
  const rulesOnly = node.owners.some(({ read }) => read.until);
  return { ...node, change, write, rival, ring: 'stable', calls: [write, rival], rulesOnly };
}

/** The messages that the coordinator sent. */
const messagesIn = (results: CaseResults) =>
  results
    .callsOf<Parameters<Send>>('send')
    .map(({ args: [to, message], at }) => ({ to, type: message?.type as MessageType, at }));

const isSent = (results: CaseResults) => messagesIn(results).some(({ type }) => type === 'write');

/** Whether a write in mode ap ended before all owners that respond had confirmed it. */
function isHasty(yours: CaseResults, { mode, owners: [_self, ...others], write }: Writing): boolean {
  const ended = yours.of(write);
  if (mode !== 'ap' || !ended.returned) return false;
  const confirming = others.filter(({ node, write }) => {
    const sent = messagesIn(yours).find(({ to, type }) => to === node && type === 'write');
    return sent && !write.throws && !isBefore(ended.at!, sent.at + Number(write.after));
  });
  return confirming.length < others.filter(({ read, write }) => !read.throws && !write.throws).length;
}

/** A single write, and what came of it. */
interface Write {
  /** 200 if it returned. */
  status: number;
  /** Whether it was sent to any owner. */
  isSent: boolean;
  /** Whether it asked the owners again after it was sent. */
  startsOver: boolean;
  /** Whether too few owners responded from the start. */
  isRefusable: boolean;
  /** See `isHasty`. */
  isHasty: boolean;
  /** Whether node1 now holds the new write. */
  holdsNew: boolean;
  /** Whether node1 now holds what it or another owner held before. */
  holdsOld: boolean;
  /** What node1 now holds, if anything. */
  held: Entry | undefined;
}

function writeOf(yours: CaseResults, testCase: Writing): Write {
  const { mode, owners, change, write } = testCase;
  const held = yours.of(heldAfterward).returned;
  const oldEntries = [undefined, ...owners.map(({ entry }) => entry)];
  return {
    status: yours.of(write).threw?.status ?? 200,
    isSent: isSent(yours),
    startsOver: isSent(yours) && messagesIn(yours).at(-1)!.type === 'read',
    isRefusable: mode === 'cp' && owners.filter(({ read }) => read.throws).length >= owners.length / 2,
    isHasty: isHasty(yours, testCase),
    holdsNew: held?.deleted === change.deleted && isDeepStrictEqual(held.value, change.value),
    holdsOld: oldEntries.some((old) => old?.timestamp === held?.timestamp && old?.writer === held?.writer),
    held,
  };
}

const describeHeld = ({ held, holdsNew }: Write) =>
  held ? `holds ${holdsNew ? 'the new write' : 'a third entry'}` : 'holds nothing';

/**
 * A 503 promises that nothing happened. After a 504, the write may or may not have happened, but there must be no
 * write that no client asked for.
 */
const FOR_A_SINGLE_WRITE: Rules<[Write]> = {
  'sends nothing before a 503': ({ status, isSent, startsOver, isRefusable }) =>
    status === 503 &&
    isSent && {
      expected:
        'a 503 promises that nothing happened, so write should throw it only before it tells any owner',
      seen: 'throws it afterward',
      hint: startsOver ? '#starts-over' : isRefusable ? '#ask-first' : '#which-status',
    },
  'waits for the owners that respond': ({ isHasty }) =>
    isHasty && {
      expected: 'in mode ap, write should wait until every owner that responds has confirmed it',
      seen: 'returns earlier',
      hint: '#hasty-write',
    },
  'keeps the write after a 200': (write) =>
    write.status === 200 &&
    !(write.held && (write.holdsOld || write.holdsNew)) && {
      expected: 'once write has returned, node1 should hold the new entry',
      seen: describeHeld(write),
      hint: write.isSent ? '#write-not-held' : '#not-sent',
    },
  'changes nothing after a 503': (write) =>
    write.status === 503 &&
    !write.holdsOld && {
      expected: 'after a 503, node1 should hold what it held before',
      seen: describeHeld(write),
      hint: '#refused-but-stored',
    },
  'makes up no other write': (write) =>
    !write.holdsOld &&
    !write.holdsNew && {
      expected: `after a ${write.status}, node1 should hold either the new write or what it held before`,
      seen: describeHeld(write),
      hint: '#undone-write',
    },
};

function withoutSeen({ returned, ...rest }: CallResult<Entry>): CallResult {
  return { ...rest, returned: returned && { ...returned, seen: undefined } };
}

export const write: FunctionDescription<Writing> = {
  ...coordinating,
  id: 'write',
  property: '`write` refuses before anything happens, or admits that it does not know',
  records: RING_RECORDS,
  testCases: fc
    .tuple(coordinator('write'), change, fc.option(int(0, 3), { freq: 2 }), int(0, 4))
    .map(([node, change, rivalAt, chance]) => {
      if (rivalAt !== null) return withRival(node, change, rivalAt);
      return alone(node, change, chance === 4 ? 'changing' : 'stable');
    }),
  rules: {
    'tells the truth about a write': (yours, testCase) =>
      !testCase.rival &&
      yours.of(testCase.write).at !== undefined &&
      firstViolation(FOR_A_SINGLE_WRITE, writeOf(yours, testCase)),
    'gives each write a version of its own': (yours, { write, rival }) => {
      if (!rival) return undefined;
      const versions = [write, rival].flatMap((call) => yours.of(call).returned?.version ?? []);
      if (new Set(versions).size === versions.length) return undefined;
      return {
        expected: 'two writes at the same time should get different versions',
        seen: `gives both version ${versions[0]}`,
      };
    },
  },
  hintFor: (yours, ours, { ring }, { call }) => {
    if (!call || yours.of(call).at === undefined) return undefined;
    const error = yours.of(call).threw;
    const rightError = ours.of(call).threw;
    if (ring === 'changing') return error?.status === 504 ? '#ring-is-changing' : undefined;
    if (messagesIn(yours).some(({ to, type }) => to === NEWCOMER && type !== 'read'))
      return { key: '#not-an-owner', values: { node: NEWCOMER } };
    if (rightError?.status === 503) return '#ask-first';
    if (!isSent(yours)) return error ? '#enough-respond' : '#not-sent';
    if (rightError) return error ? '#which-status' : '#too-few-confirm';
    return error && '#enough-confirm';
  },
  view: (results, { calls, write, rival }) => {
    if (rival) return { calls: resultsOf(results).map(({ threw }) => ({ threw })) };
    // An entry's `seen` depends on how many owners a solution waits for.
    return { calls: calls.map((call) => (call === write ? withoutSeen(resultOf(results.of(write))) : {})) };
  },
};
