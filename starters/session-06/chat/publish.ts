import type { Broadcast, Connection } from './connection.ts';

/**
 * Sends something to everyone in a room, without waiting for anyone. Whatever a member doesn't read in time
 * piles up in this process, so there's a limit.
 *
 * @param maxBufferBytes a member is too slow if more bytes than this are waiting to be sent to it
 * @param giveUp what to do with such a member
 */
export function publish(
  members: readonly Connection[],
  broadcast: Broadcast,
  maxBufferBytes: number,
  giveUp: (slow: Connection) => void,
): void {
  // TODO(session 6): Every member gets the broadcast, except those that are already too slow: the server
  // gives up on them, and sends them nothing more. No member holds up another.
  // Helpers: for each member, member.sendLive(broadcast), member.bufferedBytes(), and giveUp(member).
  throw new Error('not implemented: publish');
}
