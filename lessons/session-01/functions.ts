import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  fake,
  resultsOf,
  type Scenario,
  type Special,
} from '../../src/verify/functions/scenario.ts';
import {
  ids,
  int,
  json,
  LONGEST_WAIT_MS,
  MONTH_MS,
  mostly,
  named,
  orRarely,
  refusalStatus,
} from '../shared/inputs.ts';

const RETRY = 'messaging/retry';

interface Timing {
  attemptTimeoutMs: number;
  backoffBaseMs: number;
  backoffMaxMs: number;
}

const timing: fc.Arbitrary<Timing> = fc.record({
  attemptTimeoutMs: mostly(int(50, 300), int(5_000, 20_000)),
  backoffBaseMs: mostly(int(10, 100), int(1, 3)),
  backoffMaxMs: mostly(int(100, 2_000), int(20_000, 600_000)),
});

const message = (id: string, type = 'echo') => ({ id, type, from: 'node1', to: 'node2', data: id });

const silence = (after: NonNullable<Answer['after']>, why: string): Answer => ({
  throws: create('shared/rpc-client#NoAnswer', why),
  after,
});

/** An attempt can fail for any of these reasons, and they all count the same. */
const silences = [
  silence('timeout', 'no response'),
  silence(3, 'connect ECONNREFUSED'),
  silence(3, 'node2 responded with 500'),
  silence(3, 'node2 responded with 503'),
  silence(3, "the response was cut off or isn't JSON: aborted"),
];

const refusal = refusalStatus.map(
  (status): Answer => ({ throws: create('shared/http-error#HttpError', status, 'refused', 'no'), after: 1 }),
);

/** @returns the status with which the peer refuses the message, or undefined if it doesn't */
function refusedWith({ throws }: Answer): number | undefined {
  return throws?.$ === 'new' && throws.class.endsWith('#HttpError') ? (throws.args[0] as number) : undefined;
}

/** Enough calls to see whether the pauses are spread out. */
const PAUSES = 16;

/** If there are at least this many possible pauses, ms, more than a few equal ones are hardly an accident. */
const MANY_PAUSES = 100;
const MAX_ALIKE = 6;

/** Pauses can be rounded to whole milliseconds. */
const ROUNDING_MS = 1;

function ceilingOf(failures: number, { backoffBaseMs, backoffMaxMs }: Timing): number {
  return Math.min(backoffBaseMs * 2 ** failures, backoffMaxMs);
}

/** Some solutions overflow 32 bits, and some can't go past 2 ** 1023. */
const failures = fc.oneof({ withCrossShrink: true }, int(0, 12), fc.constantFrom(30, 1_100));

const inStep: Hints = [
  'What would a hundred senders do if they all waited for exactly the same time?',
  'Every pause from half of the ceiling to all of it should be equally likely. Draw a new random number for each one.',
];

function judgePauses({ calls }: CallResults, scenario: Scenario): Violation | undefined {
  const [failures, timing] = scenario.calls[0]!.args as [number, Timing];
  const ceiling = ceilingOf(failures, timing);
  const pauses = calls.map(({ returned }) => returned as number);
  const { backoffBaseMs, backoffMaxMs } = timing;
  const expected = `backoffMs(${failures}) should return a random value from ${ceiling / 2} to ${ceiling} if backoffBaseMs is ${backoffBaseMs} and backoffMaxMs is ${backoffMaxMs}`;
  const wrong = pauses.find(
    (pause) => !(pause >= ceiling / 2 - ROUNDING_MS && pause <= ceiling + ROUNDING_MS),
  );
  if (wrong !== undefined || pauses.includes(undefined!)) return { expected, seen: `yours returns ${wrong}` };
  const [least, most] = [Math.min(...pauses), Math.max(...pauses)].map(Math.round) as [number, number];
  const often = pauses
    .map(Math.round)
    .find((pause, _, all) => all.filter((each) => each === pause).length > MAX_ALIKE);
  if (often !== undefined && ceiling >= 2 * MANY_PAUSES)
    return { expected, seen: `yours often returns exactly ${often}`, hints: inStep };
  if (most - least >= ceiling / 10 - ROUNDING_MS) return undefined;
  return {
    expected,
    seen: most > least ? `yours always returns ${least} to ${most}` : `yours always returns ${most}`,
    hints: inStep,
  };
}

