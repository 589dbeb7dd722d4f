/** What a poll says about the rules of Raft's logs. */
import { type Claim, commitClaim, committedEntry } from '../claims.ts';
import type { Violation } from '../display.ts';
import { isCommitted, type RaftView } from './status.ts';

/** A log is read after its commit index, and a committed entry never changes, so these entries are all committed. */
export function commitClaims({ nodes }: RaftView): Claim[] {
  return nodes.flatMap((node) =>
    (node.entries ?? [])
      .filter((entry) => entry.index === entry.position && isCommitted(entry, node))
      .map(({ position, term, command }) =>
        commitClaim(committedEntry(position, term, command), { node: node.name, at: position }),
      ),
  );
}

/** In one response to `GET /log`, each index is one more than the one before. */
export function indexesOutOfOrder({ nodes }: RaftView): Violation[] {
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
      chapter: 'consensus/14-log-replication.md#repairing-a-log',
      places: jumps.map(({ node, entry }) => ({ node, at: entry.position })),
    },
  ];
}
