/** What only a page knows about a chat: the people in its figure, and who has which of the room's messages. */
import type { ChatMessage, Screen } from '../../scenario/chat-screen.ts';
import { ROOM } from '../../scenario/chat-screen.ts';
import type { SimulatedService } from '../../simulator/runtime.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Log, LogEntry, Logs, Person } from '../display.ts';
import { parseMessage } from '../message.ts';
import type { Asker } from '../probe.ts';
import type { Inside } from '../system.ts';
import type { ChatDetails, ChatView } from './rooms.ts';

/** How many of the latest deliveries can matter. */
const LATEST = 20;

const LEGEND = { committed: 'has this message', differs: "doesn't have it" };

/** See `scenario/chat-screen.ts`. */
export function personAt(server: SimulatedService, name: string): SimulatedService {
  const { PORT, HEARTBEAT_MS = '' } = server.environment;
  const environment = { SERVER: `http://${server.name}:${PORT}`, HEARTBEAT_MS };
  return { name, command: ['person', name, ROOM], environment };
}

/** Finds out which of the room's messages each server has, and what each person sees. */
export async function findDetails({ rooms }: ChatView, asker: Asker, inside: Inside): Promise<ChatDetails> {
  const { roomId, sequencer } = rooms[0] ?? {};
  const copies = rooms.flatMap(({ server, sequenceNumber: last }) =>
    typeof last !== 'number' ? [] : { server, last, early: earlyAt(server, last, inside.messages()) },
  );
  const screens = inside.people.map(async ({ name }) => {
    const screen = await asker.ask<Screen>(name, '/screen');
    return screen ? { name, ...screen } : [];
  });
  // Without a sequencer, only people keep messages.
  const kept = sequencer && (await asker.ask<ChatMessage[]>(sequencer, `/rooms/${roomId}/messages`));
  return {
    copies,
    people: (await Promise.all(screens)).flat(),
    kept: kept || [],
  };
}

/** The messages that have reached a server too early. It holds them without telling anyone. */
function earlyAt(server: string, last: number, sent: readonly ProxyMessage[]): number[] {
  const isDelivery = ({ path, to, deliveredAt }: ProxyMessage) =>
    path === '/_deliver' && to === server && deliveredAt !== null;
  const numbers = sent
    .filter(isDelivery)
    .slice(-LATEST)
    .flatMap((message): ChatMessage[] => parseMessage(message).request.messages ?? [])
    .map(({ sequenceNumber }) => sequenceNumber);
  return numbers.filter((number) => number > last);
}

export function peopleIn({ details }: ChatView): Person[] {
  const states: Record<string, Person['state']> = { joined: 'connected', waiting: 'disconnected' };
  return (details?.people ?? []).map(({ name, state, present }) => ({
    name,
    state: states[state] ?? 'connecting',
    sees: present,
  }));
}

/** The room's latest messages, as each server and each person has them. @param count how many fit */
export function roomLogs({ copies, people, kept }: ChatDetails, count: number): Logs {
  const all = [...kept, ...people.flatMap(({ messages }) => messages)];
  const byNumber = new Map(all.map((message) => [message.sequenceNumber, message]));
  const newest = Math.max(0, ...byNumber.keys());
  const latest = [...byNumber.values()]
    .filter(({ sequenceNumber }) => sequenceNumber > newest - count)
    .sort((one, other) => one.sequenceNumber - other.sequenceNumber);
  const byOwner = new Map<string, Log>();
  const add = (name: string, entries: LogEntry[], words: string[] = []) =>
    byOwner.set(name, { label: `Messages at ${name}`, entries, words });
  for (const { server, last, early } of copies) {
    add(
      server,
      latest.map((message) =>
        entryOf(message, message.sequenceNumber <= last, early.includes(message.sequenceNumber)),
      ),
    );
  }
  for (const { name, messages, unsent } of people) {
    const seen = new Set(messages.map(({ sequenceNumber }) => sequenceNumber));
    const entries = latest.map((message) => entryOf(message, seen.has(message.sequenceNumber)));
    entries.push(...unsent.map((text) => ({ text, about: 'no ack', marks: [] })));
    add(
      name,
      entries,
      messages.map(({ sequenceNumber, content }) => `${sequenceNumber} ${content}`),
    );
  }
  return { byOwner, legend: LEGEND };
}

/** @param isHeld whether a server holds it until it has the ones before */
function entryOf(
  { sequenceNumber: number, userId, content }: ChatMessage,
  isThere: boolean,
  isHeld = false,
): LogEntry {
  if (isThere) return { text: content, about: `${number} ${userId}`, marks: ['committed'] };
  if (isHeld) return { text: content, about: `${number} held`, marks: [] };
  return { text: '–', about: `${number}`, marks: ['differs'] };
}
