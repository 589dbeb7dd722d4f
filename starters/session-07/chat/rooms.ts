// @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-6

import type { Connection } from './connection.ts';

/** Which of this server's connections are in which room. */
export class Rooms {
  readonly #members = new Map<string, Set<Connection>>();

  /** The rooms that have members. */
  get roomIds(): string[] {
    return [...this.#members.keys()];
  }

  /** The connections in a room. */
  membersOf(roomId: string): Connection[] {
    return [...(this.#members.get(roomId) ?? [])];
  }

  /**
   * Adds a connection to a room. Doing it again changes nothing.
   *
   * @returns whether the user is new in the room: none of their connections was already there
   */
  join(connection: Connection, roomId: string): boolean {
    const wasThere = this.#hasUser(connection.userId, roomId);
    const members = this.#members.get(roomId) ?? new Set();
    this.#members.set(roomId, members.add(connection));
    connection.roomIds.add(roomId);
    return !wasThere;
  }

  /**
   * Removes a connection from a room.
   *
   * @returns whether the user has left the room: none of their other connections is still there
   */
  leave(connection: Connection, roomId: string): boolean {
    const members = this.#members.get(roomId);
    const wasThere = members?.delete(connection) === true;
    connection.roomIds.delete(roomId);
    if (members?.size === 0) this.#members.delete(roomId);
    return wasThere && !this.#hasUser(connection.userId, roomId);
  }

  #hasUser(userId: string, roomId: string): boolean {
    return this.membersOf(roomId).some((member) => member.userId === userId);
  }
}
