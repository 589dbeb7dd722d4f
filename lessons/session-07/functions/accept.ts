import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { type Hint, type Rule, runs } from '../../../src/verify/authoring.ts';
import type { CallsView } from '../../shared/functions.ts';
import {
  type CallOf,
  type CaseResults,
  create,
  type FunctionDescription,
  resultOf,
  type TestCase,
} from '../../shared/functions.ts';
import { int, MONTH_MS } from '../../shared/inputs.ts';
import { CHAT_RECORDS } from '../../shared/records.ts';
import { message } from './messages.ts';

/** The numbers of arriving messages, relative to the last one that was already released. */
const arrivals = fc.array(int(0, 7), { minLength: 1, maxLength: 14 });

interface Arrival extends CallOf<'buffer', 'accept'> {
  sequenceNumber: number;
}

interface Arrivals extends TestCase {
  /** The number of the last message that was released before. */
  last: number;
  arrivals: Arrival[];
}

const hasGap: CallOf<'buffer', 'hasGap'> = { of: 'buffer', name: 'hasGap', args: [], probe: true };

/** Messages arrive at a room that already has some. After a few of them, nothing happens for a while. */
function arriving(last: number, numbers: readonly number[], pauseAfter = 0, pauseMs = 0): Arrivals {
  const arrivals = numbers.map((number, index): Arrival => {
    const sequenceNumber = Math.max(1, last + number);
    return {
      of: 'buffer',
      name: 'accept',
      args: [{ ...message(sequenceNumber), content: 'hi' }],
      sequenceNumber,
      ...(index === pauseAfter && { at: pauseMs }),
    };
  });
  const buffer = create('chat/ordering-buffer#OrderingBuffer', last);
  return { given: { buffer }, calls: [...arrivals, hasGap], last, arrivals };
}

/** A long history whose first message arrives last. A function that calls itself for each message runs out of stack. */
const backwards = Array.from({ length: 1_100 }, (_, index) => 1_100 - index);

const inWords = (numbers: readonly number[]) =>
  numbers.length === 0 ? 'nothing' : `message${numbers.length === 1 ? '' : 's'} ${runs(numbers)}`;

/** @param last the number of the last message that was released before */
function hintFor(last: number, due: readonly number[], released: readonly number[]): Hint | undefined {
  if (released.some((number) => number <= last)) return '#released-again';
  if (released.some((number) => !due.includes(number))) return '#too-early';
  return released.length > 0 && released.length < due.length ? '#left-waiting' : undefined;
}

const releasesWhatIsDue: Rule<[CaseResults, Arrivals]> = (yours, testCase) => {
  let { last } = testCase;
  const arrived = new Set<number>();
  for (const arrival of testCase.arrivals) {
    const { sequenceNumber } = arrival;
    arrived.add(sequenceNumber);
    const due: number[] = [];
    while (arrived.has(last + due.length + 1)) due.push(last + due.length + 1);
    const { returned, index: about } = yours.of(arrival);
    // If it isn't a list of messages, the comparison says what it is.
    if (!Array.isArray(returned) || !returned.every((each) => each?.sequenceNumber)) return undefined;
    const released = returned.map((each) => each.sequenceNumber);
    if (!isDeepStrictEqual(released, due)) {
      return {
        expected: `when message ${sequenceNumber} arrives, accept should release ${inWords(due)}`,
        seen: `releases ${inWords(released)}`,
        hint: hintFor(last, due, released),
        about,
      };
    }
    last += due.length;
  }
  return undefined;
};

export const accept: FunctionDescription<Arrivals, CallsView & { 'buffer.hasGap': unknown }> = {
  id: 'accept',
  exercise: 'ordering-buffer',
  file: 'chat/ordering-buffer',
  property: '`accept` releases messages in order, each one once',
  chapter: 'real-time/10-chat-system.md#ordering-buffer',
  records: CHAT_RECORDS,
  testCases: fc
    .tuple(
      fc.constantFrom(0, 7, 97, 254, 2 ** 31 - 3),
      arrivals,
      int(1, 9),
      fc.constantFrom(0, 0, 7_000, MONTH_MS),
    )
    .map(([last, numbers, pauseAfter, pauseMs]) => arriving(last, numbers, pauseAfter, pauseMs)),
  largest: arriving(0, backwards),
  rules: { 'releases what is due': releasesWhatIsDue },
  view: (results, { arrivals }) => ({
    calls: arrivals.map((arrival) => resultOf(results.of(arrival))),
    'buffer.hasGap': results.of(hasGap).returned,
  }),
  hintFor: (_yours, _ours, _testCase, { call }) => (call ? undefined : '#wrong-gap'),
  facts: ({ last }) => ({ buffer: `starts with last = ${last}` }),
};
