/** The rules of Raft's logs that a single poll can show to be broken. */
import type { Violation } from '../display.ts';
import { isCommitted, isSameEntry, type RaftNode, type RaftView } from './status.ts';

export function logViolations({ nodes }: RaftView): Violation[] {
  return [...committedDifferently(nodes), ...indexesOutOfOrder(nodes)];
}

/**
 * State Machine Safety (figure 3 of the Raft paper). A log is read after its commit index, and a committed entry never
 * changes, so it doesn't matter when each node answered.
 */
function committedDifferently(nodes: readonly RaftNode[]): Violation[] {
  const committed = nodes.flatMap((node) =>
    (node.entries ?? [])
      .filter((entry) => entry.index === entry.position && isCommitted(entry, node))
      .map((entry) => ({ node: node.name, entry })),
  );
  const rivalOf = ({ entry }: (typeof committed)[number]) =>
    committed.find((other) => other.entry.position === entry.position && !isSameEntry(other.entry, entry));
  const disputed = committed.filter(rivalOf).sort((one, other) => one.entry.position - other.entry.position);
  const [first] = disputed;
  if (!first) return [];
  return [
    {
      text: `${first.node} and ${rivalOf(first)!.node} have committed different entries at index ${first.entry.position}.`,
      places: disputed.map(({ node, entry }) => ({ node, at: entry.position })),
    },
  ];
}

/** In one response to `GET /log`, each index is one more than the one before. */
function indexesOutOfOrder(nodes: readonly RaftNode[]): Violation[] {
  const jumps = nodes.flatMap(({ name: node, entries = [] }) =>
    entries.slice(1).flatMap((entry, at) => {
      const before = entries[at]!.index;
      const areNumbers = typeof before === 'number' && typeof entry.index === 'number';
      return areNumbers && entry.index !== before + 1 ? { node, entry, before } : [];
    }),
  );
  const [first] = jumps;
  if (!first) return [];
  return [
    {
      text: `In ${first.node}'s log, index ${first.entry.index} comes after index ${first.before}.`,
      places: jumps.map(({ node, entry }) => ({ node, at: entry.position })),
    },
  ];
}
