import * as fc from 'fast-check';
import {
  type Call,
  type CallResults,
  type FunctionDescription,
  fake,
  firstViolationAmong,
  given,
  type Rules,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { connections, NAMES, PARTICIPANTS, sendOf, windowIn } from '../../chat/connections.ts';
import { always, amounts, CROWD, forEach, givenUpIn, someWindows, waitingFor } from './clients.ts';

const sweepAt = (at: number, windows: readonly string[], timeoutMs: number): Call => ({
  of: 'chat/heartbeat',
  name: 'sweep',
  args: [windows.map(given), timeoutMs, fake('giveUp')],
  at,
});

/** Before this round, counting from 0, the server was frozen. It can skip the round, to read what was sent meanwhile. */
const AFTER_FREEZE = 2;

/** What each round did with each connection. */
function looksIn(outcome: CallResults, testCase: TestCase) {
  const { calls } = testCase;
  const first = calls.findIndex(({ name }) => name === 'sweep');
  const pings = calls.slice(0, first).map(({ of, args, at }) => [args[0] ? windowIn(args[0]) : of, at]);
  const [heardAt, givenUp] = [Object.fromEntries(pings), givenUpIn(outcome)];
  const fakesOf = Map.groupBy(outcome.fakes, ({ name }) => name);
  return calls.slice(first).flatMap(({ args, at }, round) => {
    const [windows, timeoutMs, about] = [(args[0] as []).map(windowIn), args[1] as number, first + round];
    return windows.map((window, position) => {
      const silentMs = at! - (heardAt[window] ?? 0);
      const facts = {
        'bytes waiting': waitingFor(testCase, window) || undefined,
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
  'sends it nothing': ({ window, sent, where }) =>
    sent && {
      expected: 'sweep should send nothing',
      seen: `sends ${window} ${sent.args[0]}`,
      hint: '#sweep-sends',
      ...where,
    },
};

export const sweep: FunctionDescription = {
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
    .map(([windows, times, scale, waiting, rounds]) => {
      const heardAt = (window: string) => times[NAMES.indexOf(window)]!;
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
      ];
      return {
        given: connections(PARTICIPANTS, always(waiting)),
        calls: [...heard.sort((a, b) => a.at! - b.at!), ...sweeps.slice(0, rounds)],
      };
    }),
  // The first hundred are fine. That says nothing about the others.
  largest: {
    given: connections(CROWD),
    calls: [
      ...Object.keys(CROWD.windows)
        .slice(0, 100)
        .map((of): Call => ({ of, name: 'heard', args: [], at: 80 })),
      sweepAt(100, Object.keys(CROWD.windows), 50),
    ],
  },
  rules: {
    'looks at each connection': (outcome, testCase) =>
      firstViolationAmong(FOR_EACH_CONNECTION, looksIn(outcome, testCase)),
  },
  facts: () => ({}),
  untold: ['bufferedBytes', ...NAMES.map(sendOf)],
};
