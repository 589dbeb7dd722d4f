import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError } from '../../shared/http-error.ts';
import { anyField, stringField } from '../../shared/json-body.ts';
import { NoAnswer } from '../../shared/rpc-client.ts';
import { Arcs } from './arcs.ts';
import { type Entry, parseEntry, stampOf } from './entry.ts';
import { type Membership, parseRing } from './membership.ts';
import type { Network } from './messages.ts';
import type { Replica } from './replica.ts';
import type { RingState } from './ring.ts';
import type { StoreSettings } from './settings.ts';

/** How many stamps fit in one message. */
const STAMPS_AT_ONCE = 500;
/** How many bytes of entries fit in one message, unless a single entry is larger. */
const BYTES_AT_ONCE = 256 * 1024;

/**
 * Keeps owners up to date: regularly compares this node's entries with those of the other nodes, and sends
 * them what they missed. (Anti-entropy.)
 */
export class Reconciler {
  readonly #network: Network;
  readonly #settings: StoreSettings;
  readonly #membership: Membership;
  readonly #replica: Replica;
  readonly #stopping = new AbortController();
  readonly #arcs: Arcs;

  constructor(network: Network, settings: StoreSettings, membership: Membership, replica: Replica) {
    this.#network = network;
    this.#settings = settings;
    this.#membership = membership;
    this.#replica = replica;
    this.#arcs = new Arcs(network, membership, replica);
  }

  /** Keeps comparing until it's stopped. */
  async run(): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      await sleep(this.#settings.reconcileMs, undefined, { signal }).catch(() => undefined);
      if (signal.aborted) return;
      try {
        await Promise.all(this.#network.peers.map((peer) => this.#compareWith(peer)));
        await this.handOver();
      } catch (error) {
        // There's no request to respond to. The next round tries again.
        console.error(error);
      }
    }
  }

  stop(): void {
    this.#stopping.abort();
  }

  // ANCHOR: reconcile
  /**
   * Sends the peer the entries that it should have but missed. In its own round, the peer sends what this
   * node missed.
   */
  async #compareWith(peer: string): Promise<void> {
    try {
      const arcs = await this.#exchangeSums(peer);
      const entries = this.#arcs.sharedWith(peer, arcs);
      for (const some of inBatches(entries, STAMPS_AT_ONCE, () => 1)) {
        const stamps = some.map((entry) => [entry.key, stampOf(entry)]);
        const { wanted } = await this.#call(peer, 'stamps', { stamps });
        await this.deliver(
          peer,
          some.filter(({ key }) => (wanted as string[]).includes(key)),
        );
      }
    } catch (error) {
      // The peer isn't responding. A later round will try again.
      if (!(error instanceof NoAnswer)) throw error;
    }
  }
  // ANCHOR_END: reconcile

  /** Finds the arcs in which a peer's entries differ. It's also how a node learns of a step that it missed. */
  async #exchangeSums(peer: string): Promise<number[]> {
    const { ring, pending } = this.#membership;
    const sums = this.#arcs.sumsWith(peer);
    const reply = await this.#call(peer, 'sums', { from: this.#network.nodeId, ring, sums });
    this.#membership.adopt(reply.ring as RingState);
    if (pending?.startedBy === peer && reply.pending !== pending.id) this.#membership.cancel(pending);
    return reply.arcs as number[];
  }

  /** Message `sums`: finds the arcs in which this node's entries differ from the sender's. */
  async onSums(data: Record<string, unknown>): Promise<Record<string, unknown>> {
    const from = stringField(data, 'from');
    const theirs = anyField(data, 'sums');
    if (!Array.isArray(theirs)) throw new HttpError(400, 'bad_request', '"sums" must be a list.');
    this.#membership.adopt(parseRing(anyField(data, 'ring')));
    const sums = this.#arcs.sumsWith(from);
    const arcs = sums.flatMap((sum, arc) => (sum === theirs[arc] ? [] : [arc]));
    await this.#replica.sync();
    const { ring, pending } = this.#membership;
    return { ring, pending: pending?.id ?? null, arcs };
  }

  /** Message `stamps`: finds the keys for which this node has a different version, or none. */
  async onStamps(data: Record<string, unknown>): Promise<{ wanted: string[] }> {
    const stamps = anyField(data, 'stamps');
    if (!Array.isArray(stamps) || !stamps.every(Array.isArray)) {
      throw new HttpError(400, 'bad_request', '"stamps" must be a list of pairs.');
    }
    const wanted = stamps.flatMap(([key, stamp]) => {
      const mine = this.#replica.get(key);
      return mine !== undefined && stampOf(mine) === stamp ? [] : [key];
    });
    return { wanted };
  }

  /** Message `copy`: stores entries that other owners already have. */
  async onCopy(data: Record<string, unknown>): Promise<Record<string, never>> {
    const entries = anyField(data, 'entries');
    if (!Array.isArray(entries)) throw new HttpError(400, 'bad_request', '"entries" must be a list.');
    for (const entry of entries.map(parseEntry)) this.#replica.store(entry);
    await this.#replica.sync();
    return {};
  }

  /** Sends entries to another node, and resolves when it has all of them on disk. Throws NoAnswer. */
  async deliver(to: string, entries: readonly Entry[]): Promise<void> {
    const size = (entry: Entry) => JSON.stringify(entry).length;
    for (const some of inBatches(entries, BYTES_AT_ONCE, size)) {
      await this.#call(to, 'copy', { entries: some });
    }
  }

  /** Hands over the entries that this node holds but doesn't own, and drops them once all owners have them. */
  async handOver(): Promise<void> {
    const { ring, pending } = this.#membership;
    // During a change, these may be the very entries that this node is about to own.
    if (pending !== null) return;
    const strays = this.#arcs.strays();
    const unreached: string[] = [];
    for (const owner of ring.nodes) {
      const theirs = strays.filter(({ key }) => this.#isOwner(owner, key));
      await this.deliver(owner, theirs).catch((error) => {
        if (!(error instanceof NoAnswer)) throw error;
        unreached.push(owner);
      });
    }
    // If anything changed in the meantime, the next round will take care of it.
    if (ring !== this.#membership.ring || this.#membership.pending !== null) return;
    for (const stray of strays) {
      const safe = !unreached.some((owner) => this.#isOwner(owner, stray.key));
      if (safe && this.#replica.get(stray.key) === stray) this.#replica.drop(stray.key);
    }
    // This also puts a ring that was just adopted on disk.
    await this.#replica.sync();
  }

  #isOwner(node: string, key: string): boolean {
    return this.#membership.ownersOf(key).includes(node);
  }

  #call(to: string, type: string, data: Record<string, unknown>): Promise<Record<string, unknown>> {
    return this.#network.send(to, { type, data }, this.#settings.replicaTimeoutMs);
  }
}

/** Splits a list into batches of at most this total size, unless a single item is larger. */
function* inBatches<T>(items: readonly T[], most: number, size: (item: T) => number): Generator<T[]> {
  let batch: T[] = [];
  let total = 0;
  for (const item of items) {
    const more = size(item);
    if (batch.length > 0 && total + more > most) {
      yield batch;
      batch = [];
      total = 0;
    }
    batch.push(item);
    total += more;
  }
  if (batch.length > 0) yield batch;
}
