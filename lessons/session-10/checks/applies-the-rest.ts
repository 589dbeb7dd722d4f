import { expectApplied } from '../../consensus/applied.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'applies-the-rest',
  property: 'A node applies compare-and-set and append commands',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const cas = { op: 'cas', key: 'k', expected: null, value: 'a' };
    const commands = [cas, { ...cas, expected: 'x', value: 'y' }, { op: 'append', key: 'k', value: 'b' }];
    await expectApplied(context, commands, { k: 'ab' });
  },
});
