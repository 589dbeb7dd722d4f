import { type Entry, stampOf } from './entry.ts';
import type { Membership } from './membership.ts';
import type { Network } from './messages.ts';
import type { Replica } from './replica.ts';
import { hash32, type RingState } from './ring.ts';

/** For comparisons, the ring is divided into this many arcs of equal length. */
const ARCS = 64;

/** The hash of each entry in an arc, by key. */
export type Arc = Map<string, number>;

/**
 * Groups this node's entries by the peers that share them, and by arc. Hashing is slow, so it looks at an
 * entry again only if that entry or the ring has changed.
 */
export class Arcs {
  readonly #nodeId: string;
  readonly #membership: Membership;
  readonly #replica: Replica;
  /** By peer: the entries that both nodes should hold. */
  readonly #shared: Map<string, Arc[]>;
  /** The keys that this node holds but doesn't own. */
  readonly #strays = new Set<string>();
  /** The ring that the groups are based on. */
  #ring: RingState | undefined;

  constructor({ nodeId, peers }: Network, membership: Membership, replica: Replica) {
    this.#nodeId = nodeId;
    this.#membership = membership;
    this.#replica = replica;
    this.#shared = new Map(peers.map((peer) => [peer, Array.from({ length: ARCS }, () => new Map())]));
  }

  /** For each arc, the sum of the hashes of the shared entries. Their order doesn't matter. */
  sumsWith(peer: string): number[] {
    return this.#arcsOf(peer).map((arc) => [...arc.values()].reduce((sum, hash) => sum + hash, 0) % 2 ** 32);
  }

  /** The entries in the arcs with these numbers that both this node and the peer should hold. */
  sharedWith(peer: string, numbers: readonly number[]): Entry[] {
    const arcs = this.#arcsOf(peer).filter((_, number) => numbers.includes(number));
    return arcs.flatMap((arc) => this.#entriesOf(arc.keys()));
  }

  /** The entries that this node holds but doesn't own. */
  strays(): Entry[] {
    this.#refresh();
    return this.#entriesOf(this.#strays);
  }

  #arcsOf(peer: string): Arc[] {
    this.#refresh();
    return this.#shared.get(peer) ?? [];
  }

  #entriesOf(keys: Iterable<string>): Entry[] {
    return [...keys].flatMap((key) => this.#replica.get(key) ?? []);
  }

  #refresh(): void {
    for (const key of this.#replica.takeChangedKeys()) this.#place(key);
    if (this.#ring === this.#membership.ring) return;
    for (const { key } of this.#replica.all()) this.#place(key);
    this.#ring = this.#membership.ring;
  }

  #place(key: string): void {
    const number = Math.floor(hash32(key) / (2 ** 32 / ARCS));
    this.#strays.delete(key);
    for (const arcs of this.#shared.values()) arcs[number]!.delete(key);
    const entry = this.#replica.get(key);
    if (entry === undefined) return;
    const owners = this.#membership.ownersOf(key);
    if (!owners.includes(this.#nodeId)) {
      this.#strays.add(key);
      return;
    }
    const hash = hash32(`${key} ${stampOf(entry)}`);
    for (const [peer, arcs] of this.#shared) {
      if (owners.includes(peer)) arcs[number]!.set(key, hash);
    }
  }
}
