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
  // TODO(session 7):
  // - A room's numbers have no gaps and no duplicates, even if many drafts arrive at once.
  // - A repeated draft gets the message that it got the first time.
  // - A caller gets its message only once that's on disk.
  // Helpers: room.find(draft), room.lastNumber, newMessage(draft, <sequenceNumber>, timestamp),
  // room.append(<message>, draft.clientMessageId), and await room.sync(). Return the ChatMessage.
  throw new Error('not implemented: sequence');
}
