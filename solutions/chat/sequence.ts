import { type ChatMessage, type Draft, newMessage } from './message.ts';
import type { NumberedRoom } from './numbered-room.ts';

// ANCHOR: sequence
/**
 * Gives a message the next number in its room. Runs only on the server that numbers the room's messages.
 *
 * @param timestamp epoch ms
 * @returns the message, once it's on disk. A repeated draft gets the same message as the first one
 * @throws whatever `room.sync` throws if the message can't be written
 */
export async function sequence(room: NumberedRoom, draft: Draft, timestamp: number): Promise<ChatMessage> {
  // @exercise 7 sequence
  let message = room.find(draft);
  if (message === undefined) {
    message = newMessage(draft, room.lastNumber + 1, timestamp);
    room.append(message, draft.clientMessageId);
  }
  // Wait even if the message isn't new, because it might not be on disk yet.
  await room.sync();
  return message;
}
// ANCHOR_END: sequence
