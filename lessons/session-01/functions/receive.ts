import * as fc from 'fast-check';
import {
  type FunctionDescription,
  firstViolationAmong,
  type Rules,
} from '../../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  type Ended,
  fake,
  resultsOf,
  type Scenario,
} from '../../../src/verify/functions/scenario.ts';
import { ids, int, json, LONGEST_WAIT_MS, MONTH_MS, mostly, orRarely } from '../../shared/inputs.ts';
import { GRAIN_MS, message, refusal, unknownType } from './messages.ts';

/** Almost as long as a message can be, in characters. */
const LONG = 'word '.repeat(200_000);

/** A node remembers this many ids, and their replies. */
const REMEMBERED = 10_000;

/** A few messages whose copies come late, and many others in between. */
const manyMessages: Scenario = (() => {
  const [refused, long, early] = ['refused-once', 'long-reply', 'after-the-slow-ones'];
  const receive = (id: string, at: number, type?: string): Call => {
    return { of: 'inbox', name: 'receive', args: [message(id, type)], at };
  };
  const handle = fake(
    'handle',
    { when: [{ id: refused }], until: 2, throws: unknownType, after: 1 },
    { when: [{ id: long }], returns: LONG, after: 1 },
    { when: [{ type: 'slow' }], until: 300, returns: 'done', after: 200 },
    { when: [{ type: 'slow' }], returns: 'done', after: 1_000 },
    { when: [{ id: early }], until: 200, returns: 'first', after: 1 },
    { when: [{ id: early }], returns: 'again', after: 1 },
    { when: [{ id: 'quick' }], until: 900, returns: 'in time', after: 1 },
    { when: [{ id: 'quick' }], returns: 'too late', after: 1 },
    { returns: 'ok', after: 1 },
  );
  return {
    given: { inbox: create('messaging/inbox#Inbox', handle) },
    calls: [
      // Their replies come after those of most later messages. What counts is when a message arrived.
      ...Array.from({ length: 30 }, (_, n) => receive(`early${n}`, 0, 'slow')),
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
    ],
  };
})();

/** Messages that have only their id in common. A node can take the later ones for copies, or refuse them. */
const sameId: Scenario = {
  given: { inbox: create('messaging/inbox#Inbox', fake('handle', { returns: 'ok', after: 1 })) },
  calls: [
    message('m1'),
    { ...message('m1'), from: 'node3' },
    { ...message('m1', 'add'), data: { n: 1 } },
  ].map((each, n) => {
    return { of: 'inbox', name: 'receive', args: [each], at: 5 * n };
  }),
};

/** Copies wait for a message that's then refused. They may share its error or try again, but must not crash. */
const refusedMeanwhile: Scenario = {
  given: {
    inbox: create('messaging/inbox#Inbox', fake('handle', { throws: unknownType, after: 10 })),
  },
  calls: [0, 2, 4].map((at) => ({ of: 'inbox', name: 'receive', args: [message('m1')], at })),
};

