import type { Check, Trial } from '../../../src/verify/check.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { expectFigure3 } from '../../shared/figure-3.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, underNemesis } from '../../store/settings.ts';
import { startWriters } from '../../store/writers.ts';

const FAULTS = 10;
const CLIENTS = 2;

export const check: Check = {
  id: 'bad-day',
  promise: 'Whatever happens to nodes and links, no acknowledged write is lost, and all logs end up the same',
  hints: [
    'Several things went wrong, one after another. Which node forgot something, or acted on old news?',
    'Find the entry in the timeline: which nodes had it on disk, and which leader came next?',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: underNemesis,
  async run(trial: Trial) {
    const cluster = new StoreCluster(trial, trial.services);
    const writers = startWriters(trial, cluster.nodes, CLIENTS, { pauseMs: 80, timeoutMs: 600 });
    const nemesis = new Nemesis(trial, cluster.nodes, { ownPath: '/_rpc' });
    await nemesis.rage(FAULTS, 1.5 * ELECTION_MAX_MS);
    await nemesis.end();
    await writers.more(CLIENTS);
    await writers.stop();
    expectInLog(trial, writers.acknowledged, await cluster.logsAgree(), 'all logs');
    await expectFigure3(trial, '/_rpc');
    trial.fact(
      `${cluster.nodes.length} nodes went through ${FAULTS} faults, and kept ${writers.acknowledged.length} writes`,
    );
  },
};
