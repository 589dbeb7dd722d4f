import { FROM_DSC, httpRequest } from '../../stack/http.ts';
import type { Asker } from '../../systems/probe.ts';
import { NOT_IMPLEMENTED } from '../../verify/report/not-implemented.ts';

/** The time limit for a response, ms. */
const RESPONSE_WITHIN_MS = 400;

/**
 * How long to wait before repeating a refused request, ms. The learner might not have written that code yet.
 */
const AFTER_REFUSAL_MS = 10_000;

/** Asks nodes about themselves. If a node refuses a request, waits a while before repeating it. */
export class HttpAsker implements Asker {
  readonly #url: (node: string) => string;
  readonly #signal: AbortSignal;
  /** By node and kind of request: when it can be sent again, ms, and whether it ran into a stub. */
  readonly #refused = new Map<string, { until: number; isUnwritten: boolean }>();
  /** Time that each node spent on its responses since the last `takeSpentMs`, ms. */
  readonly #spentMs = new Map<string, number>();

  /** @param url returns a node's URL */
  constructor(url: (node: string) => string, signal: AbortSignal) {
    this.#url = url;
    this.#signal = signal;
  }

  async ask<T>(node: string, path: string, kind = path): Promise<T | undefined> {
    const key = `${node} ${kind}`;
    const began = performance.now();
    if (began < (this.#refused.get(key)?.until ?? 0)) return undefined;
    this.#refused.delete(key);
    try {
      const options = { headers: FROM_DSC, timeoutMs: RESPONSE_WITHIN_MS, signal: this.#signal };
      const { status, body } = await httpRequest('GET', `${this.#url(node)}${path}`, options);
      this.#spentMs.set(node, (this.#spentMs.get(node) ?? 0) + performance.now() - began);
      if (status === 200) return JSON.parse(body.toString('utf8')) as T;
      const isUnwritten = NOT_IMPLEMENTED.test(body.toString('utf8'));
      this.#refused.set(key, { until: performance.now() + AFTER_REFUSAL_MS, isUnwritten });
    } catch {
      // There was no response, or it wasn't JSON.
    }
    return undefined;
  }

  isUnwritten(node: string, kind: string): boolean {
    return this.#refused.get(`${node} ${kind}`)?.isUnwritten ?? false;
  }

  /** The longest time that any node has spent on our requests since the last call, ms. */
  takeSpentMs(): number {
    const most = Math.max(0, ...this.#spentMs.values());
    this.#spentMs.clear();
    return most;
  }
}