/** Clocks and timers count in whole ms. */
const GRAIN_MS = 2;

const replied: Hints = [
  'The reply has arrived. What is left to do?',
  'Return as soon as attempt returns, with its reply and the number of attempts. Even 0, false, and null are replies.',
];

const outOfTime: Hints = [
  'The next pause would end after the deadline. What is the client still waiting for?',
  'Before each pause, compare it with the time that is left. If it is too long, throw DeadlinePassed at once.',
];

const wrongClock: Hints = [
  'Somebody set the clock of this machine back while your code was waiting. How does it know how much time is left?',
  'Measure time with {performance.now()|time.monotonic()}, which only moves forward, and not with the clock that shows the time of day.',
];

/** Checks the attempts in order, and returns the first violation of the exercise's rules. */
function judgeAttempts({ calls, fakes }: CallResults, scenario: Scenario): Violation | undefined {
  const [ended, meanwhile] = calls.slice(-2);
  const [send, work] = scenario.calls.slice(-2);
  const [sent, attempt, timing, deadlineMs] = send!.args as [unknown, any, Timing, number];
  const { returned, threw } = ended!;
  const thrown = threw && `yours throws ${threw.error}: ${threw.message}`;
  const sentAt = send!.at!;
  const at = ended!.at && ended!.at - sentAt;
  const attempts = fakes
    .filter(({ name }) => name === 'attempt')
    .map((attempt) => ({ ...attempt, at: attempt.at - sentAt }));
  if (attempts.length === 0)
    return {
      expected: 'sendWithRetry should call attempt',
      seen: thrown ?? 'yours never does',
      hints: [
        'What can your code know about the response before it has asked the peer?',
        'Call attempt at least once for every message, whatever happened to the messages before it.',
      ],
    };
  const lateMs = meanwhile!.at! - work!.at!;
  if (lateMs > GRAIN_MS)
    return {
      expected: 'while sendWithRetry waits, the node should be able to do other things',
      seen: `yours blocks it for ${Math.round(lateMs)} ms`,
      hints: [
        'What happens to all the other messages while your code waits?',
        'A loop that watches the clock stops the whole node. Await a sleep instead.',
      ],
    };
  let freeAt = 0;
  for (const [index, { at: began, args }] of attempts.entries()) {
    const which = `attempt ${index + 1}`;
    const answer: Answer = attempt.answers[Math.min(index, attempt.answers.length - 1)];
    const timeoutMs = Math.min(timing.attemptTimeoutMs, deadlineMs - began);
    const pauseMs = began - freeAt;
    if (began > at!)
      return {
        expected: 'once sendWithRetry has ended, it should not call attempt again',
        seen: `yours does, ${Math.round(began - at!)} ms later`,
        hints: [
          'The client has already heard how it ended. What is still running?',
          'Await every attempt and every pause, so that nothing goes on after you return or throw.',
        ],
      };
    if (began > deadlineMs + GRAIN_MS)
      return {
        expected: `no attempt should begin after the deadline, which is ${deadlineMs} ms`,
        seen: `yours begins one after ${Math.round(began)} ms`,
        hints: scenario.setBackMs ? wrongClock : outOfTime,
      };
    const ceiling = index === 0 ? 0 : ceilingOf(index - 1, timing);
    if (JSON.stringify(args[0]) !== JSON.stringify(sent))
      return {
        expected: `${which} should send the same message, with the same id`,
        seen: "yours doesn't",
        hints: [
          'How does the peer recognize a copy of a message that it has already handled?',
          'The message has its id before sendWithRetry is called. Pass it to attempt unchanged, every time.',
        ],
      };
    if (pauseMs < ceiling / 2 - GRAIN_MS || pauseMs > ceiling + GRAIN_MS) {
      const wait =
        ceiling === 0 ? 'at once' : `${ceiling / 2} to ${ceiling} ms after the previous one failed`;
      return {
        expected: `${which} should begin ${wait}`,
        seen: `yours begins after ${Math.round(pauseMs)} ms`,
        hints:
          index === 0
            ? [
                'What does this message have to wait for?',
                "Messages don't wait for each other. Call attempt first, and pause only after a NoAnswer.",
              ]
            : [
                'How long did your code wait between these two attempts, and who chose that time?',
                'Await a pause of backoffMs after every NoAnswer. Its first argument is 0 after the first attempt, and then grows by 1.',
              ],
      };
    }
    if (Math.abs(args[1] - timeoutMs) > GRAIN_MS) {
      const why = `the deadline is ${deadlineMs} ms, and ${Math.round(began)} ms have passed`;
      return {
        expected: `${which} should wait up to ${Math.round(timeoutMs)} ms for a response (${why})`,
        seen: `yours waits ${Math.round(args[1])} ms`,
        hints: [
          'How much time is left when this attempt begins?',
          'The second argument of attempt is attemptTimeoutMs or the time until the deadline, whichever is shorter.',
        ],
      };
    }
    // The real attempt doesn't wait past its timeout, so it wouldn't have gotten this answer.
    if (answer.after !== 'timeout' && args[1] < Number(answer.after) + GRAIN_MS) return undefined;
    freeAt = began + (answer.after === 'timeout' ? args[1] : answer.after);
    const isLast = index === attempts.length - 1;
    const status = refusedWith(answer);
    if (status !== undefined && !(isLast && threw?.error === 'HttpError' && threw.status === status))
      return {
        expected: `${which} was refused with a ${status}, so sendWithRetry should throw that error`,
        seen: isLast ? (thrown ?? `yours returns ${JSON.stringify(returned)}`) : 'yours tries again',
        hints: [
          'The peer did respond: it refused the message. Would it accept the same message later?',
          'Only a NoAnswer leads to another attempt. Pass on every other error.',
        ],
      };
    if (answer.throws) continue;
    if (!isLast)
      return {
        expected: `${which} got a reply, so it should be the last`,
        seen: 'yours tries again',
        hints: replied,
      };
    const result = named(returned, 'reply', 'attempts');
    const right = { reply: answer.returns, attempts: attempts.length };
    if (JSON.stringify([result?.reply ?? null, result?.attempts]) !== JSON.stringify(Object.values(right)))
      return {
        expected: `sendWithRetry should return ${JSON.stringify(right)}`,
        seen: thrown ?? `yours returns ${JSON.stringify(result)}`,
        hints: replied,
      };
  }
  const count = attempts.length;
  const last: Answer = attempt.answers[Math.min(count, attempt.answers.length) - 1];
  if (!last.throws || threw?.error === 'HttpError') return undefined;
  if (threw?.error !== 'DeadlinePassed' || threw.attempts !== count)
    return {
      expected: `without a reply, sendWithRetry should throw DeadlinePassed(${count})`,
      seen: threw
        ? `yours throws ${threw.error}(${threw.attempts ?? threw.message})`
        : at === undefined
          ? 'yours waits forever'
          : 'yours returns',
      hints:
        threw || at === undefined
          ? [
              'What does the client need to know if there was no reply?',
              'After a NoAnswer, try again while there is time. Then throw DeadlinePassed with the number of attempts, including the first.',
            ]
          : [
              'The peer never replied to this message. So what does your code return?',
              'Await each attempt, and return only what it returns for this message.',
            ],
    };
  if (at! > deadlineMs + 2 * GRAIN_MS)
    return {
      expected: `it should end within ${deadlineMs} ms`,
      seen: `yours ends after ${Math.round(at!)} ms`,
      hints: outOfTime,
    };
  const ceiling = ceilingOf(count - 1, timing);
  if (freeAt + ceiling / 2 > deadlineMs && at! > freeAt + 2 * GRAIN_MS)
    return {
      expected: `after attempt ${count}, any pause would end past the deadline, so it should give up at once`,
      seen: `yours waits for another ${Math.round(at! - freeAt)} ms`,
      hints: outOfTime,
    };
  if (freeAt + ceiling < deadlineMs - GRAIN_MS)
    return {
      expected: `there should be time for attempt ${count + 1}`,
      seen: 'yours gives up before the deadline',
      hints: [
        'How much time was left when your code gave up?',
        'Every NoAnswer leads to another attempt, whatever the reason for it, unless the pause would end after the deadline.',
      ],
    };
  return undefined;
}

