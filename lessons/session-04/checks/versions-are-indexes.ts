import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';
import { startWriters } from '../../store/writers.ts';

const WRITES = 60;

export const check: Check = {
  id: 'versions-are-indexes',
  property: 'Each write is an entry in one log, and its version is the index of that entry',
  hints: [
    'Clients ask any node, and many write at once. Which node puts their writes in one order, and what do the others do with a request?',
    'Only the leader appends. Which entry does write report: the one it appended, or the last one in the log by then?',
    "Both `write` and `read` are called on followers, too. And after an `await`, the last entry of the log can belong to another client's write.",
  ],
  chapter: 'data-store/06-replication.md#one-list',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const { node: leader } = await cluster.leader();
    const key = context.unique('twice');
    const first = await store.write('node1', key, 1);
    const second = await store.write('node2', key, 2);
    context.expect(second.version > first.version, {
      expected: `the second write of ${key} has a larger version than ${first.version}`,
      seen: `${second.version}`,
    });
    for (const node of NODES) {
      const read = await store.read(node, key);
      context.expectEqual(read.version, second.version, `the version that GET /${key} at ${node} returns`);
    }
    const writers = startWriters(context, NODES, 8);
    await writers.more(WRITES);
    await writers.stop();
    const log = await cluster.logsAgree();
    expectInLog(context, writers.acknowledged, log, 'all logs');
    context.fact(
      `${writers.acknowledged.length} writes from 8 clients, ordered by ${leader}, and the same in three logs`,
    );
  },
};
