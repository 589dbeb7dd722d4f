import { inspect } from 'node:util';
import * as fc from 'fast-check';
import type { LeadersLog } from '../../../solutions/store/replicated/write.ts';
import { firstViolationAmong, type Hint, type Rules } from '../../../src/verify/authoring.ts';
import { count } from '../../shared/count.ts';
import type { Call, CallsView } from '../../shared/functions.ts';
import {
  type Answer,
  type CaseResults,
  data,
  type Ended,
  type FakeCall,
  type FunctionDescription,
  fake,
  given,
  resultsOf,
  type TestCase,
} from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import { STORE_RECORDS } from '../../shared/records.ts';
import { change, isBefore } from '../../store/scenes.ts';
import { ENTRY, GRACE_MS, MANY, WRITE } from './inputs.ts';
import { leadership, withKeys } from './objects.ts';

/** A value as text. The order of its fields makes no difference. */
const inFull = (value: unknown) =>
  inspect(value, { sorted: true, depth: null, maxStringLength: null, maxArrayLength: null });

/** How long it takes until an entry is on the leader's disk, and after that, until it's safe elsewhere, ms. */
interface Pace {
  storeMs: number;
  safeMs: number;
}

/** Together, they take less than REQUEST_TIMEOUT_MS. */
const pace = mostly<Pace>(
  fc.record({ storeMs: int(1, 20), safeMs: int(1, 20) }),
  fc.constantFrom({ storeMs: 900, safeMs: 900 }, { storeMs: 1, safeMs: 1_900 }),
);

interface Writes extends TestCase {
  /** How long each of the steps that a write waits for takes, ms. */
  takes: { store: number; isSafe: number };
}

/**
 * Each of these writes arrives 1 ms after the one before, which is still waiting. Two clients can write the same value
 * to the same key.
 */
function writes(
  changes: readonly { key: string; value: unknown; deleted: boolean }[],
  isSafe: boolean,
  { storeMs, safeMs }: Pace,
): Writes {
  const entries = changes.map((change, at): Answer<'append'> => {
    const entry = { index: 9 + at, term: 2, ...change };
    return { returns: data(ENTRY, entry) };
  });
  return {
    takes: { store: storeMs, isSafe: safeMs },
    given: {
      ...withKeys([]),
      leadership: leadership(2, {
        append: fake('append', ...entries),
        sendToFollowers: fake('sendToFollowers'),
        store: fake('store', { after: storeMs }),
        isOnMajority: fake('isOnMajority', { returns: isSafe, after: safeMs }),
      }),
    },
    calls: changes.map(({ key, ...change }, at): Call => {
      return {
        of: WRITE,
        name: 'write',
        args: [
          given('leadership'),
          key,
          data('store/replicated/entry#Change', change),
          fake('isSafe', { returns: isSafe, after: safeMs }),
        ],
        at,
      };
    }),
  };
}

/** A value can be almost as long as a request. */
const LONG = 'word '.repeat(100_000);

/** One of a test case's writes. */
interface Write extends Ended {
  /** From 0. Writes arrive 1 ms apart, so this is its time of arrival, too. */
  index: number;
  /** How many writes the test case has. */
  count: number;
  takes: Writes['takes'];
  /** The calls that all writes made, by name. */
  called: ReadonlyMap<FakeCall['name'], FakeCall[]>;
}

function writesOf({ calls, fakes }: CaseResults, { takes }: Writes): Write[] {
  const shared = { count: calls.length, takes, called: Map.groupBy(fakes, ({ name }) => name) };
  return calls.map((ended, index) => ({ ...ended, ...shared, index }));
}

/** The steps after `append`. */
const STEPS = ['sendToFollowers', 'store', 'isSafe'] as const;

type Step = (typeof STEPS)[number];

const IF_LEFT_OUT: Record<Step, Hint> = {
  sendToFollowers: '#not-sent',
  store: '#own-disk',
  isSafe: '#not-safe-yet',
};