/** All messages of a node share its timing. */
function judgeArguments({ calls }: CallResults, scenario: Scenario): Violation | undefined {
  const index = scenario.calls.findLastIndex(({ of }) => of === RETRY);
  const given = scenario.calls[index]!.args.find((arg: any) => arg?.backoffBaseMs) as Timing;
  const now: Timing | undefined = calls[index]!.args.find((arg) => arg?.backoffBaseMs !== undefined);
  const changed = now && (Object.keys(given) as (keyof Timing)[]).find((name) => now[name] !== given[name]);
  return (
    changed && {
      expected: `timing.${changed} should still be ${given[changed]} afterward`,
      seen: `yours changes it to ${Math.round(now[changed])}`,
      hints: [
        'The node has only one timing. What does its next message find there?',
        'Leave timing as it is, and keep what you calculate in a variable of your own.',
      ],
    }
  );
}

/** The pauses are random, so some of these messages have time for another attempt. */
function judgeHurry({ fakes }: CallResults, scenario: Scenario): Violation | undefined {
  if (scenario !== amongMany || fakes.filter(({ name }) => name === HURRIED).length !== IN_A_HURRY)
    return undefined;
  return {
    expected: 'if the pause ends before the deadline, sendWithRetry should try again',
    seen: "yours gives up if there's no time for the longest possible pause",
    hints: [
      'The pause is random. When do you know whether it ends before the deadline?',
      'Call backoffMs first. Then compare the pause that it returned with the time that is left.',
    ],
  };
}

