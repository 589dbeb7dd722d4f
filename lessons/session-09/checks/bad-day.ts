import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES, SIZES } from '../../consensus/nodes.ts';
import { electionMaxOf, TIME_LIMITS, underNemesis } from '../../consensus/settings.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 10;
const CLIENTS = 2;

export const check: Check = {
  id: 'bad-day',
  property: 'Whatever happens to nodes and links, what was committed stays, and all logs end up the same',
  hints: [
    'Follow the faults in the timeline. After one of them, did a node forget something, or act on old news?',
    'Find the entry in the timeline: which nodes had it on disk, who knew about that, and which leader came next?',
  ],
  chapter: 'consensus/14-log-replication.md#what-may-go-wrong',
  world: 'rough',
  deepSeeds: 28,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: SIZES,
  settings: underNemesis,
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context, context.services);
    if (context.turnsOn('nodes with different settings', 3)) {
      const settings = { ...context.settings, MAX_ENTRIES_PER_APPEND: '10' };
      for (const node of cluster.nodes.filter((_, n) => n % 2 === 0))
        await context.faults.restart(node, { settings });
    }
    const clients = startCommandClients(context, cluster.nodes, CLIENTS, { pauseMs: 50, timeoutMs: 500 });
    const nemesis = new Nemesis(context, cluster.nodes, {
      onRestart: (node) => cluster.status(node),
      ownPath: '/raft',
    });
    await nemesis.injectFaults(FAULTS, 1.5 * electionMaxOf(context));
    await nemesis.expectProgress('a command succeeds (or is redirected, and then succeeds)', async (node) => {
      if (!(await clients.sendVia(node))) return false;
      await cluster.applied(clients.acknowledged.at(-1)!.index, [node]);
      await cluster.expectCommittedIsFinal([node]);
      return true;
    });
    await nemesis.end();
    await clients.more(CLIENTS);
    await clients.stop();
    const log = await cluster.logsAgree();
    clients.expectLog(log);
    await cluster.expectCommittedIsFinal();
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    await cluster.expectFigure3();
    context.fact(
      `a test cluster of ${cluster.nodes.length} nodes went through ${FAULTS} faults, and kept ${clients.acknowledged.length} commands`,
    );
  },
};
