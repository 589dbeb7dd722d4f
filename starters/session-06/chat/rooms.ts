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
    // TODO(session 6): Afterward, #members and connection.roomIds both know that the connection is in the
    // room, which might not have existed before. A user can have several connections.
    // Helpers: this.#members and this.#hasUser(connection.userId, roomId).
    throw new Error('not implemented: join-leave');
  }

  /**
   * Removes a connection from a room.
   *
   * @returns whether the user has left the room: none of their other connections is still there
   */
  leave(connection: Connection, roomId: string): boolean {
    // TODO(session 6): Afterward, neither #members nor connection.roomIds has the connection in this room,
    // and an empty room takes up no memory. If the connection wasn't there, no user has left.
    // Helpers: this.#members and this.#hasUser(connection.userId, roomId).
    throw new Error('not implemented: join-leave');
  }

  #hasUser(userId: string, roomId: string): boolean {
    return this.membersOf(roomId).some((member) => member.userId === userId);
  }
}
