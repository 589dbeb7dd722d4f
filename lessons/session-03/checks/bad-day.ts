import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { killAll } from '../../shared/kill-all.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { oneOf, shuffled } from '../../shared/rng.ts';
import { NODES } from '../../store/nodes.ts';
import { RingModel } from '../ring-model.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

const FAULTS = 10;
const CLIENTS = 2;
const PAUSE_MS = 150;
const FAULT_MS = 600;
const SKEWS_MS = [-5_000, -150, 0, 150, 5_000];
/** Several, because a node serves some keys itself, and forwards the others to different owners. */
const PROGRESS_KEYS = 3;
/** More writes of 1 MiB than fit into a message of the provided nodes. */
const BACKLOG = 5;

/** Owners don't wait long for each other, and compare rarely, because that takes many messages. */
const quick = { REPLICA_TIMEOUT_MS: '250', RECONCILE_MS: '1000', RING_TIMEOUT_MS: '2000' } as const;

export const check: Check = {
  id: 'bad-day',
  property: 'Whatever happens to nodes and links, all nodes end up with the last write that was acknowledged',
  hints: [
    'Which owners had the last write of the key, and did any have something older?',
    'In mode cp, can two majorities have no node in common? In mode ap, does every owner keep the same one of two writes?',
  ],
  chapter: 'data-store/05-cap-theorem.md#risk',
  world: 'rough',
  deepSeeds: 12,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: [2, 3, 3, 4, 5, 6],
  settings: { ...refusing, ...quick },
  timeLimits: ['REPLICA_TIMEOUT_MS', 'RING_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const nodes = context.services;
    const mode =
      context.turnsOn('nodes in mode ap', 3) || (!context.isDeep && context.random() < 0.5) ? 'ap' : 'cp';
    const replicas = context.turnsOn('other numbers of owners') ? oneOf(context, [1, 2, 4, 5, 7]) : 3;
    const skews = new Map(
      nodes.map((node) => [node, context.turnsOn('wrong clocks') ? oneOf(context, SKEWS_MS) : 0]),
    );
    if (context.isDeep || mode === 'ap') {
      const settings = { ...context.settings, MODE: mode, REPLICAS: String(replicas) };
      const restart = (node: string) =>
        context.faults.restart(node, { settings: { ...settings, CLOCK_SKEW_MS: String(skews.get(node)) } });
      await Promise.all(nodes.map(restart));
    }
    const model = new RingModel(context, { mode, replicas, skews });
    const clients = model.startClients(CLIENTS, context.turnsOn('busy clients') ? 30 : PAUSE_MS);
    if (context.turnsOn('lost copies', 3)) await loseCopies(context);
    const nemesis = new Nemesis(context, nodes, { ownPath: '/_replica' });
    await nemesis.injectFaults(FAULTS, FAULT_MS);
    const others = Math.min(replicas, nodes.length) - 1;
    const healthy = nodes.length - (mode === 'ap' ? others : Math.floor(others / 2));
    const keys = ['apple', ...model.keys].slice(-PROGRESS_KEYS);
    await nemesis.expectProgress(
      'reads and writes succeed',
      (node) => isServing(context, model, node, keys),
      {
        healthy,
      },
    );
    await clients.stop();
    await nemesis.end();
    for (const node of nodes) await model.insist({ node, key: 'last', writes: node });
    await model.expectSettled();
    if (context.turnsOn('changes of the ring')) {
      await model.changeRing(nodes.slice(1));
      await killAll(context, nodes);
      await model.expectSettled();
      await abandonChange(context, nodes[0]!, nodes.slice(1));
      for (const node of nodes) await model.insist({ node, key: 'last', writes: node });
    }
    const away = nodes[1]!;
    const large = Array.from({ length: 20 * BACKLOG }, (_, n) => `large-${n}`);
    const missed = large.filter((key) => model.ownersOf(key).includes(away)).slice(0, BACKLOG);
    await model.expectCatchUp(away, nodes[0]!, missed, async ({ key }) =>
      (await new Store(context).local(away)).has(key),
    );
    context.fact(
      `a test cluster of ${nodes.length} nodes in mode ${mode} went through ${FAULTS} faults, and served ${model.size} requests`,
    );
  },
};

/** Until the network heals, a majority of the nodes respond, but never get a value that the first client writes. */
async function loseCopies(context: CheckContext): Promise<void> {
  const nodes = context.services;
  for (const to of shuffled(context, nodes).slice(0, Math.floor(nodes.length / 2) + 1)) {
    for (const from of nodes.filter((node) => node !== to))
      await context.proxy.intercept({ from, to, contains: '"v1.', action: 'lose-request', times: 0 });
  }
  await context.elapse(FAULTS * FAULT_MS);
}

/** A node dies in the first round of a change. The nodes on the ring stay the same, so no key's owners depend on it. */
async function abandonChange(context: CheckContext, node: string, nodes: readonly string[]): Promise<void> {
  await context.faults.delay(FAULT_MS, node);
  const changing = context.node(node).try('PUT', '/_ring', { nodes });
  await context.elapse(1.5 * FAULT_MS);
  await context.faults.kill(node);
  await changing;
  await context.faults.heal();
  await context.faults.restart(node);
}

/** Reads before it writes, because an owner that has just come back is still behind. */
async function isServing(
  context: CheckContext,
  model: RingModel,
  node: string,
  keys: readonly string[],
): Promise<boolean> {
  for (const key of keys) {
    for (const what of [{}, { writes: context.unique('after') }]) {
      if (!(await model.send({ node, key, ...what }, context.scaleTimeout(5_000)))) return false;
    }
  }
  return true;
}
