import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type Acknowledged, expectInLog } from '../../shared/acknowledged.ts';
import { killAll } from '../../shared/kill-all.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

const WRITES = 12;

export const check: Check = {
  id: 'promised-is-on-disk',
  property: 'Acknowledged writes are still there after all three nodes are killed at once',
  hints: [
    'A majority said that it has the entry. Where is the entry if all of them die a moment later?',
    'takeOver returns true only after log.sync, and write waits for leadership.store. Until then, the entry is only in memory.',
    "`log.append` and `log.merge` change only what's in memory. The leader counts its own copy, and a follower says yes, only after `await log.sync()`.",
  ],
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  live: 'real processes are killed, and their disks are real',
  worthKeeping:
    'It shows with real processes and disks that acknowledged writes survive when every node is killed.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const { node: leader, term } = await cluster.leader();
    const written: Acknowledged[] = [];
    for (let n = 0; n < WRITES; n++) {
      const key = context.unique('kept');
      const { version } = await store.write(leader, key, n);
      written.push({ key, value: n, index: version, step: store.lastWrite });
    }
    await killAll(context, NODES);
    await cluster.leader({ after: term });
    expectInLog(context, written, await cluster.logsAgree(), 'all logs after all nodes were killed');
    const { key, value } = written.at(-1)!;
    for (const node of NODES)
      await store.expectValue(node, key, value, 'written before all nodes were killed');
    context.fact(`${WRITES} writes were there after all three nodes were killed`);
  },
};
