import type { Check, Trial } from '../../../src/verify/check.ts';
import { type RunningClients, startClients } from '../../shared/clients.ts';
import { expectFigure3 } from '../../shared/figure-3.ts';
import { startRecordedClients } from '../../shared/histories.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { Guarantees } from '../../store/guarantees.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, underNemesis } from '../../store/settings.ts';
import { strongWorkload } from '../../store/workload.ts';

const FAULTS = 10;
const CLIENTS = 2;
const KEYS = 2;
const PAUSE_MS = 80;
const IMPATIENCE_MS = 600;

export const check: Check = {
  id: 'bad-day',
  promise:
    'Whatever happens to nodes and links, strong reads see a single copy, and a session never goes back in time',
  hints: [
    "Several things went wrong, one after another. Which node responded, and what hadn't it heard about yet?",
    'For a strong read, look at what the leader confirms after the read arrives. For a session, look at how far the node has applied the log.',
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: underNemesis,
  async run(trial: Trial) {
    const cluster = new StoreCluster(trial, trial.services);
    const { nodes } = cluster;
    const traveler = startTraveler(trial, nodes);
    const others = startRecordedClients(trial, nodes, strongWorkload, {
      clients: CLIENTS,
      keys: KEYS,
      pauseMs: PAUSE_MS,
    });
    const nemesis = new Nemesis(trial, nodes, { ownPath: '/_rpc' });
    await nemesis.rage(FAULTS, 1.5 * ELECTION_MAX_MS);
    await nemesis.end();
    await Promise.all([traveler.more(2), others.more(CLIENTS)]);
    await Promise.all([traveler.stop(), others.stop()]);
    const operations = await others.expectLinearizable();
    await cluster.logsAgree();
    await expectFigure3(trial, '/_rpc');
    trial.fact(`${nodes.length} nodes went through ${FAULTS} faults and ${operations} operations`);
  },
};

/**
 * Starts a client that writes and reads one key. It uses a different node each time, and always sends its
 * session token.
 */
function startTraveler(trial: Trial, nodes: readonly string[]): RunningClients {
  const guarantees = new Guarantees(trial, 'the traveler');
  const key = trial.unique('diary');
  let token: string | undefined;
  async function request(_client: number, n: number): Promise<boolean> {
    const node = nodes[Math.floor(trial.random() * nodes.length)]!;
    const options = { timeoutMs: IMPATIENCE_MS, headers: token ? { 'x-session-token': token } : {} };
    const isWrite = n % 2 === 1;
    const { response } = isWrite
      ? await trial.node(node).try('PUT', pathOf(key), { value: n }, options)
      : await trial.node(node).try('GET', `${pathOf(key)}?consistency=session`, undefined, options);
    if (!response) return false;
    trial.expectStatus(
      response,
      [200, 404, 503, 504],
      `request ${n} of a client with a session, at ${node},`,
    );
    if (response.status >= 500) return false;
    if (isWrite) guarantees.wrote(key, response.body?.version);
    else guarantees.read(key, response.body?.version, `at ${node}, with the token ${token}`);
    token = response.headers['x-session-token'] ?? token;
    return true;
  }
  return startClients(trial, 1, 'requests of a session succeed', request, PAUSE_MS);
}
