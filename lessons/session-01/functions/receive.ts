import * as fc from 'fast-check';
import type { Message } from '../../../solutions/messaging/messages.ts';
import { firstViolationAmong, type Hint, type Rules } from '../../../src/verify/authoring.ts';
import {
  type Answer,
  type CallOf,
  type CaseResults,
  create,
  type Ended,
  type FakeCall,
  type FunctionDescription,
  fake,
  resultOf,
  type TestCase,
} from '../../shared/functions.ts';
import { ids, int, LONGEST_WAIT_MS, MONTH_MS, orRarely } from '../../shared/inputs.ts';
import { withRoundNumbers } from '../../shared/simplest-of.ts';
import { GRAIN_MS, message, refusal, reply, unknownType } from './messages.ts';

/** Almost as long as a message can be, in characters. */
const LONG = 'word '.repeat(200_000);

/** A node remembers this many ids, and their replies. */
const REMEMBERED = 10_000;

interface Arrival extends CallOf<'inbox', 'receive'> {
  id: string;
  at: number;
  /** Set if the contract doesn't say what it returns. */
  isOpen?: true;
}

interface Arrivals extends TestCase {
  calls: Arrival[];
  /** How `handle` responds. */
  answers: Answer<'handle'>[];
}

function arrival(arriving: Message, at: number): Arrival {
  return { of: 'inbox', name: 'receive', args: [arriving], at, id: arriving.id };
}

function arrivals(answers: Answer<'handle'>[], calls: Arrival[]): Arrivals {
  return { given: { inbox: create('messaging/inbox#Inbox', fake('handle', ...answers)) }, calls, answers };
}

/** A few messages whose copies come late, and many others in between. */
const manyMessages = (() => {
  const refused = 'refused-once';
  const long = 'long-reply';
  const early = 'the-first';
  const receive = (id: string, at: number, type?: string) => arrival(message(id, type), at);
  const answers: Answer<'handle'>[] = [
    { when: [{ id: refused }], until: 2, throws: unknownType, after: 1 },
    { when: [{ id: long }], returns: LONG, after: 1 },
    { when: [{ type: 'slow' }], returns: 'done', after: 1_000 },
    { when: [{ id: early }], until: 200, returns: 'first', after: 1 },
    { when: [{ id: early }], returns: 'again', after: 1 },
    { when: [{ id: 'quick' }], until: 900, returns: 'in time', after: 1 },
    { when: [{ id: 'quick' }], returns: 'too late', after: 1 },
    { returns: 'ok', after: 1 },
  ];
  return arrivals(answers, [
    receive(early, 0),
    receive(refused, 0),
    // A few at a time, because code that waits for its turn would take too long with all of them.
    ...Array.from({ length: REMEMBERED - 10 }, (_, n) => receive(`m${n}`, 5 + Math.floor(n / 50))),
    // Copies don't count toward the number of messages to remember, no matter how many there are.
    ...Array.from({ length: 40 }, (_, n) => receive('m1', 250 + n)),
    receive(early, 300),
    receive(refused, 300),
    receive(long, 300),
    receive('m0', 310),
    // Now, the node can forget the oldest ids, but not the ones that it has just handled.
    ...Array.from({ length: 200 }, (_, n) => receive(`slow${n}`, 320, 'slow')),
    receive('quick', 330),
    receive(refused, 340),
    receive(long, 340),
  ]);
})();

/** A copy, and then messages that have only its id. A node can take those for copies, too, or refuse them. */
const sameId = arrivals(
  [{ returns: 'ok', after: 1 }],
  [
    arrival(message('m1'), 0),
    arrival(message('m1'), 5),
    { ...arrival({ ...message('m1'), from: 'node3' }, 10), isOpen: true },
    { ...arrival({ ...message('m1', 'add'), data: { n: 1 } }, 15), isOpen: true },
  ],
);

/** Copies wait for a message that's then refused. They may share its error or try again, but must not crash. */
const refusedMeanwhile = arrivals(
  [{ throws: unknownType, after: 10 }],
  [0, 2, 4].map((at) => arrival(message('m1'), at)),
);

/** A few messages, and copies of them. */
const withCopies = fc
  .record({
    // A failure is over before the next copy arrives, because the exercise doesn't say what a waiting
    // copy gets.
    answers: fc.array<Answer<'handle'>>(
      fc.oneof(
        { withCrossShrink: true },
        fc
          .tuple(reply, withRoundNumbers(fc.constantFrom(12, 900, LONGEST_WAIT_MS)))
          .map(([returns, after]): Answer<'handle'> => ({ returns, after })),
        refusal,
      ),
      { minLength: 1, maxLength: 5 },
    ),
    ids,
    // How long a node remembers a message depends on the number of later messages, not on time.
    copies: fc.array(fc.tuple(int(0, 2), fc.constantFrom(5, 10, 15, 20, MONTH_MS)), {
      minLength: 1,
      maxLength: 8,
    }),
  })
  .map(({ answers, ids, copies }) => {
    let at = 0;
    const calls = copies.map(([id, gap]) => {
      at += gap;
      return arrival(message(ids[id]!), at);
    });
    return arrivals(answers, calls);
  });

