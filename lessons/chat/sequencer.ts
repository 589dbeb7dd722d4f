import type { CheckContext } from '../../src/verify/authoring.ts';
import { ChatClient } from './client.ts';
import type { Server } from './servers.ts';

const MAX_ROOMS = 40;

/**
 * Finds a room whose messages this server numbers. The proxy shows which server that is: if it's chat2, chat1
 * forwards messages with `/_publish`.
 *
 * @returns the room's name, and the number of its last message
 */
export async function roomOf(context: CheckContext, server: Server): Promise<{ room: string; last: number }> {
  const scout = await ChatClient.connect(context, 'chat1', 'scott');
  for (let n = 0; n < MAX_ROOMS; n++) {
    const room = context.unique('den');
    await scout.join(room);
    const { sequenceNumber: last } = await scout.say(room, 'which server numbers this?');
    const published = await context.proxy.messages({ from: 'chat1', to: 'chat2', path: '/_publish' });
    const sequencer = published.some(({ body }) => body.includes(`"${room}"`)) ? 'chat2' : 'chat1';
    if (sequencer !== server) continue;
    scout.socket.close();
    return { room, last };
  }
  return context.inconclusive(
    `None of ${MAX_ROOMS} rooms is numbered by ${server}.`,
    'Consistent hashing assigns each room to one server. The other server forwards messages for it with POST /_publish.',
  );
}
