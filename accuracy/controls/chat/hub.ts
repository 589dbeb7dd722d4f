// All rooms on this server, and what it tells the other servers about their users.

import { node } from '../shared/env.ts';
import { post } from '../shared/http.ts';
import { type Journal, openJournal } from '../shared/journal.ts';
import { Mirror, type Numbered, Original } from './feed.ts';
import type { Presence } from './model.ts';
import { sequencerOf } from './ring.ts';
import { Room } from './room.ts';
import { settings } from './settings.ts';

type Stored = Numbered | { start: number };

export class Hub {
  readonly rooms = new Map<string, Room>();
  readonly #journal: Journal<Stored>;
  readonly #reports = new Map<string, { version: number; expiry: NodeJS.Timeout }>();
  #version: number;

  constructor(journal: Journal<Stored>, start: number) {
    this.#journal = journal;
    // A clock can be set back, so each start gets a range of versions of its own instead.
    this.#version = start * 2 ** 32;
  }

  room(id: string): Room {
    const known = this.rooms.get(id);
    if (known) return known;
    const sequencer = sequencerOf(id);
    const room = new Room(
      id,
      sequencer === node.id ? new Original(this.#journal) : new Mirror(id, sequencer),
    );
    this.rooms.set(id, room);
    return room;
  }

  renewSubscriptions(): void {
    for (const room of this.rooms.values()) if (room.members.size > 0) void room.feed.refresh();
  }

  async report(): Promise<void> {
    const presence = [...this.rooms.values()].flatMap((room) => room.localPresence());
    const body = { server: node.id, version: ++this.#version, presence };
    await Promise.all(
      [...node.peers.keys()].map((peer) => post(peer, '/_presence', body, settings.publishTimeoutMs)),
    );
  }

  hear(server: string, version: number, presence: Presence[]): void {
    const last = this.#reports.get(server);
    if (last && version <= last.version) return;
    clearTimeout(last?.expiry);
    const expiry = setTimeout(() => this.#replaceUsers(server, []), settings.presenceTimeoutMs);
    this.#reports.set(server, { version, expiry });
    this.#replaceUsers(server, presence);
  }

  #replaceUsers(server: string, presence: Presence[]): void {
    const online = presence.filter(({ status }) => status === 'online');
    for (const { roomId } of online) this.room(roomId);
    for (const room of this.rooms.values()) {
      const users = online.filter(({ roomId }) => roomId === room.id);
      room.remote.set(server, users);
      room.announce();
    }
  }
}

export async function openHub(): Promise<Hub> {
  const { journal, records } = await openJournal<Stored>(node.dataDir);
  const start = records.filter((record) => 'start' in record).length + 1;
  journal.append({ start });
  await journal.synced();
  const hub = new Hub(journal, start);
  for (const record of records.filter((record) => 'message' in record)) {
    const { feed } = hub.room(record.message.roomId);
    if (feed instanceof Original) feed.restore(record);
  }
  return hub;
}
