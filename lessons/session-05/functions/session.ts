import * as fc from 'fast-check';
import type { Hint, Rules } from '../../../src/verify/authoring.ts';
import { GRACE_MS, log, settings } from '../../session-04/functions/inputs.ts';
import type { CallOf, CaseResults, FunctionDescription } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import type { Commit, WeakReads } from './reads.ts';
import { commit, readingWeakly, viewOfReads, weakRead } from './reads.ts';

interface Read extends CallOf<'reads', 'session'> {
  at: number;
  token: number;
}

interface SessionReads extends WeakReads {
  calls: (Commit | Read)[];
  reads: Read[];
}

/** For code that has converted the time limit to another unit. */
function hintForUnit(yours: CaseResults): Hint | undefined {
  const ms = settings.sessionWaitMs;
  const limits = yours.callsOf('reaches').map(({ args: [_index, limit] }) => limit);
  const limit = limits.find((each) => [ms / 1000, ms * 1000].includes(each));
  return limit === undefined ? undefined : { key: '#wrong-unit', values: { limit, ms } };
}

/** When the node has applied a read's token, ms. Infinity if it never does. */
const caughtUpAt = ({ commits }: SessionReads, { token }: Read): number =>
  commits.find(({ index }) => index >= token)?.at ?? Number.POSITIVE_INFINITY;

const rules: Rules<[CaseResults, SessionReads]> = {
  'returns once the node has caught up': (yours, testCase) => {
    const tardy = testCase.reads.find((read) => {
      const dueAt = Math.max(read.at, caughtUpAt(testCase, read));
      return Number(yours.of(read).at) > dueAt + GRACE_MS;
    });
    if (!tardy) return undefined;
    return {
      expected: `session should return as soon as this node has applied entry ${tardy.token}, its token`,
      seen: 'waits longer',
      about: yours.of(tardy).index,
      hint: '#wrong-token',
    };
  },
  'gives up in time': (yours, { reads }) => {
    const waitedFor = (read: Read) => Number(yours.of(read).at) - read.at;
    const longest = Math.max(...reads.map(waitedFor));
    if (!(longest > settings.sessionWaitMs + GRACE_MS)) return undefined;
    return {
      expected: `session should leave a read to the leader after ${settings.sessionWaitMs} ms`,
      seen: `waits for ${Math.round(longest)} ms`,
      about: yours.of(reads.find((read) => waitedFor(read) === longest)!).index,
      hint: hintForUnit(yours) ?? '#waits-too-long',
    };
  },
};

export const session: FunctionDescription<SessionReads> = {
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
    .map(({ entries, before, later, tokens, at, gap, leads }): SessionReads => {
      const known = (index: number) => Math.min(index, entries.length);
      const commits: (Commit & { at: number })[] = [
        { ...commit(known(before)), at: 1 },
        { ...commit(known(Math.max(before, later))), at: at * 50 + 5 },
      ];
      // The second read arrives while the first one may be waiting.
      const reads = tokens.map(known).map((token, index): Read => {
        return { of: 'reads', name: 'session', args: ['x', token], at: 2 + index * gap, token };
      });
      const calls = [...commits, ...reads].sort((a, b) => a.at - b.at);
      return { given: readingWeakly(entries, leads), calls, leads, commits, reads };
    }),
  rules,
  facts: (testCase) => ({ ...weakRead.facts(testCase), sessionWaitMs: settings.sessionWaitMs }),
  hintFor: (yours, ours, testCase, { call: read }) => {
    if (read?.name !== 'session') return undefined;
    const { returned: held, threw, at } = yours.of(read);
    const right = ours.of(read).returned;
    if (threw) return undefined;
    if (at === undefined) return hintForUnit(yours) ?? '#waits-too-long';
    if (!held) return right && (hintForUnit(yours) ?? '#gives-up-early');
    const hasCaughtUp = caughtUpAt(testCase, read) <= at + 1;
    if (!right && hasCaughtUp) return hintForUnit(yours) ?? '#waits-too-long';
    const isOlder = !right || held.version < right.version;
    return isOlder ? { key: '#too-old', values: { token: read.token } } : undefined;
  },
  // No other node leads, so a leader that can't catch up can refuse right away.
  view: (results, testCase) => viewOfReads(results, testCase, testCase.leads),
};
