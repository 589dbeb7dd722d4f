import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { entries, MERGE } from './inputs.ts';

export const merge: FunctionDescription = {
  id: 'merge',
  exercise: 'merge',
  file: MERGE,
  promise: '`merge` keeps the later write, and all nodes keep the same one',
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  scenarios: entries.map((args) => ({ calls: [{ of: MERGE, name: 'merge', args }] })),
  hintFor: (_seen, _expected, { calls }) => {
    const [a, b] = calls[0]!.args as any[];
    return a.timestamp === b.timestamp ? '#same-timestamp' : undefined;
  },
};
