import { randomUUID } from 'node:crypto';
import { HttpError } from '../../shared/http-error.ts';
import { stringField } from '../../shared/json-body.ts';
import { NoAnswer } from '../../shared/rpc-client.ts';
import { everyone, gather } from '../gather.ts';
import type { Entry } from './entry.ts';
import type { PendingChange } from './journal.ts';
import { type Membership, parseChange } from './membership.ts';
import type { Network } from './messages.ts';
import type { Reconciler } from './reconciler.ts';
import type { Replica } from './replica.ts';
import type { RingState } from './ring.ts';
import { ringIsChanging, unavailable } from './unavailable.ts';

/**
 * Lets nodes join and leave the ring, without losing a write. Each step begins once all nodes have finished the one
 * before. (Two-phase commit, in which `copy` is the vote.)
 *
 * 1. `prepare`: each node stops accepting writes, and stops dropping keys.
 * 2. `copy`: each node copies the keys that move to all of their owners on the new ring.
 * 3. `switch`: each node switches to the new ring, and drops what it no longer owns.
 */
export class RingChange {
  readonly #network: Network;
  readonly #membership: Membership;
  readonly #replica: Replica;
  readonly #reconciler: Reconciler;
  readonly #timeoutMs: number;

  /** @param timeoutMs how long a node can take for one step */
  constructor(
    network: Network,
    membership: Membership,
    replica: Replica,
    reconciler: Reconciler,
    timeoutMs: number,
  ) {
    this.#network = network;
    this.#membership = membership;
    this.#replica = replica;
    this.#reconciler = reconciler;
    this.#timeoutMs = timeoutMs;
  }

  // ANCHOR: ring-change
  /**
   * Makes these the only nodes on the ring. All nodes that stay, join, or leave must take part, because a
   * dead node may have keys that no other node has.
   *
   * @returns how many keys went to a node that didn't own them before
   * @throws HttpError 503 `no_quorum` if a node doesn't take part, in which case the ring stays as it was;
   * 504 `timeout` if a node didn't confirm the new ring
   */
  async change(nodes: string[]): Promise<number> {
    const { ring: before, pending } = this.#membership;
    if (pending !== null) throw ringIsChanging(pending.startedBy);
    const ring = { epoch: before.epoch + 1, nodes };
    const change = { id: randomUUID(), startedBy: this.#network.nodeId, ring };
    const needed = [...new Set([change.startedBy, ...before.nodes, ...nodes])];
    await this.#tellOrCancel(needed, 'prepare', change);
    const copied = await this.#tellOrCancel(needed, 'copy', change);
    await this.#membership.commit(ring);
    const all = [this.#network.nodeId, ...this.#network.peers];
    const switched = await this.#tell(all, 'switch', change);
    const late = needed.filter((node) => !switched.has(node));
    if (late.length > 0) {
      throw new HttpError(
        504,
        'timeout',
        `The ring has changed, but ${late.join(', ')} may not know that yet.`,
      );
    }
    return [...copied.values()].reduce((sum, moved) => sum + moved, 0);
  }
  // ANCHOR_END: ring-change

  /** Message `ring`: one step of a change that this node or another one started. */
  async onRing(data: Record<string, unknown>): Promise<{ moved: number }> {
    const change = parseChange(data);
    const step = stringField(data, 'step');
    switch (step) {
      case 'prepare':
        if (!this.#membership.prepare(change)) throw unavailable('The ring has had another change.');
        await this.#replica.sync();
        return { moved: 0 };
      case 'copy':
        if (this.#membership.pending?.id !== change.id) throw unavailable('This change is over.');
        return { moved: await this.#copy(change.ring) };
      case 'switch':
        this.#membership.adopt(change.ring);
        await this.#reconciler.handOver();
        return { moved: 0 };
      case 'cancel':
        this.#membership.cancel(change);
        await this.#replica.sync();
        return { moved: 0 };
      default:
        throw new HttpError(400, 'bad_request', `"step" can't be "${step}".`);
    }
  }

  /**
   * Copies each key whose owners change to all of its owners on the new ring. Even an owner that stays may have
   * missed a write, and a majority of the new owners needn't include any node that has it.
   *
   * @returns how many keys get a new owner. Each key is counted only by the first of its owners
   */
  async #copy(ring: RingState): Promise<number> {
    const ownersAfter = this.#membership.ownersOn(ring);
    const copies = new Map<string, Entry[]>(ring.nodes.map((node) => [node, []]));
    let moved = 0;
    for (const entry of this.#replica.all()) {
      const before = this.#membership.ownersOf(entry.key);
      const after = ownersAfter(entry.key);
      if (after.join() === before.join()) continue;
      for (const owner of after) copies.get(owner)!.push(entry);
      const hasNewOwner = after.some((owner) => !before.includes(owner));
      if (hasNewOwner && before[0] === this.#network.nodeId && !entry.deleted) moved += 1;
    }
    for (const [owner, entries] of copies) await this.#deliver(owner, entries);
    return moved;
  }

  async #deliver(owner: string, entries: readonly Entry[]): Promise<void> {
    try {
      await this.#reconciler.deliver(owner, entries);
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      throw unavailable(`${owner} didn't accept the keys that it would own.`);
    }
  }

  /** Like `#tell`, but unless every node does the step, it cancels the change and throws HttpError 503. */
  async #tellOrCancel(
    nodes: readonly string[],
    step: string,
    change: PendingChange,
  ): Promise<Map<string, number>> {
    try {
      const done = await this.#tell(nodes, step, change);
      const silent = nodes.filter((node) => !done.has(node));
      if (silent.length === 0) return done;
      const why = `${silent.join(', ')} may be unreachable, or waiting for another change to end`;
      throw unavailable(`The ring wasn't changed: ${why}.`);
    } catch (error) {
      await this.#tell(nodes, 'cancel', change);
      throw error;
    }
  }

  /** Asks these nodes to do one step. For each one that did it, returns how many keys it moved. */
  #tell(nodes: readonly string[], step: string, change: PendingChange): Promise<Map<string, number>> {
    const message = { type: 'ring', data: { step, ...change } };
    const tell = async (node: string): Promise<number> => {
      const { moved } = await this.#network.send(node, message, this.#timeoutMs);
      return moved as number;
    };
    return gather(nodes, tell, everyone);
  }
}
