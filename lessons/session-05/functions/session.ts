import * as fc from 'fast-check';
import type {
  Call,
  CallResults,
  Ended,
  FunctionDescription,
  Hint,
  Rules,
  TestCase,
} from '../../../src/verify/authoring.ts';
import { GRACE_MS, log, settings } from '../../session-04/functions/inputs.ts';
import { int } from '../../shared/inputs.ts';
import { commit, readingWeakly, viewOfReads, weakRead } from './reads.ts';

/** For code that has converted the time limit to another unit. */
function hintForUnit({ fakes }: CallResults): Hint | undefined {
  const ms = settings.sessionWaitMs;
  const limits = fakes.filter(({ name }) => name === 'reaches').map(({ args }) => args[1]);
  const limit = limits.find((each) => [ms / 1000, ms * 1000].includes(each));
  return limit && { key: '#wrong-unit', values: { limit, ms } };
}

/** When the node has applied a read's token, ms. Infinity if it never does. */
const caughtUpAt = ({ calls }: TestCase, token: number): number =>
  calls.find(({ of, args }) => of === 'keyValues' && Number(args[0]) >= token)?.at ??
  Number.POSITIVE_INFINITY;

const rules: Rules = {
  'returns once the node has caught up': ({ calls }, testCase) => {
    const tardy = testCase.calls.find((call, index) => {
      const [, token] = call.args as [string, number];
      const dueAt = Math.max(call.at!, caughtUpAt(testCase, token));
      return call.of === 'reads' && Number(calls[index]!.at) > dueAt + GRACE_MS;
    });
    if (!tardy) return undefined;
    return {
      expected: `session should return as soon as this node has applied entry ${tardy.args[1]}, its token`,
      seen: 'waits longer',
      about: testCase.calls.indexOf(tardy),
      hint: '#wrong-token',
    };
  },
  'gives up in time': (outcome, testCase) => {
    const { calls } = outcome;
    const waited = testCase.calls.map((call, index) =>
      call.of === 'reads' ? Number(calls[index]!.at) - call.at! : 0,
    );
    const longest = Math.max(...waited);
    if (!(longest > settings.sessionWaitMs + GRACE_MS)) return undefined;
    return {
      expected: `session should leave a read to the leader after ${settings.sessionWaitMs} ms`,
      seen: `waits for ${Math.round(longest)} ms`,
      about: waited.indexOf(longest),
      hint: hintForUnit(outcome) ?? '#waits-too-long',
    };
  },
};

export const session: FunctionDescription = {
  ...weakRead,
  id: 'session',
  property: '`session` never shows a client anything older than what it has seen',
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
  hintFor: (seen, expected, testCase, [, index]) => {
    const [yours, ours] = [seen, expected].map(({ calls }) => calls[Number(index)]!) as [Ended, Ended];
    const token = testCase.calls[Number(index)]!.args[1] as number;
    if (yours.threw) return undefined;
    if (yours.at === undefined) return hintForUnit(seen) ?? '#waits-too-long';
    if (!yours.returned) return ours.returned && (hintForUnit(seen) ?? '#gives-up-early');
    const hasCaughtUp = caughtUpAt(testCase, token) <= yours.at + 1;
    if (!ours.returned && hasCaughtUp) return hintForUnit(seen) ?? '#waits-too-long';
    const isOlder = !ours.returned || yours.returned.version < ours.returned.version;
    return isOlder ? { key: '#too-old', values: { token } } : undefined;
  },
  // No other node leads, so a leader that can't catch up can refuse right away.
  view: (outcome, testCase) => viewOfReads(outcome, testCase, 'cutOff' in testCase.given!),
};
