import type { Check, Trial } from '../../../src/verify/check.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues, pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { electing } from '../../store/settings.ts';

export const check: Check = {
  id: 'leader-sleeps',
  promise: 'A paused leader that was replaced wakes up and acknowledges nothing on its own',
  hints: [
    "A paused node doesn't notice that time has passed. What does it believe when it wakes up, and how does it find out the truth?",
    'takeOver refuses messages from an earlier term, and the response carries the later one. Then observeTerm makes the old leader step down.',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  settings: electing,
  async run(trial: Trial) {
    const cluster = new StoreCluster(trial);
    const store = new KeyValues(trial);
    const old = await cluster.leader();
    const key = trial.unique('sleepy');
    await trial.faults.pause(old.node);
    const late = trial.node(old.node).try('PUT', pathOf(key), { value: 'from the old leader' });
    const next = await cluster.successorOf(old);
    const { version } = await store.write(next.node, key, 'meanwhile');
    await trial.faults.resume(old.node);
    const { response } = await late;
    const log = await cluster.logsAgree();
    trial.expectEqual(
      log[version - 1]?.value,
      'meanwhile',
      `entry ${version} of all logs, acknowledged by ${next.node}`,
      { nodes: [old.node, next.node], fields: { index: version } },
    );
    if (response?.status === 200) {
      const entry = log[response.body?.version - 1];
      trial.expect(entry?.key === key && entry.value === 'from the old leader', {
        expected: `a write that ${old.node} acknowledged is in all logs`,
        seen: `it said version ${response.body?.version}, and that entry is ${JSON.stringify(entry)}`,
        about: { nodes: [old.node], fields: { index: response.body?.version } },
      });
    }
    const led = await cluster.leader();
    trial.expect(led.term > old.term, {
      expected: `a term later than ${old.term}, in which ${old.node} led`,
      seen: `${led.node} leads in term ${led.term}`,
      about: { nodes: [old.node, led.node], fields: { term: led.term } },
    });
    trial.fact(
      `${old.node} woke up in term ${old.term}, while ${next.node} led in ${next.term}; its write got ${response ? `a ${response.status}` : 'no response'}`,
    );
  },
};
