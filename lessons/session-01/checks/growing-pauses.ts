import { type Check, type CheckContext, requestOf, type Step } from '../../../src/verify/authoring.ts';
import { type Attempt, Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const SENDS = 8;
const BASE_MS = Number(shortTimeouts.BACKOFF_BASE_MS);
const MAX_MS = Number(shortTimeouts.BACKOFF_MAX_MS);
/** Long enough for a pause far beyond the maximum, in case the code doesn't have a maximum, ms. */
const DEADLINE_MS = 1_400;
/** The longest deadline, ms. Even on a busy machine, it's enough for the few pauses that the check needs. */
const MAX_DEADLINE_MS = 4_000;
/** Without a maximum, the ceiling at this level would be four times the maximum. */
const FAR_LEVEL = Math.log2((4 * MAX_MS) / BASE_MS);
/** The pauses of two senders aren't the same this many times in a row by chance. */
const ENOUGH_PAUSES = 8;
/** Clocks and timers count in whole milliseconds. */
const GRAIN_MS = 3;

export const check: Check = {
  id: 'growing-pauses',
  property: 'The pauses between attempts grow up to a limit, and no two senders retry in step',
  hints: [
    'A peer is struggling. What happens if everyone sends it the same request again, soon and at the same moment?',
    'Look at backoffMs: the ceiling doubles with each failure, up to the maximum. The pause is a random value between half of the ceiling and all of it.',
  ],
  chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const deadlineMs = Math.min(context.scaleTimeout(DEADLINE_MS), MAX_DEADLINE_MS);
    // A connection that's reset fails the attempt at once, so the time between two attempts is the pause alone.
    await context.proxy.intercept({
      from: 'node1',
      to: 'node2',
      path: '/message',
      action: 'reset',
      times: 0,
    });
    await context.proxy.intercept({
      from: 'node3',
      to: 'node2',
      path: '/message',
      action: 'reset',
      times: 0,
    });
    await expectOutOfStep(context, messages, deadlineMs);
    const marks = Array.from({ length: SENDS }, () => context.unique('pause'));
    await Promise.all(marks.map((mark) => messages.send('node1', 'node2', 'echo', { mark }, deadlineMs)));
    await messages.requireTraffic('node1', 'node2');
    const sends = await Promise.all(marks.map((mark) => messages.attemptsAtTheProxy('node1', 'node2', mark)));
    const pauses = sends.map(pausesOf);
    // Levels that only a few sends reached prove little: a single late timestamp could decide the verdict.
    const lengths = pauses.map((each) => each.length).sort((a, b) => a - b);
    const levels = Math.min(8, lengths[SENDS / 2]!);
    context.expect(levels >= 3, {
      expected: `in ${deadlineMs} ms, a send makes several attempts, with pauses that start at ${BASE_MS} ms`,
      seen: `half of the ${SENDS} sends made no more than ${levels + 1} attempts`,
      evidence: pauses.map(row),
    });
    for (let level = 0; level < levels; level++) judgeGrowth(context, sends, level);
    judgeMaximum(context, sends);
    judgeShortest(context, pauses);
    judgeJitter(context, sends);
    context.fact(
      `two senders, two sets of pauses: ${list(pauses[0]!.slice(0, 6))} and ${list(pauses[1]!.slice(0, 6))} ms`,
    );
  },
};

/**
 * Two nodes send a message to the same peer. If their random numbers are the same, so are all their pauses.
 * That can't be seen within a single node.
 */
async function expectOutOfStep(context: CheckContext, messages: Messages, deadlineMs: number): Promise<void> {
  const sends = await Promise.all(
    ['node1', 'node3'].map(async (from) => {
      const mark = context.unique('in-step');
      await messages.send(from, 'node2', 'echo', { mark }, deadlineMs);
      return messages.attemptsAtTheProxy(from, 'node2', mark);
    }),
  );
  const [one, other] = sends.map(pausesOf) as [number[], number[]];
  const count = Math.min(one.length, other.length);
  const areEqual = one.slice(0, count).every((pause, index) => Math.abs(pause - other[index]!) < GRAIN_MS);
  context.expect(count < ENOUGH_PAUSES || !areEqual, () => ({
    expected: 'two nodes that send to the same peer pause for different times, so that they get out of step',
    seen: `node1 paused for ${list(one.slice(0, count))} ms, and node3 for ${list(other.slice(0, count))} ms`,
    impact: `node1 and node3 retry at the same pace: each of their first ${count} pauses differs by less than ${GRAIN_MS} ms`,
    shownBy: [...pauseIn(sends[0]!, count - 1), ...pauseIn(sends[1]!, count - 1)],
    hints: [
      'Both nodes run the same code. What could make their pauses different?',
      'Look at the random numbers for the pauses. With a fixed seed, every node draws the same ones.',
    ],
  }));
}

/** The two attempts around one of a send's pauses. @param level how many pauses came before it */
function pauseIn(attempts: Attempt[], level: number): [Step, Step] {
  const ms = Math.round(pausesOf(attempts)[level]!);
  return [
    requestOf(attempts[level]!.message, `attempt ${level + 1}`),
    requestOf(attempts[level + 1]!.message, `attempt ${level + 2}, ${ms} ms later`),
  ];
}

