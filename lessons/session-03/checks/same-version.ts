import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { tooBusy } from '../../shared/too-busy.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'same-version',
  property: 'MODE=cp: if two writes have the same version, all owners keep the same one',
  services: NODES,
  settings: { ...refusing, REPLICA_TIMEOUT_MS: '500', RECONCILE_MS: '200' },
  timeLimits: ['REPLICA_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('tie');
    const value = context.unique('only-at-node1');
    for (const to of ['node2', 'node3'])
      await context.proxy.intercept({ from: 'node1', to, contains: value, action: 'lose-request', times: 0 });
    const { status } = await store.put('node1', key, value);
    if (status !== 504) tooBusy(context, `The first write got a ${status} rather than a 504.`);
    await context.faults.isolate('node1');
    await store.write('node2', key, 'by the larger writer');
    await context.faults.heal();
    await store.expectHeld(NODES, key, 'by the larger writer');
  },
});
