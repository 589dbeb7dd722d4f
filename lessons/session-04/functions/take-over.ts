import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { LogPart } from '../../../solutions/store/replicated/take-over.ts';
import {
  type Answer,
  type Call,
  data,
  type FunctionDescription,
  given,
  plain,
  type Rules,
  resultsOf,
  systemError,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { int } from '../../shared/inputs.ts';
import type { Created, Fake } from '../../shared/objects.ts';
import { STORE_RECORDS } from '../../shared/records.ts';
import { DISK_MS, isBefore } from '../../store/scenes.ts';
import { ENTRY, log, MANY } from './inputs.ts';
import { withLog } from './objects.ts';

const TAKE_OVER = 'store/replicated/take-over';

type Args = [log: unknown, currentTerm: number, part: LogPart];

/** A node's log, and part of the leader's log. Both logs begin with the same entries. */
const logs = fc
  .record({
    own: log(6),
    common: int(0, 6),
    steps: fc.array(int(0, 1), { maxLength: 3 }),
    // A deletion has to be on disk, too.
    deleted: fc.boolean(),
    previous: int(0, 9),
    count: int(0, 4),
    isOver: int(0, 5),
  })
  .map(({ own, common, steps, deleted, previous, count, isOver }) => {
    const leaders = own.slice(0, common % (own.length + 1));
    for (const step of steps) {
      const index = leaders.length + 1;
      let term = (leaders.at(-1)?.term ?? 1) + step;
      // An index and a term identify the same entry in all logs.
      while (own[index - 1]?.term === term) term += 1;
      leaders.push(data(ENTRY, { index, term, key: 'y', value: deleted ? null : 7, deleted }));
    }
    const prevIndex = Math.min(previous, leaders.length);
    // Entries from the leader's own term can't be missing in its log.
    const isMissing = own.some(({ term }, at) => leaders[at]?.term !== term);
    const term = Math.max(1, leaders.at(-1)?.term ?? 0, isMissing ? own.at(-1)!.term + 1 : 0);
    const part = {
      term,
      prevIndex,
      prevTerm: leaders[prevIndex - 1]?.term ?? 0,
      entries: leaders.slice(prevIndex, prevIndex + count),
    };
    return { own, currentTerm: isOver === 0 ? term + 1 : term, part };
  });

/** How long a very slow disk takes, ms. */
const SLOW_DISK_MS = 6_000;

/** A follower's log, what the leader sends it, and how long its disk takes. */
function copying(own: unknown[], currentTerm: number, part: LogPart, write: Answer, count = 3): TestCase {
  const last = part.entries.at(-1);
  const nothingNew = last && { ...part, prevIndex: last.index, prevTerm: last.term, entries: [] };
  // The disk is still busy with the first part when the others arrive.
  const parts = [part, part, nothingNew ?? part]
    .slice(0, count)
    .map((each) => data(`${TAKE_OVER}#LogPart`, each));
  return {
    given: withLog(own, write),
    calls: [
      ...parts.map((each, index): Call => {
        return { of: TAKE_OVER, name: 'takeOver', args: [given('log'), currentTerm, each], at: 2 * index };
      }),
      { of: 'log', name: 'entriesFrom', args: [1], probe: true },
    ],
  };
}

/** How a write to the disk ends: soon, late, or with an error, because the disk is full. */
const diskWrite = fc.constantFrom<Answer>(
  { after: DISK_MS },
  { after: DISK_MS },
  { after: SLOW_DISK_MS },
  { after: DISK_MS, throws: systemError('ENOSPC') },
);

const diskWriteOf = ({ given }: TestCase): Answer => (given!.storage as { sync: Fake }).sync.answers[0]!;

/** The entries in the first part that the leader sends. */
const entriesOf = ({ calls }: TestCase): LogPart['entries'] => (calls[0]!.args[2] as LogPart).entries;

const ownLogOf = ({ given }: TestCase): LogPart['entries'] =>
  (given!.log as Created<[journal: unknown, LogPart['entries']]>).args[1];

/** Whether the first part is from this term's leader, and the entry before it is in the node's log. */
function fits(testCase: TestCase): boolean {
  const [, currentTerm, { term, prevIndex, prevTerm }] = testCase.calls[0]!.args as Args;
  return term >= currentTerm && (ownLogOf(testCase)[prevIndex - 1]?.term ?? 0) === prevTerm;
}

const rules: Rules = {
  'leaves the part as it is': ({ calls }, testCase) => {
    const [sent, left] = [entriesOf(testCase), calls[0]!.args[2].entries.length];
    if (left === sent.length) return undefined;
    return {
      expected: 'takeOver should leave part as it is, because its caller still needs it',
      seen: `leaves ${left} of its ${sent.length} entries`,
      about: 0,
      hint: '#changed-part',
    };
  },
  'accepts all entries or none': ({ calls }, testCase) => {
    const [sent, kept] = [entriesOf(testCase), calls.at(-1)!.returned?.length];
    const isIncomplete = kept < (sent.at(-1)?.index ?? 0);
    if (calls[0]!.returned !== true || !isIncomplete || !fits(testCase)) return undefined;
    return {
      expected: `takeOver should return {true|True} only if the log reaches entry ${sent.at(-1)!.index}`,
      seen: `returns {true|True} with a log that ends at entry ${kept}`,
      about: 0,
      hint: '#missing-entries',
    };
  },
  'confirms only what is on disk': ({ calls, fakes }, testCase) => {
    const { after, throws } = diskWriteOf(testCase);
    const early = calls.findIndex(({ returned, at }, index) => {
      const began = testCase.calls[index]!.at!;
      const last = fakes.findLast((fake) => fake.name === 'append' && fake.at < began + 1);
      return returned === true && last && (throws || isBefore(at!, last.at + Number(after)));
    });
    if (early < 0) return undefined;
    if (throws)
      return {
        expected: "takeOver shouldn't return {true|True} if the disk is full",
        seen: 'does',
        about: early,
        hint: '#full-disk',
      };
    const waitedMs = calls[early]!.at! - testCase.calls[early]!.at!;
    return {
      expected: 'takeOver should return {true|True} only once the entries are on disk',
      seen: `returns after ${Math.round(waitedMs)} ms, before that`,
      about: early,
      hint: waitedMs > 1 ? '#impatient' : early > 0 ? '#known-entries' : '#not-on-disk',
    };
  },
};

export const takeOver: FunctionDescription = {
  id: 'takeOver',
  exercise: 'take-over',
  file: TAKE_OVER,
  property: "`takeOver` accepts only entries that fit its log, and only from this term's leader",
  chapter: 'data-store/06-replication.md#catching-up',
  records: STORE_RECORDS,
  testCases: fc
    .tuple(fc.constantFrom(1, 3, 3, 3), diskWrite, logs)
    .map(([count, write, { own, currentTerm, part }]) => copying(own, currentTerm, part, write, count)),
  largest: copying(
    [],
    1,
    {
      term: 1,
      prevIndex: 0,
      prevTerm: 0,
      entries: Array.from({ length: MANY }, (_, at) => {
        return data(ENTRY, { index: at + 1, term: 1, key: 'x', value: at, deleted: false });
      }),
    },
    { after: DISK_MS },
  ),
  rules,
  untold: ['append'],
  facts: (testCase) => ({ log: ownLogOf(testCase) }),
  hintFor: (seen, expected, testCase, [where]) => {
    const [, currentTerm, part] = testCase.calls[0]!.args as Args;
    if (part.term < currentTerm)
      return { key: '#old-leader', values: { sender: part.term, receiver: currentTerm } };
    const values = { index: part.prevIndex, term: part.prevTerm };
    if (!fits(testCase)) return { key: '#does-not-fit', values };
    if (where === 'calls') return seen.calls[0]!.returned === false ? { key: '#fits', values } : undefined;
    const [yours, ours] = [seen, expected].map(({ calls }) => calls.at(-1)!.returned);
    const isUnchanged = isDeepStrictEqual(ours, plain(ownLogOf(testCase)));
    return isUnchanged && yours.length < ours.length ? '#late-part' : undefined;
  },
  // If the disk is slow or full, it can also give up.
  view: (outcome, testCase) => {
    const { after, throws } = diskWriteOf(testCase);
    if (throws || after !== DISK_MS) return {};
    return { calls: resultsOf(outcome).slice(0, -1), 'the log': outcome.calls.at(-1)!.returned };
  },
};
