import type { WholeRequest } from '../world/network.ts';

/** A request counts as repeated without a pause if it comes more often than this, virtual ms. */
const PAUSE_MS = 10;

/** How many requests a node can get ahead of that pace. */
const MAX_AHEAD = 600;

/** Requests are told apart by the size of their body, and by this many of its first bytes. */
const COMPARED_BYTES = 300;

/** Notices a node that repeats a request without a pause. Simulating a few seconds of that would take minutes. */
export class Storms {
  /** For each request, when it would next be due at a steady pace, virtual ms. */
  readonly #dueAt = new Map<string, number>();

  /** Counts a request. @param now virtual ms @returns whether it's part of a storm */
  isStorm(port: number, { url, body }: WholeRequest, now: number): boolean {
    const key = `${port} ${url} ${body.length} ${body.toString('latin1', 0, COMPARED_BYTES)}`;
    const dueAt = Math.max(this.#dueAt.get(key) ?? 0, now) + PAUSE_MS;
    this.#dueAt.set(key, dueAt);
    return dueAt - now > MAX_AHEAD * PAUSE_MS;
  }
}
