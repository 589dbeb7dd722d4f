import type { ChatMessage, Screen } from '../../scenario/chat-screen.ts';
import { type SystemTable, shortenAmong, UNKNOWN } from '../display.ts';
import { type Asker, type PolledCluster, type Probe, type Reported, reported } from '../probe.ts';

/** Sessions 6 and 7. */
export interface ChatView {
  kind: 'chat';
  /** Each room once for each server that has it, because their views can differ. */
  rooms: RoomView[];
  /** The servers that haven't listed their rooms. */
  unknown: string[];
  /** How many more rooms there are. */
  leftOut: number;
  /** Only a page knows them. */
  details?: ChatDetails;
}

/** A room as one server sees it. Whatever it hasn't said is absent, and before session 7, it numbers nothing. */
interface RoomView {
  roomId: string;
  server: string;
  /** The server that numbers its messages. */
  sequencer?: string;
  sequenceNumber?: Reported;
  present?: { userId: string; status: string }[];
}

/** A room's messages, as each server and each person has them. */
export interface ChatDetails {
  /** The servers that keep the room's messages, each with the number of the last one. */
  copies: {
    server: string;
    last: number;
    /** The numbers of messages that it holds until it has the ones before. */
    early: number[];
  }[];
  /** What each person sees. */
  people: (Screen & { name: string })[];
  /** The messages that the room's sequencer has. */
  kept: ChatMessage[];
}

interface Room {
  roomId: string;
  users: number;
  sequenceNumber?: number;
  sequencer?: string;
}

const MAX_ROOMS = 4;

/** How many people a row names, and how many characters of a name it shows. */
const MAX_PEOPLE = 4;
const NAME_LENGTH = 16;

/** The rooms with the most people, as each server sees them. */
export class ChatProbe implements Probe<ChatView> {
  readonly askGivenCodeOnly = true;

  async poll({ nodes, asker }: PolledCluster): Promise<ChatView> {
    const asking = nodes.map(async ({ name: server, responds }) => {
      const rooms = responds ? await asker.ask<Room[]>(server, '/rooms') : undefined;
      return { server, rooms: Array.isArray(rooms) ? rooms : undefined };
    });
    const lists = await Promise.all(asking);
    const all = lists.flatMap(({ server, rooms }) => rooms?.map((room) => ({ ...room, server })) ?? []);
    const ids = new Set(all.toSorted((one, other) => other.users - one.users).map(({ roomId }) => roomId));
    const shownIds = [...ids].slice(0, MAX_ROOMS).sort();
    const shown = shownIds.flatMap((id) => all.filter(({ roomId }) => roomId === id));
    return {
      kind: 'chat',
      rooms: await Promise.all(shown.map((room) => withPeople(room, asker))),
      unknown: lists.filter(({ rooms }) => !rooms).map(({ server }) => server),
      leftOut: ids.size - shownIds.length,
    };
  }
}

async function withPeople(room: Room & { server: string }, asker: Asker): Promise<RoomView> {
  const { roomId, server, sequencer, sequenceNumber } = room;
  const path = `/rooms/${encodeURIComponent(roomId)}/presence`;
  // In a URL, such a name is a step to another path, and the refusal would count for all rooms.
  const hasPath = roomId !== '.' && roomId !== '..';
  const present = hasPath && (await asker.ask<RoomView['present']>(server, path, 'presence'));
  return {
    roomId: String(roomId),
    server,
    ...(sequencer && { sequencer }),
    ...reported('sequenceNumber', sequenceNumber),
    ...(Array.isArray(present) && { present: present.map(({ userId, status }) => ({ userId, status })) }),
  };
}

export function chatTable({ rooms, unknown, leftOut }: ChatView): SystemTable {
  const ids = rooms.map(({ roomId }) => roomId);
  const isNumbered = rooms.some(({ sequencer }) => sequencer);
  const rows = rooms.map(({ roomId, server, sequencer = UNKNOWN, sequenceNumber = UNKNOWN, present }) => [
    `${shortenAmong(roomId, ids, NAME_LENGTH)} at ${server}`,
    ...(isNumbered ? [sequencer, sequenceNumber] : []),
    present ? peopleWords(present) : UNKNOWN,
  ]);
  const about: string[] = [];
  if (unknown.length > 0) about.push(`The rooms at ${unknown.join(' and ')} are unknown.`);
  else if (rows.length === 0) about.push('There are no rooms.');
  if (leftOut > 0) about.push(`There are ${MAX_ROOMS + leftOut} rooms in all.`);
  return {
    title: 'Rooms, as each server sees them',
    about: about.join(' '),
    heads: ['Room', ...(isNumbered ? ['Sequencer', 'Messages'] : []), 'People'],
    rows,
  };
}

function peopleWords(present: NonNullable<RoomView['present']>): string {
  const names = present.map(({ userId, status }) => (status === 'online' ? userId : `${userId} (${status})`));
  const more = names.splice(MAX_PEOPLE).length;
  if (more > 0) names.push(`${more} more`);
  return names.join(', ') || 'nobody';
}
