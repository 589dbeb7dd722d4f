// @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-6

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
  for (const member of members) {
    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);
    else member.sendLive(broadcast);
  }
}
