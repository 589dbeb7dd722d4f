import type { Held } from '../key-value.ts';
import type { SystemView } from '../systems.ts';

/** What's in an entry, in either of the store's journals. */
interface Entry {
  key: string | null;
  value: unknown;
  deleted: boolean;
  /** Session 3. */
  version?: number;
  /** From session 4 on. */
  index?: number;
}

/** A line of a journal. */
interface JournalRecord {
  entry?: Entry;
  dropped?: string;
  cutFrom?: number;
  commitIndex?: number;
}

/** What a node of session 3 holds: the content of `store.log`, which `solutions/store/partitioned/journal.ts` writes. */
export function entriesOnDisk(file: string): Held[] {
  const held = new Map<string, Held>();
  for (const { entry, dropped } of recordsIn(file)) {
    if (entry) put(held, entry, entry.version!);
    if (dropped) held.delete(dropped);
  }
  return [...held.values()];
}

/**
 * The values that a node of sessions 4 and 5 has applied: the committed part of `replication.log`, which
 * `solutions/store/replicated/journal.ts` writes.
 * @param commitIndex according to the node, because its disk can be behind. Undefined if the node can't respond
 */
export function appliedOnDisk(file: string, commitIndex?: number): Held[] {
  const log: Entry[] = [];
  let committed = 0;
  for (const { entry, cutFrom, commitIndex: noted = committed } of recordsIn(file)) {
    if (entry) log.push(entry);
    if (cutFrom) log.length = cutFrom - 1;
    committed = noted;
  }
  const held = new Map<string, Held>();
  for (const entry of log.slice(0, commitIndex ?? committed)) put(held, entry, entry.index!);
  return [...held.values()];
}

/** Adds to the store's view what each node holds. @param journalOf reads what a node has written to its disk */
export async function addHeld(view: SystemView, journalOf: (node: string) => Promise<string>): Promise<void> {
  if (view.kind === 'ring')
    for (const node of view.nodes) node.held = entriesOnDisk(await journalOf(node.name));
  if (view.kind === 'replicas')
    for (const node of view.nodes) node.held = appliedOnDisk(await journalOf(node.name), node.commitIndex);
}

function recordsIn(file: string): JournalRecord[] {
  const lines = file.split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as JournalRecord);
}

function put(held: Map<string, Held>, { key, value, deleted }: Entry, version: number): void {
  if (key === null) return;
  held.delete(key);
  if (!deleted) held.set(key, { key, value, version });
}
