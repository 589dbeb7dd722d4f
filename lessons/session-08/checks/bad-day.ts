import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES, SIZES } from '../../consensus/nodes.ts';
import { electionMaxOf, TIME_LIMITS, underNemesis } from '../../consensus/settings.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { Elections } from '../elections.ts';

const FAULTS = 10;

export const check: Check = {
  id: 'bad-day',
  property:
    'Whatever happens to nodes and links, no term has two leaders, and a healthy majority elects one and keeps it',
  hints: [
    'Follow the faults in the timeline. After one of them, did a node forget something, or act on old news?',
    'Look at the votes in the timeline: who voted for whom, in which term, and what happened to that node in between?',
  ],
  chapter: 'consensus/13-raft-leader-election.md#one-vote-a-term',
  world: 'rough',
  seeds: 2,
  deepSeeds: 21,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: SIZES,
  settings: underNemesis,
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context, context.services);
    const nemesis = new Nemesis(context, cluster.nodes, { onRestart: (node) => cluster.status(node) });
    const elections = new Elections(context, cluster);
    if (context.turnsOn('lonely starts', 3)) await elections.expectAllKeepTrying();
    if (context.turnsOn('different logs')) await elections.leaveLogsBehind();
    await elections.watch(async () => {
      await nemesis.injectFaults(FAULTS, 1.5 * electionMaxOf(context));
      await nemesis.expectProgress('a leader lasts', async (node, healthy) => {
        // That's a property of all healthy nodes together, so once is enough.
        if (node === healthy[0]) await elections.expectLastingLeader(healthy);
        return true;
      });
      await nemesis.end();
      if (context.turnsOn('long partitions', 3)) await elections.expectAllKeepTrying();
    });
    await cluster.leader();
    await cluster.expectFigure3();
    await elections.expectFair();
    context.fact(
      `a test cluster of ${cluster.nodes.length} nodes went through ${FAULTS} faults, and then agreed on a leader`,
    );
  },
};
