import type { CheckContext } from '../../src/verify/authoring.ts';
import type { Message } from './cluster.ts';

/** How much later the second half of the peers responds to a pre-vote, ms. */
const SECOND_HALF_MS = 20;

/**
 * Waits until a peer should grant a pre-vote. Some nodes count only a yes in the term that they asked about. Others
 * would enter that term and give up, so they get their majority first, from peers that aren't in it yet.
 * @param peers all nodes that the checker plays
 * @returns the term to respond in
 */
export async function preVoteTerm(
  context: CheckContext,
  peers: readonly string[],
  { to, term }: Message,
): Promise<number> {
  const isBehind = peers.indexOf(to) < peers.length / 2;
  if (isBehind) return Math.max(0, term - 1);
  await context.elapse(SECOND_HALF_MS);
  return term;
}
