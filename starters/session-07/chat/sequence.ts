import { type ChatMessage, type Draft, newMessage } from './message.ts';
import type { NumberedRoom } from './numbered-room.ts';

/**
 * Gives a message the next number in its room. Runs only on the server that numbers the room's messages.
 *
 * @param timestamp epoch ms
 * @returns the message, once it's on disk. A repeated draft gets the same message as the first one
 * @throws whatever `room.sync` throws if the message can't be written
 */
export async function sequence(room: NumberedRoom, draft: Draft, timestamp: number): Promise<ChatMessage> {
  // TODO(session 7): Is the draft already known (room.find)? If not, create a newMessage with the number
  // after lastNumber, and append it. When can you say "done"? Nothing may come between reading the number and
  // appending the message.
  throw new Error('not implemented: sequence');
}
