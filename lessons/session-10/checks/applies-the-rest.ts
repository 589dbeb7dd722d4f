import { expectApplied } from '../../consensus/applied.ts';
import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'applies-the-rest',
  promise: 'A node applies compare-and-set and append commands',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const cas = { op: 'cas', key: 'k', expected: null, value: 'a' };
    const commands = [cas, { ...cas, expected: 'x', value: 'y' }, { op: 'append', key: 'k', value: 'b' }];
    await expectApplied(context, commands, { k: 'ab' });
  },
});