/** A few messages, and copies of them. */
const withCopies = fc
  .record({
    // A failure is over before the next copy arrives, because the exercise doesn't say what a waiting
    // copy gets.
    answers: fc.array(
      fc.oneof(
        refusal,
        fc
          .tuple(mostly(json, fc.boolean()), fc.constantFrom(12, 900, LONGEST_WAIT_MS))
          .map(([returns, after]): Answer => ({ returns, after })),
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
    return {
      given: { inbox: create('messaging/inbox#Inbox', fake('handle', ...answers)) },
      calls: copies.map(([id, gap]) => {
        at += gap;
        return { of: 'inbox', name: 'receive', args: [message(ids[id]!)], at };
      }),
    };
  });

/** What became of the messages with one id. */
interface Copies {
  /** How a sentence refers to them. */
  subject: string;
  count: number;
  /** When the first one arrived, ms. */
  arrivedAt: number;
  /** How `receive` ended for the last one. */
  last: Ended;
  /** The calls of `handle`. */
  handled: { at: number; answer: Answer }[];
}

function copiesOf({ calls, fakes }: CallResults, scenario: Scenario): Copies[] {
  const { answers } = (scenario.given!.inbox as any).args[0] as { answers: Answer[] };
  const handledById = Map.groupBy(fakes, ({ args }) => args[0].id);
  const copiesById = Map.groupBy(calls.keys(), (index) => (scenario.calls[index]!.args[0] as any).id);
  return [...copiesById].map(([id, copies]) => ({
    subject: `the message with the id ${JSON.stringify(id)}`,
    count: copies.length,
    arrivedAt: scenario.calls[copies[0]!]!.at!,
    last: calls[copies.at(-1)!]!,
    handled: (handledById.get(id) ?? []).map(({ at, answer }) => ({ at, answer: answers[answer!]! })),
  }));
}

/** Whether a copy wasn't handled, even though no other one had succeeded. */
const isSkipped = ({ handled, count }: Copies) =>
  handled.length < count && handled.every(({ answer }) => answer.throws);

const FOR_EACH_ID: Rules<[Copies]> = {
  'is never handled again after a success': ({ subject, handled }) => {
    const success = handled.findIndex(({ answer }) => !answer.throws);
    const [first, again] = success < 0 ? [] : handled.slice(success);
    if (!first || !again) return undefined;
    return {
      expected: `${subject} should be handled only once`,
      seen: 'yours handles a copy of it, too',
      hint: again.at < first.at + Number(first.answer.after) ? '#copy-meanwhile' : '#late-copy',
    };
  },
  "doesn't wait for other messages": (copies) => {
    const { subject, handled, arrivedAt, last } = copies;
    const hasWaited = last.at === undefined || (handled[0]?.at ?? 0) > arrivedAt + GRAIN_MS;
    if (!isSkipped(copies) || !hasWaited) return undefined;
    return {
      expected: `${subject} should be handled as soon as it arrives`,
      seen: 'yours lets it wait',
      hint: '#waits-its-turn',
    };
  },
  'is handled until that succeeds': (copies) => {
    if (!isSkipped(copies)) return undefined;
    const { subject, handled, last } = copies;
    const hint = last.threw ? '#remembered-failure' : '#false-copy';
    if (handled.length === 0)
      return { expected: `${subject} should be handled`, seen: 'yours never handles it', hint };
    return {
      expected: `${subject} should be handled again, because handling it had failed`,
      seen: "yours doesn't handle it again",
      hint,
    };
  },
};

function count(ids: string[]): Record<string, number> {
  const copies = Map.groupBy(ids, (id) => id);
  return Object.fromEntries([...copies].map(([id, all]) => [id, all.length]));
}

export const receive: FunctionDescription = {
  id: 'receive',
  exercise: 'receive',
  file: 'messaging/inbox',
  promise: '`receive` handles each message once, and gives every copy the same reply',
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  scenarios: orRarely<Scenario>([sameId, refusedMeanwhile], withCopies),
  largest: manyMessages,
  rules: {
    'looks only at the id': ({ fakes }, scenario) =>
      scenario === sameId &&
      fakes.length > 1 && {
        expected: 'only the first message with the id "m1" should be handled',
        seen: 'yours also handles one that has this id, but another sender or content',
        hint: '#more-than-the-id',
      },
    'handles each message once': (outcome, scenario) =>
      scenario !== sameId &&
      scenario !== refusedMeanwhile &&
      firstViolationAmong(FOR_EACH_ID, copiesOf(outcome, scenario)),
  },
  view: (outcome, scenario) => ({
    timesHandled: scenario !== refusedMeanwhile && count(outcome.fakes.map(({ args }) => args[0].id)),
    calls: resultsOf(outcome).slice(0, scenario === sameId ? 1 : undefined),
  }),
};
