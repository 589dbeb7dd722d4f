import type { Check, Trial } from '../../../src/verify/check.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startLedgerClients } from '../../consensus/ledger.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, underNemesis } from '../../consensus/settings.ts';
import { everyKindOfRequest } from '../../consensus/workload.ts';
import { startRecordedClients } from '../../shared/histories.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 8;
const CLIENTS = 2;
const KEYS = 2;
const PAUSE_MS = 80;

export const check: Check = {
  id: 'bad-day',
  promise:
    'Whatever happens to nodes and links, the store behaves like a single copy, and repeated requests take effect once',
  hints: [
    'Several things went wrong, one after another. Which node forgot something, or acted on old news?',
    "Which node sent the wrong response? What hadn't it heard about yet, and how could it have found out?",
  ],
  chapter: 'consensus/15-consensus-system.md#as-if-there-were-one',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: underNemesis,
  async run(trial: Trial) {
    const cluster = new RaftCluster(trial, trial.services);
    const { nodes } = cluster;
    const ledger = startLedgerClients(trial, nodes, CLIENTS, PAUSE_MS);
    const others = startRecordedClients(trial, nodes, everyKindOfRequest(), {
      clients: CLIENTS,
      keys: KEYS,
      pauseMs: PAUSE_MS,
    });
    const nemesis = new Nemesis(trial, nodes, {
      onRestart: (node) => cluster.status(node),
      ownPath: '/raft',
    });
    await nemesis.rage(FAULTS, 1.5 * ELECTION_MAX_MS);
    await nemesis.end();
    await Promise.all([ledger.more(CLIENTS), others.more(CLIENTS)]);
    await Promise.all([ledger.stop(), others.stop()]);
    const operations = (await ledger.expectOnce()) + (await others.expectLinearizable());
    await cluster.logsAgree();
    await cluster.expectFigure3();
    trial.fact(`${nodes.length} nodes went through ${FAULTS} faults and ${operations} operations`);
  },
};
