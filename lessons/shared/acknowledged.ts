import { type CheckContext, CLIENT, lookAt, type Step } from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import { entryWords, type Position, type WrittenEntry } from './position.ts';
import { sentEntries } from './sent-entries.ts';

/** A write that got a 200, and the log entry that the response named. */
export interface Acknowledged {
  key: string;
  value: unknown;
  index: number;
  /** Since session 9. */
  term?: number;
  /** The request, and its 200. */
  step: Step;
}

/**
 * Expects every acknowledged write to be in the log, at the index in its response.
 *
 * @param log a whole log, or the end of one
 */
export function expectInLog(
  context: CheckContext,
  acknowledged: readonly Acknowledged[],
  log: readonly WrittenEntry[],
  where: string,
): void {
  for (const { key, value, index, term, step } of acknowledged) {
    const entry = log[index - (log[0]?.index ?? 1)];
    const write = entry?.command ?? entry;
    const isThere = write?.key === key && write.value === value && (term ?? entry?.term) === entry?.term;
    context.expect(isThere, () => ({
      expected: `the write of ${key}, acknowledged as entry ${index}${term === undefined ? '' : ` of term ${term}`}, is that entry in ${where}`,
      seen: entry === undefined ? 'the log ends before it' : `entry ${index} is ${brief(entry)}`,
      impact: `the write of ${key} is acknowledged as entry ${index}, but the log has ${entry ? 'a different entry' : 'nothing'} there`,
      shownBy: [step, lookAt(CLIENT, `finds ${entryWords(index, entry)}`)],
      about: { values: [key], fields: { index } },
      evidence: [`writes acknowledged in total: ${acknowledged.length}`],
      conclusive: true,
    }));
  }
}

/**
 * Expects more than half of the nodes to have every acknowledged write in their logs. Call it right after all nodes have
 * restarted, when their logs are what was on their disks.
 */
export function expectOnDisks(
  context: CheckContext,
  acknowledged: readonly Acknowledged[],
  logs: readonly (readonly WrittenEntry[])[],
): void {
  for (const { key, index, step } of acknowledged) {
    const count = logs.filter((log) => (log[index - 1]?.command ?? log[index - 1])?.key === key).length;
    context.expect(count > logs.length / 2, () => ({
      expected: `more than half of ${logs.length} nodes had entry ${index}, the write of ${key}, on disk when a client got a 200 for it`,
      seen: `after the power failure, ${count === 1 ? 'only one node has' : count === 0 ? 'no node has' : `only ${count} nodes have`} it`,
      impact: `the write of ${key} is acknowledged, but after a power failure, no majority has it`,
      shownBy: [step, lookAt(CLIENT, `finds ${key} in ${count} of ${logs.length} logs`)],
      about: { values: [key], fields: { index } },
      conclusive: true,
    }));
  }
}

/**
 * Expects every node to have the entries that it has confirmed to a leader, unless a later leader may have replaced them.
 * Call it right after all nodes have restarted.
 *
 * @param path the path at which nodes receive messages from other nodes
 * @param logs the log of each node
 */
export async function expectConfirmedOnDisks(
  context: CheckContext,
  path: string,
  logs: ReadonlyMap<string, readonly Position[]>,
): Promise<void> {
  const sent = await sentEntries(context.proxy, path);
  for (const { entry, leader, acceptedBy } of sent) {
    const { index, term } = entry;
    if (sent.some(({ entry: other }) => other.index <= index && other.term > term)) continue;
    for (const node of acceptedBy) {
      context.expect(logs.get(node)![index - 1]?.term === term, {
        expected: `${node} had entry ${index} on disk when it confirmed it to ${leader}`,
        seen: "after the power failure, it doesn't have that entry",
        shownBy: [
          lookAt(node, `has ${entryWords(index, logs.get(node)![index - 1])}, but confirmed term ${term}`),
        ],
        about: { nodes: [node, leader], fields: { index } },
        hints: [
          "A leader counts a follower's yes as a copy on disk. Where was the entry when that response left?",
          'Every change to the log has to be saved before the response leaves, including one that replaces entries.',
        ],
        conclusive: true,
      });
    }
  }
}
