import * as fc from 'fast-check';
import { log } from '../../session-04/functions/inputs.ts';
import type { Call, FunctionDescription } from '../../shared/functions.ts';
import { int, MONTH_MS } from '../../shared/inputs.ts';
import type { Fakes } from '../../shared/solution.ts';
import type { WeakReads } from './reads.ts';
import { commit, readingWeakly, viewOfReads, weakRead } from './reads.ts';

export const eventual: FunctionDescription<WeakReads> = {
  ...weakRead,
  id: 'eventual',
  property: '`eventual` returns what this node has applied',
  chapter: 'data-store/07-consistency.md#the-ladder',
  // The second read comes later. The node may have heard nothing new for a month.
  testCases: fc
    .tuple(log(5), int(0, 5), fc.boolean(), fc.constantFrom(2, 2, MONTH_MS))
    .map(([entries, index, leads, later]): WeakReads => {
      const commits = [commit(Math.min(index, entries.length))];
      const reads = [1, later].map((at): Call => ({ of: 'reads', name: 'eventual', args: ['x'], at }));
      return { given: readingWeakly(entries, leads), calls: [...commits, ...reads], leads, commits };
    }),
  rules: {
    'asks no other node': ({ fakes }) => {
      const asking: (keyof Fakes)[] = ['lastLogIndex', 'isReady', 'confirm', 'isOnMajority', 'isOnAll'];
      const call = fakes.find(({ name }) => asking.includes(name));
      return (
        call && {
          expected: "eventual shouldn't ask any other node",
          seen: `calls ${call.name}`,
          about: call,
          hint: '#own-copy',
        }
      );
    },
  },
  hintFor: () => '#own-copy',
  view: viewOfReads,
};
