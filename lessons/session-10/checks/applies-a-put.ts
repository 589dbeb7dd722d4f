import { expectApplied } from '../../consensus/applied.ts';
import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'applies-a-put',
  promise: 'A node applies committed writes to its own copy',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const put = { op: 'put', key: 'color', value: 'blue' };
    const commands = [put, null, { ...put, key: 'size' }, { op: 'delete', key: 'size' }];
    await expectApplied(context, commands, { color: 'blue', size: undefined });
  },
});
