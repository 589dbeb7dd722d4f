import { availableParallelism } from 'node:os';

/**
 * Does the work for every item, one on each processor at a time. If one fails, nothing new starts, but the others can
 * finish and clean up after themselves.
 */
export async function sideBySide<Item>(
  items: readonly Item[],
  work: (item: Item) => Promise<void>,
): Promise<void> {
  const left = [...items];
  const worker = async () => {
    try {
      for (let next = left.shift(); next !== undefined; next = left.shift()) await work(next);
    } finally {
      left.length = 0;
    }
  };
  const ended = await Promise.allSettled(Array.from({ length: availableParallelism() }, worker));
  for (const end of ended) if (end.status === 'rejected') throw end.reason;
}
