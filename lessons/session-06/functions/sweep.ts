import * as fc from 'fast-check';
import { firstViolationAmong, type Rules } from '../../../src/verify/authoring.ts';
import { connections, NAMES, PARTICIPANTS, sendOf, windowsOf } from '../../chat/connections.ts';
import type { CallOf } from '../../shared/functions.ts';
import {
  type Call,
  type CaseResults,
  type FunctionDescription,
  fake,
  given,
  type TestCase,
} from '../../shared/functions.ts';
import type { Window } from '../../shared/solution.ts';
import { always, amounts, byWindow, CROWD, forEach, givenUpIn, someWindows } from './clients.ts';

interface Sweep extends CallOf<'chat/heartbeat', 'sweep'> {
  at: number;
  windows: readonly Window[];
  timeoutMs: number;
}

interface Sweeps extends TestCase {
  sweeps: Sweep[];
  /** When each window was last heard from, ms. By default, at 0. */
  heardAt: Record<Window, number>;
  /** How many bytes are waiting for each window, if any. */
  waiting: Record<Window, number>;
}

const sweepAt = (at: number, windows: readonly Window[], timeoutMs: number): Sweep => ({
  of: 'chat/heartbeat',
  name: 'sweep',
  args: [windows.map(given), timeoutMs, fake('giveUp')],
  at,
  windows,
  timeoutMs,
});

/** The first hundred are fine. That says nothing about the others. */
function overTheCrowd(): Sweeps {
  const windows = windowsOf(CROWD);
  const heard = windows.slice(0, 100).map((of): Call => ({ of, name: 'heard', args: [], at: 80 }));
  const sweeps = [sweepAt(100, windows, 50)];
  const heardAt = Object.fromEntries(heard.map(({ of, at }) => [of, at!]));
  return { given: connections(CROWD), calls: [...heard, ...sweeps], sweeps, heardAt, waiting: {} };
}

/** Before this round, counting from 0, the server was frozen. It can skip the round, to read what was sent meanwhile. */
const AFTER_FREEZE = 2;

/** What each round did with each connection. */
function looksIn(yours: CaseResults, { sweeps, heardAt, waiting }: Sweeps) {
  const givenUp = givenUpIn(yours);
  const fakesOf = Map.groupBy(yours.fakes, ({ name }) => name);
  return sweeps.flatMap((sweep, round) => {
    const { at, windows, timeoutMs } = sweep;
    const about = yours.of(sweep).index;
    return windows.map((window, position) => {
      const silentMs = at - (heardAt[window] ?? 0);
      const facts = {
        'bytes waiting': waiting[window] || undefined,
        [window]:
          windows.length > NAMES.length ? `is connection ${position + 1} of ${windows.length}` : undefined,
      };
      return {
        window,
        silence: `${window}, which has been silent for ${silentMs} ms (the timeout is ${timeoutMs})`,
        isDead: silentMs > timeoutMs,
        canWait: round === AFTER_FREEZE,
        givenUp: givenUp.get(window)?.[0],
        sent: fakesOf.get(sendOf(window))?.find(({ begun }) => begun === about + 1),
        where: { about, facts },
      };
    });
  });
}

const FOR_EACH_CONNECTION: Rules<[ReturnType<typeof looksIn>[number]]> = {
  'gives up on it if it is dead': ({ silence, isDead, canWait, givenUp, where }) =>
    isDead &&
    !canWait &&
    !givenUp && {
      expected: `sweep should give up on ${silence}`,
      seen: "doesn't",
      hint: '#dead-client',
      ...where,
    },
  'keeps it otherwise': ({ silence, isDead, givenUp, where }) =>
    !isDead &&
    givenUp?.begun === where.about + 1 && {
      expected: `sweep should keep ${silence}`,
      seen: 'gives up on it',
      hint: '#living-client',
      ...where,
    },
  'sends it nothing': ({ window, sent, where }) => {
    if (!sent) return undefined;
    const [text] = sent.args;
    return {
      expected: 'sweep should send nothing',
      seen: `sends ${window} ${text}`,
      hint: '#sweep-sends',
      ...where,
    };
  },
};

export const sweep: FunctionDescription<Sweeps> = {
  id: 'sweep',
  exercise: 'heartbeat',
  file: 'chat/heartbeat',
  property: '`sweep` gives up on every connection that has been silent for too long',
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  testCases: fc
    .tuple(
      someWindows,
      forEach(fc.constantFrom(1, 30, 40, 60, 70)),
      fc.constantFrom(1, 200, 1_000_000),
      amounts,
      fc.constantFrom(1, 2, 4, 4, 4),
    )
    .map(([windows, times, scale, waiting, rounds]): Sweeps => {
      const heardAt = (window: Window) => times[NAMES.indexOf(window)]!;
      const heard = windows.map((of): Call => {
        const at = heardAt(of) * scale;
        if (of === NAMES[0]) return { of, name: 'heard', args: [], at };
        return { of: 'chat/heartbeat', name: 'onPing', args: [given(of)], at };
      });
      // The ones that were given up are gone.
      const leftAt = (at: number) => windows.filter((window) => at - heardAt(window) <= 50);
      const sweeps = [
        sweepAt(100 * scale, windows, 50 * scale),
        sweepAt(115 * scale, leftAt(100), 50 * scale),
        sweepAt(900 * scale, leftAt(115), 50 * scale),
        sweepAt(915 * scale, leftAt(115), 50 * scale),
      ].slice(0, rounds);
      return {
        given: connections(PARTICIPANTS, always(waiting)),
        calls: [...heard.sort((a, b) => a.at! - b.at!), ...sweeps],
        sweeps,
        heardAt: byWindow(times.map((time) => time * scale)),
        waiting: byWindow(waiting),
      };
    }),
  largest: overTheCrowd(),
  rules: {
    'looks at each connection': (yours, testCase) =>
      firstViolationAmong(FOR_EACH_CONNECTION, looksIn(yours, testCase)),
  },
  facts: () => ({}),
  untold: ['bufferedBytes', ...NAMES.map(sendOf)],
};
