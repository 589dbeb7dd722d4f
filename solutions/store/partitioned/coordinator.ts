import { HttpError } from '../../shared/http-error.ts';
import { anyField, stringField } from '../../shared/json-body.ts';
import { gather } from '../gather.ts';
import type { Core } from './client-api.ts';
import { type Change, type Entry, parseEntry } from './entry.ts';
import type { Membership } from './membership.ts';
import { resolve } from './merge.ts';
import type { Network } from './messages.ts';
import type { Replica } from './replica.ts';
import type { Mode, StoreSettings } from './settings.ts';
import { ringIsChanging, unavailable } from './unavailable.ts';

/** How the owners of a key responded when they were asked for it. */
interface Replies {
  owners: readonly string[];
  /** The ones that responded. */
  reachable: readonly string[];
  /** What they hold. An owner that has never heard of the key holds nothing. */
  entries: readonly Entry[];
}

// ANCHOR: can-serve
/**
 * Whether a request can be served. `cp` would rather refuse than be wrong: any two requests that it serves
 * must have an owner in common. `ap` would rather be wrong than refuse. Neither refuses more often than it
 * has to.
 *
 * @param reachable how many of the key's owners have responded
 * @param owners how many owners the key has
 */
export function canServe(reachable: number, owners: number, mode: Mode): boolean {
  // @exercise 3 can-serve
  return mode === 'cp' ? reachable > owners / 2 : reachable > 0;
}
// ANCHOR_END: can-serve

/** Reads and writes a key on all of its owners. Any of them can do that; there's no leader. */
export class Coordinator implements Core {
  readonly #network: Network;
  readonly #settings: StoreSettings;
  readonly #membership: Membership;
  readonly #replica: Replica;
  readonly #timestamp: () => number;

  /** @param timestamp returns the wall-clock time for a write, in epoch ms */
  constructor(
    network: Network,
    settings: StoreSettings,
    membership: Membership,
    replica: Replica,
    timestamp: () => number,
  ) {
    this.#network = network;
    this.#settings = settings;
    this.#membership = membership;
    this.#replica = replica;
    this.#timestamp = timestamp;
  }

