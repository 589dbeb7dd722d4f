import type { Entry } from '../../../solutions/store/partitioned/entry.ts';
import { type FunctionDescription, type OneCall, oneCall, resultsOf } from '../../shared/functions.ts';
import { mostly } from '../../shared/inputs.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { entries, MERGE } from './inputs.ts';

/** Two copies of one write. One of them has taken over the version of a write that lost to it. */
const copies = entries.map(([a]) => [a!, { ...a!, version: a!.version + 1 }]);

interface Conflict extends OneCall<typeof MERGE, 'merge'> {
  a: Entry;
  b: Entry;
}

export const merge: FunctionDescription<Conflict> = {
  id: 'merge',
  exercise: 'merge',
  file: MERGE,
  property: '`merge` keeps the later write, and all nodes keep the same one',
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  records: RING_RECORDS,
  testCases: mostly(entries, copies).map(([a, b]) => ({
    a: a!,
    b: b!,
    ...oneCall({ of: MERGE, name: 'merge', args: [a!, b!] }),
  })),
  hintFor: (yours, ours, { a, b, call }) => {
    const kept = yours.of(call).returned;
    const winner = ours.of(call).returned!;
    if (kept?.timestamp === winner.timestamp && kept.writer === winner.writer) return undefined;
    if (a.timestamp !== b.timestamp) return '#later-write';
    return a.writer === b.writer ? undefined : '#same-timestamp';
  },
  view: (results, { a, b, call }) => {
    const { returned } = results.of(call);
    const isEither = a.writer === b.writer && [a, b].some((each) => each.version === returned?.version);
    // What decides comes first, so that it's the first difference.
    const deciding = { timestamp: returned?.timestamp, writer: returned?.writer };
    const entry = { ...deciding, ...returned, ...(isEither && { version: a.version }) };
    return { calls: returned ? [{ returned: entry }] : resultsOf(results) };
  },
};
