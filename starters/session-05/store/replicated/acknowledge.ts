import type { Leadership } from './leadership.ts';
import type { Ack } from './levels.ts';

/**
 * Waits until a write can be acknowledged. It's already on the leader's own disk.
 *
 * @param index of the entry that was written
 * @param ack what the client asked for: `one`, `majority`, or `all` nodes
 * @returns false if that took too long, or the leader was replaced
 */
export async function isAcknowledged(leadership: Leadership, index: number, ack: Ack): Promise<boolean> {
  // TODO(session 5): Which nodes must have the write if the client asked for one, majority, or all? Use
  // leadership to wait for them.
  // Helpers: await leadership.isOnMajority(index) and await leadership.isOnAll(index).
  throw new Error('not implemented: acknowledge');
}
