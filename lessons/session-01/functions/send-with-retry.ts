import * as fc from 'fast-check';
import type { Message } from '../../../solutions/messaging/messages.ts';
import type { Timing } from '../../../solutions/messaging/retry.ts';
import type { Fake } from '../../shared/functions.ts';
import {
  type Answer,
  create,
  data,
  dummy,
  type FunctionDescription,
  fake,
  overlay,
} from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';
import type { Objects } from '../../shared/solution.ts';
import type { Send, SendCase } from './attempts.ts';
import { followsTheRules } from './attempts.ts';
import { message, refusal, reply, unknownType } from './messages.ts';
import { leavesTimingAlone, RETRY, timing } from './timing.ts';

const silence = (after: NonNullable<Answer<'attempt'>['after']>, why: string): Answer<'attempt'> => ({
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

function sending(
  message: Message,
  attempt: Fake<'attempt'>,
  timing: Timing,
  deadlineMs: number,
  at = 0,
): Send {
  return {
    of: RETRY,
    name: 'sendWithRetry',
    args: [message, attempt, data(`${RETRY}#Timing`, timing), deadlineMs],
    at,
    returnsTuple: true,
    message,
    attempt,
    timing,
    deadlineMs,
  };
}

/** What the node can do in the meantime, and when. */
const others = overlay(dummy<Objects['others']>('the node'), { work: fake('work') });

/** After the `earlier` calls, a message is sent, and at `workAt`, the node does something else. */
function whileWorking(earlier: Send[], last: Send, workAt: number): SendCase {
  const work: SendCase['work'] = { of: 'others', name: 'work', args: [], at: workAt, probe: true };
  return { given: { others }, calls: [...earlier, last, work], last, work };
}

const USUAL: Timing = { attemptTimeoutMs: 200, backoffBaseMs: 50, backoffMaxMs: 1_000 };

/** This many messages to a silent peer are on their way, and none of them can hold up a message to another peer. */
const IN_VAIN = 300;

/**
 * After the first failure, these messages have 900 ms left, and the pause is between 500 and 1,000 ms. So most of them
 * get a second attempt.
 */
const IN_A_HURRY = 50;

const amongMany = whileWorking(
  [
    ...Array.from({ length: IN_VAIN }, (_, n) => {
      const timing = { attemptTimeoutMs: 5_000, backoffBaseMs: 50, backoffMaxMs: 1_000 };
      return sending({ ...message(`v${n}`), to: 'node3' }, fake('attempt', silences[0]!), timing, 10_000);
    }),
    ...Array.from({ length: IN_A_HURRY }, (_, n) => {
      const timing = { attemptTimeoutMs: 500, backoffBaseMs: 1_000, backoffMaxMs: 1_000 };
      return sending({ ...message(`h${n}`), to: 'node4' }, fake('attempt', silences[1]!), timing, 900);
    }),
  ],
  sending(message('m1'), fake('attempt', { returns: 'm1', after: 2 }), USUAL, 1_000),
  100,
);

/** A message is sent while the node does other work, and perhaps while an identical one is on its way. */
const testCases = fc
  .record({
    setBackMs: mostly(fc.constant(0), fc.constant(3_600_000)),
    /** When another client's identical message gets its reply. At 0, it was refused before this one is sent. */
    twinMs: fc.option(fc.oneof(int(2, 500), fc.constant(0)), { freq: 2 }),
    /** Some clients wait for hours. */
    unitMs: mostly(fc.constant(1), fc.constant(1_000)),
    timing,
    deadlineMs: mostly(int(20, 1_500), int(5_000, 25_000)),
    failures: mostly(
      fc.array(fc.constantFrom(...silences), { maxLength: 7 }),
      fc.constantFrom(...silences).map((silence): Answer<'attempt'>[] => Array(10).fill(silence)),
    ),
    last: fc.oneof(
      { withCrossShrink: true },
      reply.map((returns): Answer<'attempt'> => ({ returns, after: 2 })),
      refusal,
      fc.constant(silences[0]!),
    ),
    meanwhile: int(1, 500),
  })
  .map(
    ({
      timing: inUnits,
      deadlineMs: units,
      unitMs,
      failures,
      last,
      meanwhile,
      twinMs,
      setBackMs,
    }): SendCase => {
      const deadlineMs = units * unitMs;
      const timing = {
        attemptTimeoutMs: inUnits.attemptTimeoutMs * unitMs,
        backoffBaseMs: inUnits.backoffBaseMs * unitMs,
        backoffMaxMs: inUnits.backoffMaxMs * unitMs,
      };
      // The first response can take almost as long as the node is willing to wait.
      const longest = Math.floor(0.9 * Math.min(timing.attemptTimeoutMs, deadlineMs));
      const isSlow = failures.length === 0 && last.after !== 'timeout';
      const end: Answer<'attempt'> = isSlow ? { ...last, after: longest } : last;
      const twin: Message = { ...message('m1'), id: 'm0' };
      const answered: Answer<'attempt'> = { returns: 'for m0', after: Math.min(twinMs! * unitMs, longest) };
      const ofTwin = fake('attempt', twinMs === 0 ? { throws: unknownType, after: 1 } : answered);
      const sentAt = twinMs === 0 ? 5 : 0;
      const earlier = twinMs === null ? [] : [sending(twin, ofTwin, timing, deadlineMs)];
      const judged = sending(message('m1'), fake('attempt', ...failures, end), timing, deadlineMs, sentAt);
      // A call counts as stuck some time after the last one has begun.
      const workAt = sentAt + (unitMs === 1 ? meanwhile : deadlineMs);
      return { ...whileWorking(earlier, judged, workAt), setBackMs };
    },
  );

export const sendWithRetry: FunctionDescription<SendCase> = {
  id: 'sendWithRetry',
  exercise: 'send',
  file: RETRY,
  property: '`sendWithRetry` tries again after silence, and never past the deadline',
  chapter: 'fundamentals/02-message-passing.md#deadlines',
  testCases,
  largest: amongMany,
  facts: (testCase) =>
    testCase === amongMany ? { meanwhile: `${IN_VAIN} other messages wait for node3, which is silent` } : {},
  rules: {
    'makes the right attempts, and ends in the right way': followsTheRules,
    'decides by the pause that it drew': (yours) =>
      yours.callsOf('attempt').filter(({ args: [message] }) => message?.to === 'node4').length ===
        IN_A_HURRY && {
        expected: 'with 897 ms left and pauses of 500 to 1000 ms, most messages should get a second attempt',
        seen: `gives up on all ${IN_A_HURRY} after one attempt`,
        about: IN_VAIN,
        hint: '#longest-pause',
      },
    'leaves the timing as it is': leavesTimingAlone,
  },
};
