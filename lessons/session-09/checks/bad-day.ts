import type { Check, Trial } from '../../../src/verify/check.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, underNemesis } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 10;
const CLIENTS = 2;

export const check: Check = {
  id: 'bad-day',
  promise: 'Whatever happens to nodes and links, what was committed stays, and all logs end up the same',
  hints: [
    'Several things went wrong, one after another. Which node forgot something, or acted on old news?',
    'Find the entry in the timeline: which nodes had it on disk, who knew about that, and which leader came next?',
  ],
  chapter: 'consensus/14-log-replication.md#what-may-go-wrong',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: underNemesis,
  async run(trial: Trial) {
    const cluster = new RaftCluster(trial, trial.services);
    const clients = startCommandClients(trial, cluster.nodes, CLIENTS, { pauseMs: 50, timeoutMs: 500 });
    const nemesis = new Nemesis(trial, cluster.nodes, {
      onRestart: (node) => cluster.status(node),
      ownPath: '/raft',
    });
    await nemesis.rage(FAULTS, 1.5 * ELECTION_MAX_MS);
    await nemesis.end();
    await clients.more(CLIENTS);
    await clients.stop();
    const log = await cluster.logsAgree();
    expectInLog(trial, clients.acknowledged, log, 'all logs');
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    await cluster.expectFigure3();
    trial.fact(
      `${cluster.nodes.length} nodes went through ${FAULTS} faults, and kept ${clients.acknowledged.length} commands`,
    );
  },
};
