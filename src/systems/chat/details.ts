import type { Said, Screen } from '../../simulator/browser/person.ts';
import type { WireMessage } from '../../stack/wire/protocol.ts';
import { parseBody } from '../message.ts';
import type { Asker } from '../system.ts';
import type { ChatDetails, ChatView } from './rooms.ts';

/** How many of the latest deliveries can matter. */
const LATEST = 20;

interface Sources {
  asker: Asker;
  servers: readonly string[];
  people: readonly string[];
  /** Everything that the nodes have sent. */
  sent: readonly WireMessage[];
}

/** Finds out which of the room's messages each server has, and what each person sees. */
export async function chatDetails(
  { rooms: [room] }: ChatView,
  { asker, servers, people, sent }: Sources,
): Promise<ChatDetails> {
  const { roomId, sequencer } = room ?? {};
  const copies = servers.map(async (server) => {
    const rooms = await asker.ask<{ roomId: string; sequenceNumber?: number }[]>(server, '/rooms');
    const last = rooms?.find((each) => each.roomId === roomId)?.sequenceNumber;
    return last === undefined ? [] : { server, last, early: earlyAt(server, last, sent) };
  });
  const screens = people.map(async (name) => {
    const screen = await asker.ask<Screen>(name, '/screen');
    return screen ? { name, ...screen } : [];
  });
  // Without a sequencer, only people keep messages.
  const kept = sequencer && (await asker.ask<Said[]>(sequencer, `/rooms/${roomId}/messages`));
  return {
    copies: (await Promise.all(copies)).flat(),
    people: (await Promise.all(screens)).flat(),
    kept: kept || [],
  };
}

/** The messages that have reached a server too early. It holds them without telling anyone. */
function earlyAt(server: string, last: number, sent: readonly WireMessage[]): number[] {
  const isDelivery = ({ path, to, deliveredAt }: WireMessage) =>
    path === '/_deliver' && to === server && deliveredAt !== null;
  const numbers = sent
    .filter(isDelivery)
    .slice(-LATEST)
    .flatMap(({ body }) => (Object(parseBody(body)) as { messages?: Said[] }).messages ?? [])
    .map(({ sequenceNumber }) => sequenceNumber);
  return numbers.filter((number) => number > last);
}
