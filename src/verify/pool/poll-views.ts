/**
 * A replay shows the system's view at each step. The steps are known only once a check has failed, so the run is
 * repeated, and this time, the nodes are polled. The run that's judged is never polled.
 */
import { EPOCH, type SimulatedCluster, type World } from '../../simulator/index.ts';
import type { BareStack } from '../../stack/bare-stack.ts';
import { type Asker, journalIn, type NodeState, number } from '../../systems/probe.ts';
import { systemNamed } from '../../systems/systems.ts';
import type { PolledView, Setup } from './jobs.ts';

/** A node that's syncing responds a little later. After this many virtual ms, it counts as silent. */
const RESPONSE_WITHIN_MS = 20;

interface Polled extends Pick<Setup, 'lesson'> {
  world: World;
  cluster: SimulatedCluster;
  stack: BareStack;
}

/** Waits for a step, and then asks the nodes with the same probe as live ones. @param at epoch ms */
export async function pollView(at: number, polled: Polled): Promise<PolledView> {
  const { world, cluster, stack, lesson } = polled;
  const { scheduler } = world;
  // The step has to be over, and some programs round the times of their traces down to whole ms.
  const afterMs = Number.isInteger(at) ? 1 : 0.01;
  await new Promise<void>((resolve) => {
    scheduler.after(at - EPOCH + afterMs - scheduler.now, undefined, resolve);
  });
  const asker: Asker = {
    ask: <T>(node: string, path: string) =>
      cluster.ask(stack.url(node), path, RESPONSE_WITHIN_MS) as Promise<T | undefined>,
  };
  const health = new Map<string, Record<string, unknown>>();
  const nodes = stack.services.map(async (name): Promise<NodeState[]> => {
    const { status } = await stack.state(name);
    if (status === 'absent') return [];
    const said = status === 'running' && (await asker.ask<Record<string, unknown>>(name, '/health'));
    if (!said) return [{ name, status, responds: false }];
    health.set(name, said);
    const { role, term } = said;
    return [
      { name, status, responds: true, ...(typeof role === 'string' && { role }), ...number('term', term) },
    ];
  });
  const probe = systemNamed(lesson.system).probe(lesson.number);
  const view = await probe.poll({
    nodes: (await Promise.all(nodes)).flat(),
    health,
    asker,
    journal: async (node) => journalIn(await stack.readData(node)),
  });
  return { type: 'system', at, view };
}
