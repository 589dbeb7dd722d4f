import type { Check, Trial } from '../../../src/verify/check.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, underNemesis } from '../../consensus/settings.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 10;

export const check: Check = {
  id: 'bad-day',
  promise:
    'Whatever happens to nodes and links, no term has two leaders, and in the end, all nodes follow the same one',
  hints: [
    'Several things went wrong, one after another. Which node forgot something, or acted on old news?',
    'Look at the votes in the timeline: who voted for whom, in which term, and what happened to that node in between?',
  ],
  chapter: 'consensus/13-raft-leader-election.md#one-vote-a-term',
  seeds: 2,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: underNemesis,
  async run(trial: Trial) {
    const cluster = new RaftCluster(trial, trial.services);
    const nemesis = new Nemesis(trial, cluster.nodes, { onRestart: (node) => cluster.status(node) });
    await nemesis.rage(FAULTS, 1.5 * ELECTION_MAX_MS);
    await nemesis.end();
    const { term } = await cluster.leader();
    await cluster.expectFigure3();
    trial.fact(`${cluster.nodes.length} nodes went through ${FAULTS} faults and ${term} terms`);
  },
};
