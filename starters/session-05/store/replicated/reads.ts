import type { Held, KeyValues } from './key-values.ts';
import type { Leadership } from './leadership.ts';
import type { Level } from './levels.ts';
import type { Quorum } from './quorum.ts';
import type { ReplicationSettings } from './settings.ts';
import { noQuorum } from './unavailable.ts';

/** Reads keys at the consistency level that the client asks for. */
export class Reads {
  readonly #keyValues: KeyValues;
  readonly #quorum: Quorum;
  readonly #settings: ReplicationSettings;
  readonly #leadership: () => Leadership | undefined;

  /** @param leadership returns this node's leadership while it leads */
  constructor(
    keyValues: KeyValues,
    quorum: Quorum,
    settings: ReplicationSettings,
    leadership: () => Leadership | undefined,
  ) {
    this.#keyValues = keyValues;
    this.#quorum = quorum;
    this.#settings = settings;
    this.#leadership = leadership;
  }

  /**
   * Reads a key.
   *
   * @param token the index of the last log entry that the client knows about; used only by level `session`
   * @returns undefined if this node can't guarantee this level, but the leader might
   * @throws HttpError 503 if no node can, as far as this one knows
   */
  read(key: string, level: Level, token: number): Promise<Held | undefined> {
    if (level === 'eventual') return this.eventual(key);
    if (level === 'session') return this.session(key, token);
    if (level === 'quorum') return this.quorum(key);
    return this.strong(key);
  }

  /** Whatever this node has applied, no matter how old it is. Asks no other node. */
  async eventual(key: string): Promise<Held> {
    // TODO(session 5): Return what this node has applied: this.#keyValues has it.
    // Helpers: this.#keyValues.get(key) returns a Held.
    throw new Error('not implemented: weak-reads');
  }

  /** Nothing older than what this client wrote or read. Waits a while for this node to catch up. */
  async session(key: string, token: number): Promise<Held | undefined> {
    // TODO(session 5): The client has seen the log up to the index token, and must never get anything older.
    // - This node serves the read if it has applied that much within this.#settings.sessionWaitMs.
    // - Otherwise, it returns undefined, which leaves the read to the leader.
    // Helpers: await this.#keyValues.applied.reaches(<index>, <timeoutMs>) says whether an index came in
    // time, and this.#keyValues.get(key) has the Held to return.
    throw new Error('not implemented: weak-reads');
  }

  /**
   * Nothing older than any write that was acknowledged before the read, without asking the leader. In any
   * majority, at least one node has that write in its log, even if it hasn't applied it yet. (Charapko and
   * others, Linearizable Quorum Reads in Paxos, 2019)
   */
  async quorum(key: string): Promise<Held> {
    const index = await this.#quorum.lastLogIndex();
    if (!(await this.#keyValues.applied.reaches(index, this.#settings.requestTimeoutMs))) {
      throw noQuorum(`A majority knows about entry ${index}, but it wasn't committed here in time.`);
    }
    return this.#keyValues.get(key);
  }

  /**
   * As if there were only one copy: nothing older than any write that was acknowledged before the read.
   * What the leader found out before the read arrived proves nothing.
   */
  async strong(key: string): Promise<Held | undefined> {
    // TODO(session 5): The value includes every write that any leader acknowledged before the read arrived.
    // - A node that doesn't lead returns undefined.
    // - A new leader might not know yet what earlier leaders acknowledged.
    // - A leader might have been replaced without noticing.
    // - A leader that can't rule out both throws noQuorum(message).
    // Helpers: this.#leadership() returns this node's leadership, or undefined if it doesn't lead. await
    // leadership.confirm() and await leadership.isReady() return true or false. this.#keyValues.get(key) has
    // the Held to return.
    throw new Error('not implemented: strong-read');
  }
}
