import type { Predict, ProbedCluster } from '../../src/verify/authoring.ts';
import { askWhoLeads, leaderIn, settledViewsOf, viewsOf, whoLeads } from '../shared/leader-predictions.ts';
import { Attempts, OUTAGES, outageOf } from '../shared/outage.ts';

const WHY = {
  outage:
    "Nothing tells the followers that their leader is gone, so they first wait for an election timeout, and then need a majority. A leader that's only cut off keeps claiming to lead for about as long.",
  term: "Every election begins a new term, whether or not anyone wins it. One is usually enough, but a split vote takes another, and a node that's cut off keeps trying.",
};

/** There's nothing to write yet, so this is only about leaders and terms. */
export const predictions: Predict = async (cluster) => {
  const before = leaderIn(await settledViewsOf(cluster));
  if (!before) return undefined;
  return {
    questions: [
      askWhoLeads(cluster, before),
      { ask: 'How long does the cluster go without a node that claims to be the leader?', options: OUTAGES },
      {
        ask: 'Once the fault is undone, what has happened to the term?',
        options: ["it's the same", "it's higher"],
      },
    ],
    async measure(fault) {
      const looks = new Attempts(cluster, () => anyClaimsToLead(cluster));
      const from = Date.now();
      await fault.begin();
      await fault.lasts();
      const gaps = looks.end(from);
      const leader = leaderIn(await viewsOf(cluster));
      const outage = outageOf(gaps, leader?.term === before.term ? undefined : 'election');
      await fault.end();
      const views = await settledViewsOf(cluster);
      const term = leaderIn(views)?.term ?? Math.max(before.term, ...views.map((view) => view.term));
      const measured = `from ${before.term} to ${term}`;
      return [
        whoLeads(before, leader),
        { ...outage, why: WHY.outage },
        { option: term > before.term ? 1 : 0, measured, why: WHY.term },
      ];
    },
  };
};

/** Resolves at the first such claim, because waiting for a paused node would look like time without a leader. */
function anyClaimsToLead(cluster: ProbedCluster): Promise<boolean> {
  const claims = cluster.running.map(async (name) => {
    const { response } = await cluster.node(name).try('GET', '/health');
    if (response?.body?.role !== 'leader') throw new Error(`${name} doesn't lead`);
    return true;
  });
  return Promise.any(claims).catch(() => false);
}
