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
  // TODO(session 6): Afterward, the connection is in none of its roomIds anymore, and each room that has lost
  // the user has been told once.
  // Helpers: announce(connection.userId, <roomId>), and rooms.leave(connection, <roomId>), which changes
  // connection.roomIds.
  throw new Error('not implemented: on-close');
}
