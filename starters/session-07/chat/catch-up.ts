import type { Connection } from './connection.ts';
import type { Excerpt } from './message.ts';

/**
 * Adds a connection to a room. It gets the messages it missed, and then the new ones, without duplicates or
 * gaps. Every join gets the history as it was read, even an empty one. Resolves when that has been sent.
 *
 * @param register makes the connection a member, so that it gets all new messages in the room
 * @param readHistory returns the messages so far. If the room can't be read right now, it throws a FrameError
 * for the client
 * @param sendHistory sends them, and resolves when they have left this process
 * @throws whatever `readHistory` throws; the caller then undoes the join
 */
export async function catchUp(
  connection: Connection,
  roomId: string,
  register: () => void,
  readHistory: () => Promise<Excerpt>,
  sendHistory: (history: Excerpt) => Promise<void>,
): Promise<void> {
  // TODO(session 7): The client gets the history, and then every later message exactly once.
  // - A new message can arrive at any moment, even between two lines of your code.
  // - Afterward, no messages are held back, even if the history couldn't be read.
  // Helpers: register(), await readHistory(), and await sendHistory(<history>). connection.hold() keeps new
  // messages back, and connection.release(roomId, <sequenceNumber>) sends those that weren't in the history.
  throw new Error('not implemented: catch-up');
}
