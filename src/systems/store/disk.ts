import type { Held } from '../key-value.ts';
import type { Fields } from '../message.ts';
import type { Reported } from '../probe.ts';
import { electionsIn, logIn } from '../replicated-log.ts';
import type { Inside, Inspector } from '../system.ts';
import type { ReplicasProbe, ReplicasView } from './replicas.ts';
import { RingProbe, type RingView } from './ring.ts';
import { put } from './values.ts';

/** Session 3. A node writes to its disk before it lists its keys, so asking it for them would change the run. */
export function ringInspector(inside: Inside): Inspector<RingView> {
  const heldBy = async (node: string) => entriesIn(await inside.journal(node));
  return {
    async poll(cluster) {
      const ask = <T>(node: string, path: string) =>
        path === '/_local' ? (heldBy(node) as Promise<T>) : cluster.asker.ask<T>(node, path);
      const view = await new RingProbe().poll({ ...cluster, asker: { ask } });
      for (const node of view.nodes) {
        node.held = await heldBy(node.name);
        node.keys = node.held.length;
      }
      return view;
    },
  };
}

/** Sessions 4 and 5: adds the values that each node has applied. */
export function replicasInspector(inside: Inside, newProbe: () => ReplicasProbe): Inspector<ReplicasView> {
  return {
    ...electionsIn(inside),
    async poll(cluster) {
      // A probe remembers entries, but a node in a figure can be restarted at any time.
      const view = await newProbe().poll({ ...cluster, journal: inside.journal });
      for (const node of view.nodes) node.held = appliedIn(await inside.journal(node.name), node.commitIndex);
      return view;
    },
  };
}

/** The content of `store.log`, which `solutions/store/partitioned/journal.ts` writes. */
function entriesIn(journal: readonly Fields[]): Held[] {
  const held = new Map<string, Held>();
  for (const { entry, dropped } of journal) {
    if (entry) put(held, entry, entry.version);
    if (dropped) held.delete(dropped);
  }
  return [...held.values()];
}

/**
 * The committed part of `replication.log`, which `solutions/store/replicated/journal.ts` writes.
 * @param commitIndex according to the node, because its disk can be behind. Undefined if the node can't respond
 */
function appliedIn(journal: readonly Fields[], commitIndex?: Reported): Held[] {
  const committed = commitIndex ?? journal.findLast((record) => 'commitIndex' in record)?.commitIndex ?? 0;
  const held = new Map<string, Held>();
  for (const entry of logIn(journal).slice(0, committed)) put(held, entry, entry.index);
  return [...held.values()];
}
