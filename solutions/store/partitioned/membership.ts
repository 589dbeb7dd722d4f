import { HttpError } from '../../shared/http-error.ts';
import { anyField, numberField, objectBody, stringField } from '../../shared/json-body.ts';
import type { Journal, PendingChange } from './journal.ts';
import { buildRing, ownersOf, type Point, type RingState } from './ring.ts';

/** What a node knows about the ring, and whether the ring is changing. */
export class Membership {
  readonly vnodes: number;
  readonly replicas: number;
  readonly #journal: Journal;
  #ring: RingState;
  /** Built when it's first needed. */
  #points: Point[] | undefined;
  #pending: PendingChange | null = null;

  constructor(journal: Journal, ring: RingState, vnodes: number, replicas: number) {
    this.#journal = journal;
    this.#ring = ring;
    this.vnodes = vnodes;
    this.replicas = replicas;
  }

  get ring(): RingState {
    return this.#ring;
  }

  /** The ring's points, clockwise. */
  get points(): readonly Point[] {
    this.#points ??= buildRing(this.#ring.nodes, this.vnodes);
    return this.#points;
  }

  ownersOf(key: string): string[] {
    return ownersOf(this.points, key, this.replicas);
  }

  /** Returns the owners that a key would have on another ring. */
  ownersOn(ring: RingState): (key: string) => string[] {
    const points = buildRing(ring.nodes, this.vnodes);
    return (key) => ownersOf(points, key, this.replicas);
  }

  /** The change that this node takes part in. While there is one, there must be no writes. */
  get pending(): PendingChange | null {
    return this.#pending;
  }

  /** Whether the pending change gives this key other owners. */
  isMoving(key: string): boolean {
    if (this.#pending === null) return false;
    return this.ownersOn(this.#pending.ring)(key).join() !== this.ownersOf(key).join();
  }

  /**
   * Takes part in a change, until its ring is adopted or it's canceled. A timeout can't end it, because other
   * nodes may have switched by then. Safe on disk only after the journal's next `sync`.
   *
   * @returns false if its epoch isn't later than this node's, or another change is pending
   */
  prepare(change: PendingChange): boolean {
    if (change.ring.epoch <= this.#ring.epoch || this.#pending !== null) return false;
    this.#setPending(change);
    return true;
  }

  /** Ends this change, if it's the pending one. */
  cancel({ id }: PendingChange): void {
    if (this.#pending?.id === id) this.#setPending(null);
  }

  /** Decides on a new ring. It's on disk before any other node can hear of it, so a crash can't undo it. */
  async commit(ring: RingState): Promise<void> {
    this.#journal.append({ ring });
    await this.#journal.sync();
    this.adopt(ring);
  }

  /** Switches to this ring if it's newer. Safe on disk only after the journal's next `sync`. */
  adopt(ring: RingState): void {
    if (!isNewer(ring, this.#ring)) return;
    this.#ring = ring;
    this.#points = undefined;
    this.#journal.append({ ring });
    if (this.#pending !== null && this.#pending.ring.epoch <= ring.epoch) this.#setPending(null);
  }

  #setPending(pending: PendingChange | null): void {
    this.#pending = pending;
    this.#journal.append({ pending });
  }
}

/**
 * Whether a ring is newer than another. If their epochs are equal, the lists of nodes decide, so that all
 * nodes agree.
 */
function isNewer(ring: RingState, other: RingState): boolean {
  if (ring.epoch !== other.epoch) return ring.epoch > other.epoch;
  return ring.nodes.join() > other.nodes.join();
}

/** Reads a change that another node sent. Throws HttpError 400. */
export function parseChange(fields: Record<string, unknown>): PendingChange {
  const ring = parseRing(anyField(fields, 'ring'));
  return { id: stringField(fields, 'id'), startedBy: stringField(fields, 'startedBy'), ring };
}

/** Reads a ring that another node sent. Throws HttpError 400. */
export function parseRing(body: unknown): RingState {
  const fields = objectBody(body);
  return { epoch: numberField(fields, 'epoch'), nodes: parseNodes(fields) };
}

/** Reads the field `nodes`: at least one id, without duplicates. Throws HttpError 400. */
export function parseNodes(fields: Record<string, unknown>): string[] {
  const nodes = anyField(fields, 'nodes');
  const valid = Array.isArray(nodes) && nodes.every((node) => typeof node === 'string' && node !== '');
  if (!valid || nodes.length === 0 || new Set(nodes).size < nodes.length) {
    const message = '"nodes" must be a list of at least one node id, without duplicates.';
    throw new HttpError(400, 'bad_request', message);
  }
  return nodes.sort();
}
