import { step } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check = step({
  id: 'own-disk-first',
  promise: "A node that dies in the middle of a write doesn't use that version again",
  services: NODES,
  settings: refusing,
  async run(trial) {
    const store = new Store(trial);
    await trial.faults.isolate('node3');
    trial.virtual?.slowDisk('node1', 250);
    let isOver = false;
    const first = trial
      .node('node1')
      .try('PUT', '/color', { value: 'blue' })
      .finally(() => {
        isOver = true;
      });
    while (!isOver && !(await store.local('node2')).has('color')) await trial.elapse(1);
    await trial.faults.kill('node1');
    await first;
    const sent = (await store.local('node2')).get('color');
    trial.virtual?.slowDisk('node1', 0);
    await trial.faults.heal();
    await trial.faults.isolate('node2');
    await trial.faults.restart('node1');
    const { version } = await store.write('node1', 'color', 'red');
    trial.expect(version !== sent?.version, {
      expected: `node1 gives "red" another version than "blue", which it sent to node2 before it was killed`,
      seen: `both have version ${version}`,
    });
  },
});
