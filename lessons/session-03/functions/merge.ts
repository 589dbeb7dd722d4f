import type { Entry } from '../../../solutions/store/partitioned/entry.ts';
import { type FunctionDescription, resultsOf } from '../../../src/verify/authoring.ts';
import { mostly } from '../../shared/inputs.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { entries, MERGE } from './inputs.ts';

/** Two copies of one write. One of them has taken over the version of a write that lost to it. */
const copies = entries.map(([a]) => [a!, { ...a!, version: a!.version + 1 }]);

export const merge: FunctionDescription = {
  id: 'merge',
  exercise: 'merge',
  file: MERGE,
  property: '`merge` keeps the later write, and all nodes keep the same one',
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  records: RING_RECORDS,
  testCases: mostly(entries, copies).map((args) => ({ calls: [{ of: MERGE, name: 'merge', args }] })),
  hintFor: (seen, expected, { calls }) => {
    const [a, b] = calls[0]!.args as [Entry, Entry];
    const [yours, ours] = [seen, expected].map((outcome) => outcome.calls[0]!.returned);
    if (yours?.timestamp === ours.timestamp && yours.writer === ours.writer) return undefined;
    if (a.timestamp !== b.timestamp) return '#later-write';
    return a.writer === b.writer ? undefined : '#same-timestamp';
  },
  view: (outcome, { calls }) => {
    const [a, b] = calls[0]!.args as [Entry, Entry];
    const { returned } = outcome.calls[0]!;
    const isEither = a.writer === b.writer && [a, b].some((each) => each.version === returned?.version);
    // What decides comes first, so that it's the first difference.
    const deciding = { timestamp: returned?.timestamp, writer: returned?.writer };
    const entry = { ...deciding, ...returned, ...(isEither && { version: a.version }) };
    return { calls: returned ? [{ returned: entry }] : resultsOf(outcome) };
  },
};
