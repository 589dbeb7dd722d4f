/** The rules that `sendWithRetry` has to follow, from its first attempt to its end. */

import type { Message } from '../../../solutions/messaging/messages.ts';
import type { Timing } from '../../../solutions/messaging/retry.ts';
import { firstViolation, type Rule, type Rules, type Violation } from '../../../src/verify/authoring.ts';
import type { EndOf, Fake } from '../../shared/functions.ts';
import {
  type Answer,
  type CallOf,
  type CaseResults,
  createdWith,
  type Ended,
  type FakeCall,
  hasThrown,
  plain,
} from '../../shared/functions.ts';
import { named } from '../../shared/inputs.ts';
import { GRAIN_MS } from './messages.ts';
import type { Timed } from './timing.ts';
import { ceilingOf } from './timing.ts';

/** A call of `sendWithRetry`, with its arguments. */
export interface Send extends CallOf<'messaging/retry', 'sendWithRetry'> {
  at: number;
  message: Message;
  attempt: Fake<'attempt'>;
  timing: Timing;
  deadlineMs: number;
}

export interface SendCase extends Timed {
  /** The call that's judged. */
  last: Send;
  /** What the node does in the meantime. */
  work: CallOf<'others', 'work'> & { at: number };
}

/** What came of a call of `sendWithRetry`. Times are in ms since it began. */
interface Sending {
  message: Message;
  timing: Timing;
  deadlineMs: number;
  attempts: Attempt[];
  ended: EndOf<Send>;
  /** How long the node's other work had to wait, ms. */
  blockedMs: number;
}

/** A call of `attempt`. Times are in ms since `sendWithRetry` began. */
interface Attempt {
  /** From 1. */
  number: number;
  isLast: boolean;
  message: Message | undefined;
  timeoutMs: number;
  /** How long after the previous attempt failed it began, ms. */
  pauseMs: number;
  beganAt: number;
  endedAt: number;
  answer: Answer<'attempt'>;
  call: FakeCall<'attempt'>;
}

function sendingOf(yours: CaseResults, { last: send, work }: SendCase): Sending {
  const ended = yours.of(send);
  const { message, timing, deadlineMs } = send;
  const { answers, serial } = send.attempt;
  let endedAt = 0;
  const attempts = yours
    .callsOf('attempt')
    .filter((call) => call.serial === serial)
    .map((call, index, all): Attempt => {
      const [message, timeoutMs] = call.args;
      const answer = answers[Math.min(index, answers.length - 1)]!;
      const beganAt = call.at - send.at;
      const pauseMs = beganAt - endedAt;
      endedAt = beganAt + (answer.after === 'timeout' ? timeoutMs : answer.after!);
      const isLast = index === all.length - 1;
      return { number: index + 1, isLast, message, timeoutMs, pauseMs, beganAt, endedAt, answer, call };
    });
  return {
    message,
    timing,
    deadlineMs,
    attempts,
    ended: ended.at === undefined ? ended : { ...ended, at: ended.at - send.at },
    blockedMs: yours.of(work).at! - work.at,
  };
}

/** @returns the status with which the peer refuses the message, or undefined if it doesn't */
function refusedWith({ throws }: Answer<'attempt'>): number | undefined {
  const [status] = createdWith('shared/http-error#HttpError', throws) ?? [];
  return status;
}

/** Says what the call threw, if anything. */
const thrownBy = ({ threw }: Ended) => threw && `throws ${threw.error}`;

const wrongCount = (made: number, reported: unknown): Violation | false =>
  reported !== made && {
    expected: `sendWithRetry should report the number of attempts that it made, which is ${made}`,
    seen: `reports ${reported}`,
    hint: '#wrong-count',
  };

const ALWAYS: Rules<[Sending]> = {
  'makes an attempt': ({ attempts, ended }) =>
    attempts.length === 0 && {
      expected: 'sendWithRetry should call attempt',
      seen: thrownBy(ended) ?? 'never does',
      hint: '#never-attempts',
    },
  "doesn't block the node": ({ blockedMs }) =>
    blockedMs > GRAIN_MS && {
      expected: 'while sendWithRetry waits, the node should be able to do other things',
      seen: `blocks it for ${Math.round(blockedMs)} ms`,
      hint: '#blocks',
    },
};