function sending(message: unknown, attempt: Special, timing: Timing, deadlineMs: number, at = 0): Call {
  return { of: RETRY, name: 'sendWithRetry', args: [message, attempt, timing, deadlineMs], at };
}

/** What the node can do in the meantime, and when. */
const others = { work: fake('work') };
const working = (at: number): Call => ({ of: 'others', name: 'work', args: [], at });

const USUAL: Timing = { attemptTimeoutMs: 200, backoffBaseMs: 50, backoffMaxMs: 1_000 };

/** This many messages to a silent peer are on their way, and none of them can hold up a message to another peer. */
const IN_VAIN = 300;

/**
 * After the first failure, these messages have 900 ms left, and the pause is between 500 and 1,000 ms. So most of them
 * get a second attempt.
 */
const IN_A_HURRY = 50;
const HURRIED = 'in a hurry';

const amongMany: Scenario = {
  given: { others },
  calls: [
    ...Array.from({ length: IN_VAIN }, (_, n) => {
      const timing = { attemptTimeoutMs: 5_000, backoffBaseMs: 50, backoffMaxMs: 1_000 };
      return sending({ ...message(`v${n}`), to: 'node3' }, fake('silent', silences[0]!), timing, 10_000);
    }),
    ...Array.from({ length: IN_A_HURRY }, (_, n) => {
      const timing = { attemptTimeoutMs: 500, backoffBaseMs: 1_000, backoffMaxMs: 1_000 };
      return sending({ ...message(`h${n}`), to: 'node4' }, fake(HURRIED, silences[1]!), timing, 900);
    }),
    sending(message('m1'), fake('attempt', { returns: 'm1', after: 2 }), USUAL, 1_000),
    working(100),
  ],
};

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
  const refusal = create('shared/http-error#HttpError', 400, 'unknown_type', 'no');
  const handle = fake(
    'handle',
    { when: [{ id: refused }], until: 2, throws: refusal, after: 1 },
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

function judgeSameId(fakes: CallResults['fakes']): Violation | undefined {
  if (fakes.length <= 1) return undefined;
  return {
    expected: 'only the first message with the id "m1" should be handled',
    seen: 'yours also handles one that has this id, but another sender or content',
    hints: [
      'What makes a message a copy of an earlier one?',
      'Only the id counts. Use it as the key of #replies, and add nothing to it.',
    ],
  };
}

/** Copies wait for a message that's then refused. They may share its error or try again, but must not crash. */
const refusedMeanwhile: Scenario = {
  given: {
    inbox: create(
      'messaging/inbox#Inbox',
      fake('handle', { throws: create('shared/http-error#HttpError', 400, 'unknown_type', 'no'), after: 10 }),
    ),
  },
  calls: [0, 2, 4].map((at) => ({ of: 'inbox', name: 'receive', args: [message('m1')], at })),
};

/** A message is handled until that succeeds, and then never again. */
function judgeHandling({ calls, fakes }: CallResults, scenario: Scenario): Violation | undefined {
  if (scenario === sameId) return judgeSameId(fakes);
  if (scenario === refusedMeanwhile) return undefined;
  const { answers } = (scenario.given!.inbox as any).args[0] as { answers: Answer[] };
  const handledById = Map.groupBy(fakes, ({ args }) => args[0].id);
  const copiesById = Map.groupBy(calls.keys(), (index) => (scenario.calls[index]!.args[0] as any).id);
  for (const [id, copies] of copiesById) {
    const handled = handledById.get(id) ?? [];
    const which = `the message with the id ${JSON.stringify(id)}`;
    const success = handled.findIndex(({ answer }) => !answers[answer!]!.throws);
    const [first, again] = success < 0 ? [] : handled.slice(success);
    if (first && again)
      return {
        expected: `${which} should be handled only once`,
        seen: 'yours handles a copy of it, too',
        hints:
          again.at < first.at + (answers[first.answer!]!.after as number)
            ? [
                'A copy arrives while the first one is still being handled. What does it find?',
                'Put the promise of the reply into #replies before you await anything. Copies wait for it, however long that takes.',
              ]
            : [
                'The first copy was handled some time ago. What does the next one find?',
                'Keep every reply in #replies under its id, even if it is 0 or null. Only #forgetOldest can remove it.',
              ],
      };
    if (first || handled.length >= copies.length) continue;
    const { threw, at } = calls[copies.at(-1)!]!;
    const arrivedAt = scenario.calls[copies[0]!]!.at!;
    if (at === undefined || (handled[0]?.at ?? 0) > arrivedAt + GRAIN_MS)
      return {
        expected: `${which} should be handled as soon as it arrives`,
        seen: 'yours lets it wait',
        hints: [
          'What is this message waiting for?',
          "Messages with different ids don't wait for each other. If the id is new, call #handle at once.",
        ],
      };
    const fault =
      handled.length > 0
        ? {
            expected: `${which} should be handled again, because handling it had failed`,
            seen: "yours doesn't handle it again",
          }
        : { expected: `${which} should be handled`, seen: 'yours never handles it' };
    if (threw)
      return {
        ...fault,
        hints: [
          'Handling the message failed, so nothing has happened yet. What should the next copy find?',
          'If #handle throws, remove the id from #replies before you pass the error on.',
        ],
      };
    return {
      ...fault,
      hints: [
        'No message with this id has been handled yet. What makes your code think that this is a copy?',
        'Only the id says whether a message is a copy. Look for the whole id in #replies, exactly as it came.',
      ],
    };
  }
  return undefined;
}

export const functions: FunctionCheck[] = [
  {
    id: 'backoffMs',
    exercise: 'backoff',
    file: RETRY,
    promise: '`backoffMs` doubles the pause with each failure, up to a limit, and makes it random',
    hints: [
      'After this many failures, how long can the pause be, and how short?',
      'The ceiling starts at backoffBaseMs and doubles with each failure, up to backoffMaxMs. The pause is a random value between half of the ceiling and all of it.',
    ],
    chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
    scenarios: fc.tuple(failures, timing).map((args) => ({
      calls: Array.from({ length: PAUSES }, () => ({ of: RETRY, name: 'backoffMs', args })),
    })),
    violation: (outcome, scenario) => judgePauses(outcome, scenario) ?? judgeArguments(outcome, scenario),
  },
  {
    id: 'sendWithRetry',
    exercise: 'send',
    file: RETRY,
    promise: '`sendWithRetry` tries again after silence, and never past the deadline',
    hints: [
      'An attempt ends with a reply, a refusal, or no answer at all. What should happen after each?',
      'Only a NoAnswer leads to another attempt. An attempt waits for attemptTimeoutMs or until the deadline, whichever comes first.',
    ],
    chapter: 'fundamentals/02-message-passing.md#deadlines',
    scenarios: fc
      .record({
        timing,
        deadlineMs: mostly(int(20, 1_500), int(5_000, 25_000)),
        /** Some clients wait for hours. */
        unitMs: mostly(fc.constant(1), fc.constant(1_000)),
        failures: mostly(
          fc.array(fc.constantFrom(...silences), { maxLength: 7 }),
          fc.constantFrom(...silences).map((silence): Answer[] => Array(10).fill(silence)),
        ),
        last: fc.oneof(
          json.map((returns): Answer => ({ returns, after: 2 })),
          refusal,
          fc.constant(silences[0]!),
        ),
        meanwhile: int(1, 500),
        /** When another client's identical message gets its reply. At 0, it was refused before this one is sent. */
        twinMs: fc.option(fc.oneof(int(2, 500), fc.constant(0)), { freq: 2 }),
        setBackMs: mostly(fc.constant(0), fc.constant(3_600_000)),
      })
      .map(({ timing: inUnits, deadlineMs: units, unitMs, failures, last, meanwhile, twinMs, setBackMs }) => {
        const deadlineMs = units * unitMs;
        const timing = {
          attemptTimeoutMs: inUnits.attemptTimeoutMs * unitMs,
          backoffBaseMs: inUnits.backoffBaseMs * unitMs,
          backoffMaxMs: inUnits.backoffMaxMs * unitMs,
        };
        // The first response can take almost as long as the node is willing to wait.
        const longest = Math.floor(0.9 * Math.min(timing.attemptTimeoutMs, deadlineMs));
        const isSlow = failures.length === 0 && last.after !== 'timeout';
        const end = isSlow ? { ...last, after: longest } : last;
        const twin = { ...message('m1'), id: 'm0' };
        const answered = { returns: 'for m0', after: Math.min(twinMs! * unitMs, longest) };
        const refused = create('shared/http-error#HttpError', 400, 'unknown_type', 'no');
        const ofTwin = fake('twin', twinMs === 0 ? { throws: refused, after: 1 } : answered);
        const sentAt = twinMs === 0 ? 5 : 0;
        return {
          setBackMs,
          given: { others },
          calls: [
            ...(twinMs === null ? [] : [sending(twin, ofTwin, timing, deadlineMs)]),
            sending(message('m1'), fake('attempt', ...failures, end), timing, deadlineMs, sentAt),
            // A call counts as stuck some time after the last one has begun.
            working(sentAt + (unitMs === 1 ? meanwhile : deadlineMs)),
          ],
        };
      }),
    largest: amongMany,
    violation: (outcome, scenario) =>
      judgeAttempts(outcome, scenario) ?? judgeHurry(outcome, scenario) ?? judgeArguments(outcome, scenario),
  },
  {
    id: 'receive',
    exercise: 'receive',
    file: 'messaging/inbox',
    promise: '`receive` handles each message once, and gives every copy the same reply',
    hints: [
      'A copy has the same id as an earlier message. What should its sender get, and when?',
      'Put the promise of the reply into #replies before you await anything, and return it for every copy. They all get the same reply.',
    ],
    chapter: 'fundamentals/02-message-passing.md#duplicates',
    scenarios: orRarely<Scenario>(
      [sameId, refusedMeanwhile],
      fc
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
        }),
    ),
    largest: manyMessages,
    violation: judgeHandling,
    view: (outcome, scenario) => ({
      timesHandled: scenario !== refusedMeanwhile && count(outcome.fakes.map(({ args }) => args[0].id)),
      calls: resultsOf(outcome).slice(0, scenario === sameId ? 1 : undefined),
    }),
  },
];

function count(ids: string[]): Record<string, number> {
  const copies = Map.groupBy(ids, (id) => id);
  return Object.fromEntries([...copies].map(([id, all]) => [id, all.length]));
}
