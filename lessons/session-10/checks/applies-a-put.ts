import { expectApplied } from '../../consensus/applied.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'applies-a-put',
  property: 'A node applies committed writes to its own copy',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const put = { op: 'put', key: 'color', value: 'blue' };
    const commands = [put, null, { ...put, key: 'size' }, { op: 'delete', key: 'size' }];
    await expectApplied(context, commands, { color: 'blue', size: undefined });
  },
});