/** The two attempts around a pause that took this many ms. */
function pauseOf(sends: Attempt[][], ms: number): [Step, Step] {
  const attempts = sends.find((each) => pausesOf(each).includes(ms))!;
  return pauseIn(attempts, pausesOf(attempts).lastIndexOf(ms));
}

function pausesOf(attempts: Attempt[]): number[] {
  return attempts.slice(1).map(({ at }, index) => at - attempts[index]!.at);
}

/**
 * Delays can only make gaps longer. So if even the longest gap of eight sends is too short, the pauses don't
 * grow.
 */
function judgeGrowth(context: CheckContext, sends: Attempt[][], level: number): void {
  const pauses = sends.map(pausesOf);
  const gaps = pauses.map((each) => each[level]).filter((gap) => gap !== undefined);
  const least = ceilingOf(level) / 2;
  context.expect(Math.max(...gaps) >= least - GRAIN_MS, () => ({
    expected: `after ${level + 1} failed attempts, the pause is at least ${least} ms`,
    seen: `the longest of ${gaps.length} pauses was ${Math.round(Math.max(...gaps))} ms`,
    impact: `after ${level + 1} failures in a row, senders pause for at most ${Math.round(Math.max(...gaps))} ms, instead of at least ${least}`,
    shownBy: pauseIn(sends[pauses.findIndex((each) => each[level] === Math.max(...gaps))]!, level),
    evidence: pauses.map(row),
  }));
}

/** Without a limit, pauses at this level are more than twice the maximum. No machine is that late half of the time. */
function judgeMaximum(context: CheckContext, sends: Attempt[][]): void {
  const pauses = sends.map(pausesOf);
  const late = pauses.flatMap((gaps) => gaps.slice(FAR_LEVEL)).sort((a, b) => a - b);
  if (late.length < SENDS / 2) return;
  const middle = late[Math.floor(late.length / 2)]!;
  context.expect(middle <= Math.max(2 * MAX_MS, context.scaleTimeout(MAX_MS)), () => ({
    expected: `the pauses stop growing at ${MAX_MS} ms (BACKOFF_MAX_MS)`,
    seen: `after ${FAR_LEVEL + 1} or more failed attempts, half of the pauses were longer than ${Math.round(middle)} ms`,
    impact: `senders pause for ${Math.round(middle)} ms and more, although the limit is ${MAX_MS} ms`,
    shownBy: pauseOf(sends, middle),
    evidence: pauses.map(row),
  }));
}

/**
 * The proxy takes an attempt's timestamp before it resets the connection, and the pause starts after that. So no gap is
 * shorter than its pause, however busy the machine is. Only a clock that's set back can make one look shorter.
 */
function judgeShortest(context: CheckContext, pauses: number[][]): void {
  const all = pauses.flatMap((gaps) => gaps.map((gap, level) => ({ gap, least: ceilingOf(level) / 2 })));
  const short = all.filter(({ gap, least }) => gap < least - GRAIN_MS);
  context.expect(short.length <= all.length / 8, () => ({
    expected:
      'each pause is a random value between half of its ceiling and all of it, so it is never shorter than half',
    seen: `${short.length} of ${all.length} were, for example ${Math.round(short[0]!.gap)} ms instead of at least ${short[0]!.least} ms`,
    evidence: pauses.map(row),
  }));
}

/**
 * Random pauses are spread over their whole range. Without randomness, all pauses at the maximum are the same, and only
 * delays spread them. The lowest and the highest tenth are left out, so that a few late ones can't hide that.
 */
function judgeJitter(context: CheckContext, sends: Attempt[][]): void {
  const pauses = sends.map(pausesOf);
  const longest = pauses.flatMap((gaps) => gaps.filter((_, level) => ceilingOf(level) === MAX_MS));
  longest.sort((a, b) => a - b);
  if (longest.length < 5 * SENDS) return;
  const tenth = Math.floor(longest.length / 10);
  const spread = longest.at(-1 - tenth)! - longest[tenth]!;
  context.expect(spread >= MAX_MS / 4, () => ({
    expected: `the ${longest.length} longest pauses of ${SENDS} senders are spread over about ${MAX_MS / 2} ms`,
    seen: `most of them are within ${spread.toFixed(1)} ms of each other`,
    impact: `${SENDS} senders retry at nearly the same pace: most of their longest pauses are within ${Math.ceil(spread)} ms of each other`,
    shownBy: [...pauseOf(sends, longest[tenth]!), ...pauseOf(sends.toReversed(), longest.at(-1 - tenth)!)],
    evidence: pauses.map(row),
  }));
}

function ceilingOf(level: number): number {
  return Math.min(BASE_MS * 2 ** level, MAX_MS);
}

function row(pauses: number[], index: number): string {
  return `send ${index + 1}: pauses of ${list(pauses)} ms`;
}

function list(pauses: number[]): string {
  const shown = pauses.slice(0, ENOUGH_PAUSES).map((ms) => Math.round(ms));
  return shown.join(', ') + (pauses.length > shown.length ? ', ...' : '');
}
