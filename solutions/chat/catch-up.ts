import type { Connection } from './connection.ts';
import type { Excerpt } from './message.ts';

// ANCHOR: chat-catch-up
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
  // @exercise 7 catch-up
  connection.hold();
  register();
  let last = 0;
  try {
    const history = await readHistory();
    await sendHistory(history);
    last = history.sequenceNumber;
  } finally {
    connection.release(roomId, last);
  }
}
// ANCHOR_END: chat-catch-up
