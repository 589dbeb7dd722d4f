import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { type Call, fake, given } from '../../../src/verify/functions/scenario.ts';
import { CAST, callsOf, connections, NAMES, SENT_TO } from '../../chat/connections.ts';
import { always, amounts, CROWD, forEach } from './clients.ts';

const sweepAt = (at: number, windows: readonly string[], timeoutMs: number): Call => ({
  of: 'chat/heartbeat',
  name: 'sweep',
  args: [windows.map(given), timeoutMs, fake('giveUp')],
  at,
});

export const sweep: FunctionDescription = {
  id: 'sweep',
  exercise: 'heartbeat',
  file: 'chat/heartbeat',
  promise: '`sweep` gives up on every connection that has been silent for too long',
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  scenarios: fc
    .tuple(forEach(fc.constantFrom(1, 30, 40, 60, 70)), fc.constantFrom(1, 200, 1_000_000), amounts)
    .map(([heardAt, scale, waiting]) => {
      const heard = NAMES.map((of, window): Call => {
        const at = heardAt[window]! * scale;
        if (window === 0) return { of, name: 'heard', args: [], at };
        return { of: 'chat/heartbeat', name: 'onPing', args: [given(of)], at };
      });
      // The ones that were given up are gone.
      const leftAt = (at: number) => NAMES.filter((_, window) => at - heardAt[window]! <= 50);
      return {
        given: connections(CAST, always(waiting)),
        calls: [
          ...heard.sort((a, b) => a.at! - b.at!),
          sweepAt(100 * scale, NAMES, 50 * scale),
          sweepAt(115 * scale, leftAt(100), 50 * scale),
          // The server was frozen for a long time. It can wait for one more round, to read what was sent meanwhile.
          sweepAt(900 * scale, leftAt(115), 50 * scale),
          sweepAt(915 * scale, leftAt(115), 50 * scale),
        ],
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
  view: (outcome, { calls }) => {
    // The last two rounds come right after each other.
    const lastAt = calls.at(-2)?.at ?? 0;
    const before = outcome.fakes.filter(({ at }) => at < lastAt);
    return {
      givenUp: callsOf({ ...outcome, fakes: before }, 'giveUp'),
      givenUpInTheEnd: [...new Set(callsOf(outcome, 'giveUp'))],
      sent: callsOf(outcome, SENT_TO),
    };
  },
  hintFor: (seen, expected) =>
    callsOf(seen, SENT_TO).length > callsOf(expected, SENT_TO).length ? '#sweep-sends' : undefined,
};
