import { expectApplied, type Steps } from '../../consensus/applied.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

const STEPS: Steps = [
  [{ op: 'put', key: 'color', value: 'blue' }, 'blue', undefined],
  [null, 'blue', undefined],
  [{ op: 'put', key: 'size', value: 1 }, 'blue', 1],
  [{ op: 'delete', key: 'size' }, 'blue', undefined],
  [{ key: 'color', value: 'red' }, 'red', undefined],
];

export const check = stageCheck({
  id: 'applies-a-put',
  property: 'A node applies committed writes to its own copy',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  run: (context) => expectApplied(context, ['color', 'size'], STEPS),
});
