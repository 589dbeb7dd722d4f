import type { Predict } from '../../src/verify/authoring.ts';
import { askWhoLeads, leaderOf, whoLeads } from '../shared/leader-predictions.ts';
import { Attempts, OUTAGES } from '../shared/outage.ts';

/** There's nothing to write yet, so this is only about leaders and terms. */
export const predictions: Predict = async (cluster) => {
  const before = await leaderOf(cluster);
  if (!before) return undefined;
  return {
    questions: [
      askWhoLeads(cluster),
      { ask: 'How long does the cluster go without a node that claims to be the leader?', options: OUTAGES },
      {
        ask: 'A second after the fault is undone, by how much has the term gone up?',
        options: ['not at all', 'by 1', 'by 2 or more'],
      },
    ],
    async measure(fault) {
      const looks = new Attempts(cluster, async () => (await leaderOf(cluster)) !== undefined);
      const from = Date.now();
      await fault.begin();
      await fault.lasts();
      const outage = looks.end(from);
      const leader = await leaderOf(cluster);
      await fault.end();
      await cluster.elapse(1_000);
      const term = (await leaderOf(cluster))?.term ?? before.term;
      const measured = `from ${before.term} to ${term}`;
      return [whoLeads(cluster, leader), outage, { option: Math.min(2, term - before.term), measured }];
    },
  };
};
