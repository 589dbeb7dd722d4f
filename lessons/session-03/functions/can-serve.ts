import * as fc from 'fast-check';
import type { StoreSettings } from '../../../solutions/store/partitioned/settings.ts';
import type { FunctionDescription, TestCase } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { COORDINATOR } from './inputs.ts';

interface Serving extends TestCase {
  mode: StoreSettings['mode'];
}

export const canServe: FunctionDescription<Serving> = {
  id: 'canServe',
  exercise: 'can-serve',
  file: COORDINATOR,
  property: '`canServe` asks for as many owners as its mode needs, and no more',
  chapter: 'data-store/05-cap-theorem.md#refuse',
  testCases: fc
    .tuple(int(1, 7), int(0, 7), fc.constantFrom('cp', 'ap'))
    // The node that asks is one of the owners, so in mode ap, it never has to count to 0.
    .filter(([owners, reachable, mode]) => reachable <= owners && (reachable > 0 || mode === 'cp'))
    .map(
      ([owners, reachable, mode]): Serving => ({
        mode,
        calls: [{ of: COORDINATOR, name: 'canServe', args: [reachable, owners, mode] }],
      }),
    ),
  hintFor: (_yours, _ours, { mode }) => (mode === 'ap' ? '#one-is-enough' : '#more-than-half'),
};