  // ANCHOR: quorum-read
  /**
   * Reads a key, and returns the best entry that its owners have, even if it's a deletion. Changes nothing.
   *
   * @returns undefined if the owners that respond have never heard of the key
   * @throws HttpError 503 `no_quorum` if too few owners respond
   */
  async read(key: string): Promise<Entry | undefined> {
    const replies = await this.#askOwners(key);
    // @exercise 3 can-serve
    const { reachable, owners } = replies;
    if (!canServe(reachable.length, owners.length, this.#settings.mode)) throw noQuorum(key, replies);
    // ~ if (replies.owners.length > 1) throw new Error('not implemented: can-serve');
    // @end
    return this.#best(replies.entries);
  }
  // ANCHOR_END: quorum-read

  // ANCHOR: quorum-write
  /**
   * Writes a key: asks the owners for the highest version, and then sends them the next one.
   *
   * @returns the new entry, once enough owners for the mode have it on disk
   * @throws HttpError 503 `no_quorum` if too few owners respond or the ring is changing, in which case none got
   * the write; 504 `timeout` if too few confirmed it, in which case those that got it keep it
   */
  async write(key: string, change: Change): Promise<Entry> {
    const replies = await this.#askOwners(key);
    // @exercise 3 can-serve
    const { reachable, owners } = replies;
    if (!canServe(reachable.length, owners.length, this.#settings.mode)) throw noQuorum(key, replies);
    const entry = this.#nextEntry(key, change, replies);
    const confirmed = await this.#tellOwners(entry, replies);
    // By now, an owner has the write, so the response can't promise that nothing happened.
    if (!canServe(confirmed, owners.length, this.#settings.mode)) throw unconfirmed(key, confirmed, owners);
    // ~ if (replies.owners.length > 1) throw new Error('not implemented: can-serve');
    // ~ const entry = this.#nextEntry(key, change, replies);
    // ~ await this.#tellOwners(entry, replies);
    // @end
    return entry;
  }
  // ANCHOR_END: quorum-write

  /** Whether this node owns the key. */
  serves(key: string): boolean {
    return this.#membership.ownersOf(key).includes(this.#network.nodeId);
  }

  /** The first owner that responds. Throws HttpError 503 `no_quorum` if none does. */
  async serverOf(key: string): Promise<string> {
    const owners = this.#membership.ownersOf(key);
    const answers = await gather(
      owners,
      (owner) => this.#ask(owner, key),
      (count) => count > 0,
    );
    const [first] = answers.keys();
    if (first === undefined) throw noQuorum(key, { owners, reachable: [], entries: [] });
    return first;
  }

  /** Message `read`: what this owner has for a key. It must be on disk first, because a crash must not undo it. */
  async onRead(data: Record<string, unknown>): Promise<{ entry: Entry | null }> {
    const key = stringField(data, 'key');
    this.#requireOwned(key);
    const entry = this.#replica.get(key) ?? null;
    await this.#replica.sync();
    return { entry };
  }

  /** Message `write`: this owner stores the entry. */
  async onWrite(data: Record<string, unknown>): Promise<Record<string, never>> {
    const entry = parseEntry(anyField(data, 'entry'));
    this.#requireOwned(entry.key);
    this.#requireSettledRing();
    this.#replica.store(entry);
    await this.#replica.sync();
    return {};
  }

  /** Asks all owners of a key. Mode `ap` waits for all of them, and `cp` only for a majority. */
  async #askOwners(key: string): Promise<Replies> {
    // Its new owners may already have switched, and accepted newer writes.
    if (this.#membership.isMoving(key)) this.#requireSettledRing();
    const owners = this.#membership.ownersOf(key);
    const ask = (owner: string) => this.#ask(owner, key);
    const answers = await gather(owners, ask, this.#enough(owners.length, owners.length));
    const entries = [...answers.values()].filter((entry) => entry !== undefined);
    return { owners, reachable: [...answers.keys()], entries };
  }

  async #ask(owner: string, key: string): Promise<Entry | undefined> {
    const message = { type: 'read', data: { key } };
    const { entry } = await this.#network.send(owner, message, this.#settings.replicaTimeoutMs);
    return (entry as Entry | null) ?? undefined;
  }

  /** Creates an entry that's newer than everything the owners reported. */
  #nextEntry(key: string, { value, deleted }: Change, { entries }: Replies): Entry {
    // This node may have received another write since it asked the owners.
    const mine = this.#replica.get(key);
    const known = mine === undefined ? entries : [...entries, mine];
    const version = 1 + Math.max(0, ...known.map((entry) => entry.version));
    const seen: Record<string, number> = {};
    for (const [node, highest] of known.flatMap((entry) => Object.entries(entry.seen))) {
      seen[node] = Math.max(seen[node] ?? 0, highest);
    }
    seen[this.#network.nodeId] = version;
    return { key, value, deleted, version, timestamp: this.#timestamp(), writer: this.#network.nodeId, seen };
  }

  /** Sends the entry to all owners, including those that didn't respond before. Returns how many have it on disk. */
  async #tellOwners(entry: Entry, { owners, reachable }: Replies): Promise<number> {
    this.#requireSettledRing();
    // The ring may have changed since the owners were asked.
    if (this.#membership.ownersOf(entry.key).join() !== owners.join())
      throw unavailable('The key has just moved.');
    // Write it to this node's own disk first. A writer that forgets what it told the others could use the
    // same version twice.
    this.#replica.store(entry);
    await this.#replica.sync();
    const message = { type: 'write', data: { entry } };
    const tell = async (owner: string) => {
      if (owner !== this.#network.nodeId)
        await this.#network.send(owner, message, this.#settings.replicaTimeoutMs);
    };
    const confirmations = await gather(owners, tell, this.#enough(owners.length, reachable.length));
    return confirmations.size;
  }

  /** Whether to stop waiting: after `most` responses, or in mode `cp` as soon as canServe returns true. */
  #enough(owners: number, most: number): (answers: number) => boolean {
    const { mode } = this.#settings;
    return (answers) => answers >= most || (mode === 'cp' && canServe(answers, owners, mode));
  }

  #best(entries: readonly Entry[]): Entry | undefined {
    const [first, ...others] = entries;
    return first && others.reduce((best, entry) => resolve(best, entry, this.#settings.mode), first);
  }

  /**
   * Throws HttpError 503 `no_quorum` if this node doesn't own the key. Nodes can briefly disagree about the
   * ring.
   */
  #requireOwned(key: string): void {
    if (this.serves(key)) return;
    const { epoch } = this.#membership.ring;
    throw unavailable(`${this.#network.nodeId} doesn't own "${key}" on its ring (epoch ${epoch}).`);
  }

  /** Throws HttpError 503 `no_quorum` while keys are being moved. */
  #requireSettledRing(): void {
    const { pending } = this.#membership;
    if (pending !== null) throw ringIsChanging(pending.startedBy);
  }
}

function noQuorum(key: string, { owners, reachable }: Replies): HttpError {
  const who = reachable.length === 0 ? 'none' : `only ${reachable.join(', ')}`;
  return unavailable(`Of the owners of "${key}" (${owners.join(', ')}), ${who} can be reached.`);
}

function unconfirmed(key: string, confirmed: number, owners: readonly string[]): HttpError {
  const message = `Only ${confirmed} of ${owners.length} owners confirmed "${key}". It may have been written.`;
  return new HttpError(504, 'timeout', message);
}
