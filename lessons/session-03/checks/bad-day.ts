import type { Check, Trial } from '../../../src/verify/check.ts';
import { brief } from '../../shared/brief.ts';
import { type RunningClients, startClients } from '../../shared/clients.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { available, refusing } from '../settings.ts';

const FAULTS = 10;
const CLIENTS = 2;
const PAUSE_MS = 150;
const IMPATIENCE_MS = 600;
/** Only a few, so that most keys have no write with an unknown outcome. */
const WRITES_PER_KEY = 3;

/** Owners don't wait long for each other, and compare rarely, because that takes many messages. */
const quick = { REPLICA_TIMEOUT_MS: '250', RECONCILE_MS: '1000' } as const;

/** The values that a key can have. Only one client writes to it, one value at a time. null is a deletion. */
interface Possible {
  acknowledged: unknown;
  /** Writes that may have happened, or may still happen. */
  maybe: unknown[];
}

export const check: Check = {
  id: 'bad-day',
  promise: 'Whatever happens to nodes and links, all nodes end up with the last write that was acknowledged',
  hints: [
    'Several things went wrong, one after another. Which owner had the last write, and which one had something older?',
    'In mode cp, can two majorities have no node in common? In mode ap, does every owner keep the same one of two writes?',
  ],
  chapter: 'data-store/05-cap-theorem.md#risk',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  settings: { ...refusing, ...quick },
  async run(trial: Trial) {
    const nodes = trial.services;
    const mode = trial.random() < 0.5 ? refusing : available;
    if (mode === available) {
      const settings = { ...available, ...quick };
      await Promise.all(nodes.map((node) => trial.faults.restart(node, { settings })));
    }
    const keys = new Map<string, Possible>();
    const writers = startWriters(trial, nodes, keys);
    const nemesis = new Nemesis(trial, nodes, { ownPath: '/_replica' });
    await nemesis.rage(FAULTS, IMPATIENCE_MS);
    await nemesis.end();
    await writers.more(CLIENTS);
    await writers.stop();
    for (const [key, possible] of keys) await expectOneValue(trial, nodes, key, possible);
    trial.fact(
      `${nodes.length} nodes in mode ${mode.MODE} went through ${FAULTS} faults, and kept ${keys.size} keys`,
    );
  },
};

function startWriters(trial: Trial, nodes: readonly string[], keys: Map<string, Possible>): RunningClients {
  async function write(client: number, n: number): Promise<boolean> {
    const node = nodes[Math.floor(trial.random() * nodes.length)]!;
    const key = `x${client}.${Math.floor(n / WRITES_PER_KEY)}`;
    const possible = keys.get(key) ?? { acknowledged: null, maybe: [] };
    keys.set(key, possible);
    const value = trial.random() < 0.2 ? null : `${client}.${n}`;
    const options = { timeoutMs: IMPATIENCE_MS };
    const { response, silence } = await (value === null
      ? trial.node(node).try('DELETE', pathOf(key), undefined, options)
      : trial.node(node).try('PUT', pathOf(key), { value }, options));
    if (response) trial.expectStatus(response, [200, 503, 504], `a write of ${key} at ${node}`);
    if (response?.status === 200) possible.acknowledged = value;
    else if (response?.status !== 503 && silence?.kind !== 'refused') possible.maybe.push(value);
    return response?.status === 200;
  }
  return startClients(trial, CLIENTS, 'writes are acknowledged', write, PAUSE_MS);
}

/** Expects all nodes to return the same value, which must be a possible one. */
async function expectOneValue(
  trial: Trial,
  nodes: readonly string[],
  key: string,
  { acknowledged, maybe }: Possible,
): Promise<void> {
  const others = maybe.length > 0 ? `, or ${brief(maybe)}, whose outcome is unknown` : '';
  let seen: unknown[] = [];
  await trial.eventually(
    `after the faults, all nodes have the same value for ${key}: ${brief(acknowledged)}, which was acknowledged last${others}`,
    async () => {
      const responses = await Promise.all(nodes.map((node) => trial.node(node).call('GET', pathOf(key))));
      seen = responses.map(({ status, body }) =>
        status === 200 ? body?.value : status === 404 ? null : status,
      );
      const [first, ...rest] = seen;
      return rest.every((value) => value === first) && [acknowledged, ...maybe].includes(first);
    },
    {
      seen: () => nodes.map((node, n) => `${node}: ${brief(seen[n])}`).join(', '),
      damage: `the faults are over, but not every node has the last write of ${key}`,
      about: { nodes, values: [key] },
    },
  );
}