const WHEN_AN_ATTEMPT_BEGINS: Rules<[Attempt, Sending]> = {
  'is still running': ({ beganAt }, { ended }) =>
    beganAt > ended.at! && {
      expected: 'once sendWithRetry has ended, it should not call attempt again',
      seen: `does, ${Math.round(beganAt - ended.at!)} ms later`,
      hint: '#still-running',
    },
  'sends the same message': ({ number, message }, sending) =>
    Object.entries(plain(sending.message)).some(
      ([field, value]) => message?.[field as keyof Message] !== value,
    ) && {
      expected: `attempt ${number} should send the same message, with the same id`,
      seen: 'sends another one',
      hint: '#changed-message',
    },
  'has paused for as long as backoffMs says': ({ number, pauseMs }, { timing }) => {
    const isFirst = number === 1;
    const ceiling = isFirst ? 0 : ceilingOf(number - 2, timing);
    const when = isFirst ? 'at once' : `${ceiling / 2} to ${ceiling} ms after attempt ${number - 1} failed`;
    if (!(pauseMs < ceiling / 2 - GRAIN_MS || pauseMs > ceiling + GRAIN_MS)) return undefined;
    return {
      expected: `attempt ${number} should begin ${when}`,
      seen: `begins after ${Math.round(pauseMs)} ms`,
      hint: isFirst ? '#waits-first' : { key: '#wrong-pause', values: { failures: number - 2 } },
    };
  },
  'has time left': ({ beganAt }, { deadlineMs }) =>
    beganAt > deadlineMs + GRAIN_MS && {
      expected: `no attempt should begin after the deadline of ${deadlineMs} ms`,
      seen: `begins one after ${Math.round(beganAt)} ms`,
      hint: '#past-the-deadline',
    },
  'waits as long as it may': ({ number, beganAt, timeoutMs }, { timing, deadlineMs }) => {
    const rightMs = Math.min(timing.attemptTimeoutMs, deadlineMs - beganAt);
    if (Math.abs(timeoutMs - rightMs) <= GRAIN_MS) return undefined;
    const isUsual = rightMs === timing.attemptTimeoutMs;
    const tooLong = isUsual ? '#long-timeout' : '#timeout-past-the-deadline';
    const wrongLength = timeoutMs < rightMs ? '#short-timeout' : tooLong;
    return {
      expected: `the timeout of attempt ${number} should be ${Math.round(rightMs)} ms (${isUsual ? 'attemptTimeoutMs' : 'the time until the deadline'})`,
      seen: Number.isFinite(timeoutMs)
        ? `is ${timeoutMs < 1 ? Number(timeoutMs.toPrecision(2)) : Math.round(timeoutMs)} ms`
        : "isn't a finite number",
      hint: Number.isFinite(timeoutMs) ? wrongLength : undefined,
    };
  },
};

const WHEN_AN_ATTEMPT_ENDS: Rules<[Attempt, Sending]> = {
  'passes on a refusal': ({ number, isLast, answer, call }, { ended }) => {
    const status = refusedWith(answer);
    const isPassedOn = isLast && hasThrown(ended, 'HttpError') && ended.threw?.status === status;
    if (status === undefined || isPassedOn) return undefined;
    return {
      expected: `attempt ${number} was refused with a ${status}, so sendWithRetry should throw that error`,
      seen: isLast ? (thrownBy(ended) ?? "doesn't") : 'tries again',
      about: call,
      hint: '#retries-refusal',
    };
  },
  'stops after a reply': ({ number, isLast, answer, call }) =>
    !answer.throws &&
    !isLast && {
      expected: `attempt ${number} got a reply, so it should be the last`,
      seen: 'tries again',
      about: call,
      hint: '#any-reply',
    },
  'returns the reply': ({ number, answer }, { ended }) => {
    if (answer.throws) return undefined;
    const { reply, attempts } = named(ended.returned, 'reply', 'attempts') ?? {};
    if (JSON.stringify(reply) === JSON.stringify(answer.returns) && typeof attempts === 'number')
      return wrongCount(number, attempts);
    return {
      expected: `sendWithRetry should return the reply to attempt ${number}, and the number of attempts`,
      seen: thrownBy(ended) ?? (ended.at === undefined ? 'waits forever' : 'returns something else'),
      hint: ended.threw ? '#any-reply' : undefined,
    };
  },
};