/** What became of the messages with one id. */
interface Copies {
  /** How a sentence refers to them. */
  subject: string;
  /** The indexes of their calls, and when each began, ms. */
  copies: { index: number; at: number }[];
  /** How `receive` ended for the last one. */
  last: Ended;
  /** The calls of `handle`. */
  handled: { call: FakeCall; answer: Answer<'handle'> }[];
  testCase: Arrivals;
}

function copiesOf(yours: CaseResults, testCase: Arrivals): Copies[] {
  const { calls, answers } = testCase;
  const handledById = Map.groupBy(yours.callsOf('handle'), ({ args: [message] }) => message.id);
  return [...Map.groupBy(calls, ({ id }) => id)].map(([id, copies]) => ({
    subject: `the message with the id ${JSON.stringify(id)}`,
    copies: copies.map((copy) => ({ index: yours.of(copy).index, at: copy.at })),
    last: yours.of(copies.at(-1)!),
    handled: (handledById.get(id) ?? []).map((call) => ({ call, answer: answers[call.answer!]! })),
    testCase,
  }));
}

const FOR_EACH_ID: Rules<[Copies]> = {
  'is never handled again after a success': ({ subject, handled, copies, testCase }) => {
    const success = handled.findIndex(({ answer }) => !answer.throws);
    const [first, again] = success < 0 ? [] : handled.slice(success);
    if (!first || !again) return undefined;
    const { returns, after } = first.answer;
    const arrivedBy = ({ at }: FakeCall) => copies.findLast((copy) => copy.at < at + 0.5)!;
    const one = arrivedBy(first.call);
    const other = arrivedBy(again.call);
    const allIds = testCase.calls.map(({ id }) => id);
    const before = new Set(allIds.slice(0, one.index + 1));
    const between = allIds.slice(one.index + 1, other.index);
    const newIds = new Set(between.filter((id) => !before.has(id))).size;
    let hint: Hint = returns ? '#late-copy' : '#empty-reply';
    if (again.call.at < first.call.at + Number(after) - 0.1)
      hint = again.call.at > other.at + GRAIN_MS ? '#impatient-copy' : '#copy-meanwhile';
    if (testCase === manyMessages) hint = success > 0 ? '#failed-before' : '#forgotten-early';
    if (returns === LONG) hint = '#long-reply';
    const since = `${newIds} new ids, and ${between.length - newIds} copies (${Math.max(0, copies.indexOf(other) - copies.indexOf(one) - 1)} of this one)`;
    return {
      expected: `${subject} should be handled only once${success > 0 ? ' more after it failed' : ''}`,
      seen: 'also handles a later copy',
      about: other.index,
      facts: testCase === manyMessages ? { 'in between': since } : {},
      hint,
    };
  },
  "doesn't wait for other messages": ({ subject, handled: [first], copies, last, testCase }) => {
    const hasWaited = first ? first.call.at > copies[0]!.at + GRAIN_MS : last.at === undefined;
    if (!hasWaited || testCase === manyMessages) return undefined;
    return {
      expected: `${subject} should be handled as soon as it arrives`,
      seen: 'lets it wait',
      about: copies[0]!.index,
      hint: '#waits-its-turn',
    };
  },
  'is handled until that succeeds': ({ subject, handled, copies }) => {
    if (handled.length >= copies.length || handled.some(({ answer }) => !answer.throws)) return undefined;
    const isNew = handled.length === 0;
    return {
      expected: `${subject} should be handled${isNew ? '' : ' again, because handling it had failed'}`,
      seen: isNew ? 'never handles it' : "doesn't",
      about: copies[handled.length]!.index,
      hint: isNew ? '#false-copy' : '#remembered-failure',
    };
  },
};

export const receive: FunctionDescription<Arrivals> = {
  id: 'receive',
  exercise: 'receive',
  file: 'messaging/inbox',
  property: '`receive` handles each message once, and gives every copy the same reply',
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  testCases: orRarely([sameId, refusedMeanwhile], withCopies),
  largest: manyMessages,
  hasOpenResultType: true,
  rules: {
    'looks only at the id': ({ fakes: [_first, again] }, testCase) =>
      testCase === sameId &&
      again &&
      again.begun > 2 && {
        expected: 'only the first message with the id "m1" should be handled',
        seen: 'also handles one that has this id, but another sender or content',
        about: again,
        hint: '#more-than-the-id',
      },
    'handles each message once': (yours, testCase) =>
      testCase !== refusedMeanwhile && firstViolationAmong(FOR_EACH_ID, copiesOf(yours, testCase)),
  },
  hintFor: (_yours, _ours, _testCase, { call }) => call && '#wrong-reply',
  view: (results, testCase) => ({
    calls: testCase.calls.filter(({ isOpen }) => !isOpen).map((call) => resultOf(results.of(call))),
    'the number of messages that it handled': testCase !== refusedMeanwhile && results.fakes.length,
  }),
};
