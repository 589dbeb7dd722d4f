import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Change } from '../../../solutions/store/partitioned/entry.ts';
import {
  type CallResult,
  type CallResults,
  data,
  type Ended,
  type FunctionDescription,
  firstViolation,
  type Rules,
  resultsOf,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { int } from '../../shared/inputs.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { change, isBefore } from '../../store/scenes.ts';
import {
  changeRing,
  coordinating,
  coordinator,
  type GivenCoordinator,
  NEWCOMER,
  ownersIn,
  type ReadReply,
} from './coordinator.ts';

const writing = (change: object, at?: number) => {
  const call = {
    of: 'coordinator',
    name: 'write',
    args: ['x', data('store/partitioned/entry#Change', change)],
  };
  return at === undefined ? call : { ...call, at };
};

/** Whether there's only one write. A look at what node1 holds comes after it. */
const isAlone = ({ calls }: TestCase) => calls.at(-1)!.of === 'replica';

const isSent = ({ fakes }: CallResults) => fakes.some(({ args }) => args[1]?.type === 'write');

/** Whether a write in mode ap ended before all owners that respond had confirmed it. */
function isHasty({ calls, fakes }: CallResults, testCase: TestCase): boolean {
  const ended = calls.at(-2)!;
  if ((testCase.given!.coordinator as GivenCoordinator).args[1].mode !== 'ap' || !ended.returned)
    return false;
  const others = ownersIn(testCase).slice(1);
  const confirming = others.filter(({ node, write }) => {
    const sent = fakes.find(({ args }) => args[0] === node && args[1]?.type === 'write');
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
  held: unknown;
}

function writeOf(outcome: CallResults, testCase: TestCase): Write {
  const [ended, { returned: held }] = outcome.calls.slice(-2) as [Ended, Ended];
  const { value, deleted } = testCase.calls.at(-2)!.args[1] as Change;
  const [{ send }, { mode }] = (testCase.given!.coordinator as GivenCoordinator).args;
  const owners = ownersIn(testCase);
  return {
    status: ended.threw?.status ?? 200,
    isSent: isSent(outcome),
    startsOver:
      isSent(outcome) && outcome.fakes.findLast(({ name }) => name === 'send')!.args[1].type === 'read',
    isRefusable: mode === 'cp' && owners.filter(({ read }) => read.throws).length >= owners.length / 2,
    isHasty: isHasty(outcome, testCase),
    holdsNew: held?.deleted === deleted && isDeepStrictEqual(held?.value, value),
    holdsOld: send.answers.some(({ returns }) => {
      const entry = (returns as ReadReply)?.entry;
      return entry?.timestamp === held?.timestamp && entry?.writer === held?.writer;
    }),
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

function withoutSeen({ returned, ...rest }: CallResult): unknown {
  return { ...rest, returned: returned && { ...returned, seen: undefined } };
}

export const write: FunctionDescription = {
  ...coordinating,
  id: 'write',
  property: '`write` refuses before anything happens, or admits that it does not know',
  records: RING_RECORDS,
  testCases: fc
    .tuple(coordinator, change, fc.option(int(0, 3), { freq: 2 }), int(0, 4))
    .map(([given, change, later, chance]) => ({
      given,
      calls:
        later === null
          ? [
              ...(chance === 4 ? [changeRing(given)] : []),
              writing(change),
              { of: 'replica', name: 'get', args: ['x'], probe: true as const },
            ]
          : [writing(change, 0), writing({ value: 'other', deleted: false }, later)],
    })),
  rules: {
    'tells the truth about a write': (outcome, testCase) =>
      isAlone(testCase) &&
      outcome.calls.at(-2)!.at !== undefined &&
      firstViolation(FOR_A_SINGLE_WRITE, writeOf(outcome, testCase)),
    'gives each write a version of its own': ({ calls }, testCase) => {
      if (isAlone(testCase)) return undefined;
      const versions = calls.flatMap(({ returned }) => returned?.version ?? []);
      if (new Set(versions).size === versions.length) return undefined;
      return {
        expected: 'two writes at the same time should get different versions',
        seen: `gives both version ${versions[0]}`,
        hint: '#same-version',
      };
    },
  },
  hintFor: (seen, expected, { calls }, path) => {
    const [yours, ours] = [seen, expected].map(({ calls }) => calls[Number(path[1])]!.threw);
    if (seen.calls[Number(path[1])]!.at === undefined) return undefined;
    if (calls[0]!.name === 'prepare') return yours?.status === 504 ? '#ring-is-changing' : undefined;
    if (seen.fakes.some(({ args }) => args[0] === NEWCOMER && args[1]?.type !== 'read'))
      return { key: '#not-an-owner', values: { node: NEWCOMER } };
    if (ours?.status === 503) return '#ask-first';
    if (!isSent(seen)) return yours ? '#enough-respond' : '#not-sent';
    if (ours) return yours ? '#which-status' : '#too-few-confirm';
    if (yours) return '#enough-confirm';
    return path.at(-1) === 'version' ? '#wrong-version' : undefined;
  },
  view: (outcome, testCase) => {
    // Either of two writes can come first, and owners can fall silent before the other one begins.
    if (ownersIn(testCase).some(({ read }) => read.until) && !isAlone(testCase)) return {};
    if (!isAlone(testCase)) return { calls: resultsOf(outcome).map(({ threw }) => ({ threw })) };
    // An entry's `seen` depends on how many owners a solution waits for.
    const results = resultsOf(outcome);
    return {
      calls: results.map((result, index) => (index === results.length - 2 ? withoutSeen(result) : {})),
    };
  },
};
