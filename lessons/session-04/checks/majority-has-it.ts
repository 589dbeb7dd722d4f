import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type Acknowledged, expectInLog } from '../../shared/acknowledged.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

const WRITES = 10;
/** A healthy majority responds sooner than this, even if a third node is slow, ms. */
const PROMPT_MS = 700;

export const check: Check = {
  id: 'majority-has-it',
  property:
    "An acknowledged write is on two of the three nodes, and an isolated third node doesn't slow it down",
  hints: [
    'Two of three nodes have the entry on disk. Is that enough to respond? Would one be?',
    'majorityIndex counts the leader, too. If you sort the three values from high to low, which one have two nodes reached? And does write wait for isSafe?',
    '`write` may return only once its own entry is committed. Count a follower only up to the last entry of a `Replicate` that it has accepted.',
  ],
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  worthKeeping:
    'It shows the rule of the majority on its own. The bugs behind a failure are caught earlier, by far-behind.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const { node: leader } = await cluster.leader();
    const [near, far] = without(leader) as [string, string];
    await context.faults.isolate(far);
    const written: Acknowledged[] = [];
    let slowest = 0;
    for (let n = 0; n < WRITES; n++) {
      const key = context.unique('m');
      const began = performance.now();
      const { version } = await store.write(leader, key, n);
      slowest = Math.max(slowest, performance.now() - began);
      written.push({ key, value: n, index: version, step: store.lastWrite });
      // What a node shows in /_log is on its disk.
      for (const node of [leader, near]) {
        const log = await cluster.log(node, version);
        expectInLog(context, written.slice(-1), log, `the log of ${node} at the moment of the response`);
      }
    }
    context.expect(slowest <= PROMPT_MS + context.slackMs, {
      expected: `with ${far} isolated, two of three nodes acknowledge a write within ${PROMPT_MS} ms`,
      seen: `it took ${Math.round(slowest)} ms`,
      about: { nodes: [far] },
      hints: [
        'Two of three nodes are a majority. What is the write still waiting for?',
        'Send a new entry to all followers at once, and count the copies after each response.',
      ],
    });
    await context.faults.heal();
    expectInLog(context, written, await cluster.logsAgree(), 'all logs after the network healed');
    context.fact(
      `${WRITES} writes, each on ${leader} and ${near} when it was acknowledged (at most ${Math.round(slowest)} ms)`,
    );
  },
};
