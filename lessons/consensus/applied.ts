import type { CheckContext } from '../../src/verify/authoring.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { KeyValues } from './key-values.ts';
import type { Command } from './messages.ts';
import { RaftPeer } from './peer.ts';

/** Commits these commands as node1's leader. Then node1's copy must have these values; undefined is no key. */
export async function expectApplied(context: CheckContext, commands: Command[], copy: object): Promise<void> {
  const peer = await RaftPeer.meet(context);
  const entries = commands.map((command, n) => ({ index: n + 1, term: peer.term, command }));
  await peer.expectAccepted('committed entries', peer.end, entries, { leaderCommit: entries.length });
  for (const [key, value] of Object.entries(copy)) {
    await new KeyValues(context).expectLocal(
      [NODE_UNDER_TEST],
      key,
      value,
      `${entries.length} entries are committed`,
    );
  }
}