/** These are about the last attempt. */
const WITHOUT_A_REPLY: Rules<[Attempt, Sending]> = {
  'throws DeadlinePassed': ({ number }, { ended }) => {
    const { threw, at } = ended;
    if (hasThrown(ended, 'DeadlinePassed')) return wrongCount(number, threw?.attempts);
    const expected = 'without a reply, sendWithRetry should keep trying, and finally throw DeadlinePassed';
    if (threw)
      return {
        expected,
        seen: thrownBy(ended)!,
        hint: hasThrown(ended, 'NoAnswer') ? '#uncaught' : undefined,
      };
    if (at === undefined) return { expected, seen: 'waits forever' };
    return { expected, seen: 'returns', hint: '#made-up-reply' };
  },
  'ends by the deadline': ({ number, endedAt }, { ended, timing, deadlineMs }) => {
    if (ended.at! <= deadlineMs + 2 * GRAIN_MS) return undefined;
    const isPauseTooLong = ended.at! - endedAt > ceilingOf(number - 1, timing) + GRAIN_MS;
    return {
      expected: `sendWithRetry should end by its deadline of ${deadlineMs} ms`,
      seen: `ends after ${Math.round(ended.at!)} ms`,
      hint: isPauseTooLong ? { key: '#wrong-pause', values: { failures: number - 1 } } : '#out-of-time',
    };
  },
  'makes no pointless pause': ({ number, endedAt }, { ended, timing, deadlineMs }) =>
    endedAt + ceilingOf(number - 1, timing) / 2 > deadlineMs &&
    ended.at! > endedAt + 2 * GRAIN_MS && {
      expected: `after attempt ${number}, any pause would end past the deadline, so sendWithRetry should give up at once`,
      seen: `waits for another ${Math.round(ended.at! - endedAt)} ms`,
      hint: '#out-of-time',
    },
  'uses the time that it has': ({ number, endedAt }, { timing, deadlineMs }) =>
    endedAt + ceilingOf(number - 1, timing) < deadlineMs - GRAIN_MS && {
      expected: `attempt ${number} failed with ${Math.round(deadlineMs - endedAt)} ms left, so sendWithRetry should try again`,
      seen: 'gives up',
      hint: '#gives-up-early',
    },
};

/** The real `attempt` doesn't wait past its timeout, so it wouldn't have gotten this answer. */
const isTooLate = ({ answer: { after }, timeoutMs }: Attempt) =>
  after !== 'timeout' && timeoutMs < Number(after) + GRAIN_MS;

/** Goes through the attempts in order, up to the first one that breaks a rule. */
export const followsTheRules: Rule<[CaseResults, SendCase]> = (yours, testCase) => {
  const sending = sendingOf(yours, testCase);
  let violation = firstViolation(ALWAYS, sending);
  for (const attempt of sending.attempts) {
    const atStart = firstViolation(WHEN_AN_ATTEMPT_BEGINS, attempt, sending);
    violation ??= atStart && { ...atStart, about: attempt.call };
    if (isTooLate(attempt)) return violation;
    violation ??= firstViolation(WHEN_AN_ATTEMPT_ENDS, attempt, sending);
  }
  const last = sending.attempts.at(-1);
  if (violation || !last?.answer.throws || hasThrown(sending.ended, 'HttpError')) return violation;
  return firstViolation(WITHOUT_A_REPLY, last, sending);
};
