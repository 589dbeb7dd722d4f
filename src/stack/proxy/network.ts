import type { Socket } from 'node:net';
import { FakePeerCalls } from './fake-peer-calls.ts';
import { direction, FaultTable } from './faults.ts';
import { Pauses } from './pauses.ts';
import type { LinkConfig } from './protocol.ts';
import { MessageRecord } from './record.ts';

/** The state that all links share. */
export class Network {
  readonly faults: FaultTable;
  readonly record = new MessageRecord();
  readonly pauses = new Pauses();
  readonly fakePeers = new FakePeerCalls();
  readonly links: readonly LinkConfig[];
  /** Connections with lost messages, and the direction in which they were lost. */
  readonly #silent = new Map<Socket, string>();

  readonly #travelMs: readonly [number, number];

  /** @param travelMs how long a message takes if nothing delays it, ms: the least and the most */
  constructor(links: readonly LinkConfig[], seed: number, travelMs: readonly [number, number] = [0, 0]) {
    this.links = links;
    this.#travelMs = travelMs;
    this.faults = new FaultTable(seed);
  }

  /** How long the next message takes if nothing delays it, ms. @param random 0 <= x < 1 */
  travelMs(random: number): number {
    const [least, most] = this.#travelMs;
    return least + random * (most - least);
  }

  /** Leaves a caller without a response until it gives up or the direction is healed. */
  fallSilent(socket: Socket, from: string, to: string): void {
    if (socket.destroyed) return;
    this.#silent.set(socket, direction(from, to));
    socket.once('close', () => this.#silent.delete(socket));
  }

  /** Undoes a fault. Other faults in the same directions stay active. */
  undo(fault: string): void {
    for (const { from, to } of this.faults.removeFault(fault)) {
      if (!this.faults.isSlow(from, to)) this.pauses.sendOn(from, to);
      if (this.faults.isCut(from, to)) continue;
      for (const [socket, where] of this.#silent) if (where === direction(from, to)) socket.destroy();
    }
  }

  /** Removes all faults. Lost messages stay lost, but their connections are closed, so that the callers notice. */
  heal(): void {
    this.faults.clear();
    for (const socket of this.#silent.keys()) socket.destroy();
    this.pauses.releaseAll();
    this.fakePeers.dropAll();
  }
}
