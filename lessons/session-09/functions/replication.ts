/** What the follower's and the leader's side of replication share. */

import { int } from '../../shared/inputs.ts';

export const file = 'consensus/replication';

export const fromAnEarlierTerm = int(0, 6).map((chance) => chance === 0);

/**
 * For many indexes, Raft allows a whole range, and correct solutions choose differently. A view shows every number in
 * that range as `usual`, so only one outside of it makes a difference.
 */
export function anyIn([least, most]: readonly [number, number], index: number, usual: number): number {
  return index >= least && index <= most ? usual : index;
}
