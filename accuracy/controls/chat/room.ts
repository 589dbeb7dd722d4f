// Who is in a room, here and on other servers. Presence frames are the difference between two looks at that.

import type { Feed } from './feed.ts';
import type { Presence } from './model.ts';

export type Member = { userId: string; lastSeen: number; send(frame: object): void };

export class Room {
  readonly id: string;
  readonly feed: Feed;
  readonly members = new Set<Member>();
  readonly remote = new Map<string, Presence[]>();
  /** Clients that are waiting for the history. Deliveries are already welcome on their behalf. */
  joining = 0;
  #announced = new Map<string, Presence>();

  constructor(id: string, feed: Feed) {
    this.id = id;
    this.feed = feed;
    feed.onMessage = (message) => this.#broadcast({ type: 'message', message });
  }

  get wanted(): boolean {
    return this.members.size + this.joining > 0;
  }

  localPresence(): Presence[] {
    return oncePerUser([...this.members].map((member) => this.#presenceOf(member)));
  }

  presence(): Presence[] {
    return oncePerUser([...this.localPresence(), ...[...this.remote.values()].flat()]);
  }

  remove(member: Member): void {
    // The offline frame should say when the user was last heard from, not when the user joined.
    if (this.members.delete(member)) this.#announced.set(member.userId, this.#presenceOf(member));
  }

  announce(): void {
    const before = this.#announced;
    const now = new Map(this.presence().map((user) => [user.userId, user]));
    this.#announced = now;
    for (const [userId, user] of before) {
      if (!now.has(userId)) this.#broadcast({ type: 'presence', ...user, status: 'offline' });
    }
    for (const [userId, user] of now) {
      if (!before.has(userId)) this.#broadcast({ type: 'presence', ...user });
    }
  }

  #presenceOf({ userId, lastSeen }: Member): Presence {
    return { userId, roomId: this.id, status: 'online', lastSeen };
  }

  #broadcast(frame: object): void {
    for (const member of this.members) member.send(frame);
  }
}

function oncePerUser(users: Presence[]): Presence[] {
  const latestLast = users.sort((a, b) => a.lastSeen - b.lastSeen);
  return [...new Map(latestLast.map((user) => [user.userId, user])).values()];
}
