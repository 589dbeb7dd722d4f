import * as fc from 'fast-check';
import type { Call, Ended, FunctionDescription, Rules } from '../../../src/verify/authoring.ts';
import { GRACE_MS, log, settings } from '../../session-04/functions/inputs.ts';
import { int } from '../../shared/inputs.ts';
import { commit, readingWeakly, viewOfReads, weakRead } from './reads.ts';

const rules: Rules = {
  'returns once the node has caught up': ({ calls }, testCase) => {
    const tardy = testCase.calls.find((call, index) => {
      const [, token] = call.args as [string, number];
      const caughtUp = testCase.calls.find(({ of, args }) => of === 'keyValues' && Number(args[0]) >= token);
      return (
        call.of === 'reads' &&
        caughtUp &&
        Number(calls[index]!.at) > Math.max(call.at!, caughtUp.at!) + GRACE_MS
      );
    });
    if (!tardy) return undefined;
    return {
      expected: `session should return as soon as this node has applied entry ${tardy.args[1]}, its token`,
      seen: 'yours waits longer',
      about: testCase.calls.indexOf(tardy),
      hint: '#wrong-token',
    };
  },
  'gives up in time': ({ calls }, testCase) => {
    const waited = testCase.calls.map((call, index) =>
      call.of === 'reads' ? Number(calls[index]!.at) - call.at! : 0,
    );
    const longest = Math.max(...waited);
    if (!(longest > settings.sessionWaitMs + GRACE_MS)) return undefined;
    return {
      expected: `session should leave a read to the leader after ${settings.sessionWaitMs} ms`,
      seen: `yours waits for ${Math.round(longest)} ms`,
      about: waited.indexOf(longest),
      hint: '#waits-too-long',
    };
  },
};

export const session: FunctionDescription = {
  ...weakRead,
  id: 'session',
  promise: '`session` never shows a client anything older than what it has seen',
  chapter: 'data-store/07-consistency.md#a-slip-of-paper',
  testCases: fc
    .record({
      entries: log(5),
      before: int(0, 5),
      later: int(0, 5),
      tokens: fc.tuple(int(0, 5), int(0, 5)),
      at: int(1, 8),
      gap: fc.constantFrom(1, 200),
      leads: fc.boolean(),
    })
    .map(({ entries, before, later, tokens, at, gap, leads }) => {
      const known = (index: number) => Math.min(index, entries.length);
      return {
        given: readingWeakly(entries, leads),
        calls: [
          { ...commit(known(before)), at: 1 },
          // The second read arrives while the first one may be waiting.
          ...tokens.map((token, index): Call => {
            return { of: 'reads', name: 'session', args: ['x', known(token)], at: 2 + index * gap };
          }),
          { ...commit(known(Math.max(before, later))), at: at * 50 + 5 },
        ].sort((a, b) => a.at! - b.at!),
      };
    }),
  rules,
  facts: (testCase) => ({ ...weakRead.facts(testCase), sessionWaitMs: settings.sessionWaitMs }),
  hintFor: (seen, expected, { calls }, [, index]) => {
    const [yours, ours] = [seen, expected].map(({ calls }) => calls[Number(index)]!) as [Ended, Ended];
    if (!yours.returned) return ours.returned ? '#gives-up-early' : undefined;
    const values = { token: calls[Number(index)]!.args[1] as number };
    return !ours.returned || yours.returned.version < ours.returned.version
      ? { key: '#too-old', values }
      : undefined;
  },
  // No other node leads, so a leader that can't catch up can refuse right away.
  view: (outcome, testCase) => viewOfReads(outcome, testCase, 'cutOff' in testCase.given!),
};
