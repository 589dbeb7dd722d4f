// @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-6

import type { Connection } from './connection.ts';
import type { Rooms } from './rooms.ts';

/**
 * Called when a connection has ended, for whatever reason. Removes it from all its rooms, and tells the
 * remaining members who is gone. A user who has another connection in a room isn't gone.
 *
 * @param announce tells everyone in a room whether a user is still in it
 */
export function onClose(
  connection: Connection,
  rooms: Rooms,
  announce: (userId: string, roomId: string) => void,
): void {
  for (const roomId of [...connection.roomIds]) {
    if (rooms.leave(connection, roomId)) announce(connection.userId, roomId);
  }
}