const FOR_EACH_WRITE: Rules<[Write]> = {
  "doesn't wait for other writes": ({ at, index, count, takes }) =>
    // Writes can take turns on the disk.
    at! - index > count * takes.store + takes.isSafe + GRACE_MS && {
      expected: 'write should return once its own entry is safe, even if other writes are waiting',
      seen: `returns ${Math.round(at! - index - takes.store - takes.isSafe)} ms later`,
      about: index,
      hint: count > 1 ? '#writes-wait' : undefined,
    },
  'waits for the disk and the followers': ({ returned, at, index, takes, called }) => {
    const skipped = (['store', 'isSafe'] as const).find((name) => {
      const call = called.get(name)?.[index];
      return !call || isBefore(at!, call.at + takes[name]);
    });
    if (!returned || !skipped) return undefined;
    return {
      expected: `write should call ${skipped} and wait for it`,
      seen: called.get(skipped)?.[index] ? 'returns without waiting' : 'returns without calling it',
      about: index,
      hint: IF_LEFT_OUT[skipped],
    };
  },
};

const rules: Rules<[CaseResults, Writes]> = {
  'appends an entry for each write': (yours, { calls }) => {
    const appended = yours.callsOf('append').length;
    if (appended === calls.length) return undefined;
    return {
      expected: 'each write should append an entry of its own',
      seen: `appends ${count(appended, 'time')} for ${count(calls.length, 'write')}`,
      hint: appended > 0 && appended < calls.length ? '#shared-entry' : undefined,
    };
  },
  'returns at the right time': (yours, testCase) =>
    firstViolationAmong(FOR_EACH_WRITE, writesOf(yours, testCase)),
  'leaves out no step': (yours) => {
    const lastAt = (step: Step | 'append') => yours.callsOf(step).at(-1)?.at ?? -1;
    const missing = STEPS.find((step) => lastAt(step) < lastAt('append'));
    return missing
      ? { expected: `write should call ${missing}`, seen: "doesn't", hint: IF_LEFT_OUT[missing] }
      : undefined;
  },
};

type View = CallsView &
  Record<
    'what it passed to append' | 'what it passed to store' | 'the indexes that it waited for',
    unknown[]
  >;

export const write: FunctionDescription<Writes, View> = {
  id: 'write',
  exercise: 'write',
  file: WRITE,
  property: "`write` returns once the entry is on the leader's disk and safe elsewhere",
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  records: STORE_RECORDS,
  testCases: fc
    .record({
      changes: fc
        .array(
          fc.tuple(fc.constantFrom('x', 'Zoe\u0308'), change).map(([key, change]) => ({ key, ...change })),
          { minLength: 1, maxLength: 2 },
        )
        .chain((all) => fc.constantFrom(all, all, [all[0]!, all[0]!])),
      isSafe: int(0, 2),
      pace,
    })
    .map(({ changes, isSafe, pace }) => writes(changes, isSafe > 0, pace)),
  largest: writes(
    Array.from({ length: MANY }, (_, index) => ({
      key: `x${index}`,
      value: index === 0 ? LONG : index,
      deleted: false,
    })),
    true,
    { storeMs: 1, safeMs: 900 },
  ),
  rules,
  facts: ({ calls }) => ({
    meanwhile: calls.length === MANY ? `${MANY} clients write, 1 ms apart` : undefined,
  }),
  hintFor: (yours, ours, { takes }, { part, call }) => {
    if (!call) return part === 'what it passed to append' ? undefined : '#wrong-entry';
    if (ours.of(call).threw) return '#may-be-lost';
    const { threw, at, index } = yours.of(call);
    if (!threw) return '#wrong-entry';
    const asked = yours.callsOf('isSafe')[index];
    return !asked || isBefore(at!, asked.at + takes.isSafe) ? '#own-time-limit' : undefined;
  },
  view: (results) => {
    // They can be called in any order, and more than once.
    const inAnyOrder = (all: unknown[]) => {
      const distinct = new Map(all.map((each) => [inFull(each), each]));
      return [...distinct.keys()].sort().map((text) => distinct.get(text));
    };
    const passedTo = (step: Step) => inAnyOrder(results.callsOf(step).map(({ args: [first] }) => first));
    const appended = results.callsOf<Parameters<LeadersLog['append']>>('append');
    return {
      calls: resultsOf(results),
      'what it passed to append': inAnyOrder(appended.map(({ args: [key, change] }) => ({ key, ...change }))),
      'what it passed to store': passedTo('store'),
      'the indexes that it waited for': passedTo('isSafe'),
    };
  },
};
