import { setTimeout as sleep } from 'node:timers/promises';
import { FROM_DSC } from '../../stack/http.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Stack } from '../../stack/stack.ts';
import type { NodeClient } from '../check.ts';
import { CheckRecord } from '../context/check-record.ts';
import { RecordingClient } from '../context/node-client.ts';
import type { ProbedCluster } from './prediction.ts';

/** The time limit for a response, ms. No node waits this long for the others. */
const RESPONSE_WITHIN_MS = 3_000;

const POLL_EVERY_MS = 100;

/** Clients for a running cluster. `end` disconnects them. */
export class LiveProbe implements ProbedCluster {
  readonly nodes: readonly string[];
  readonly running: readonly string[];
  readonly broken: readonly string[];
  readonly lastsMs: number;
  readonly id = Date.now().toString(36).slice(-5);
  readonly stack: Stack;
  readonly #signal: AbortSignal;
  readonly #ended = new AbortController();
  readonly #since = Date.now();
  readonly #cleanUps: (() => void)[] = [];

  constructor(
    stack: Stack,
    { running, broken, lastsMs }: Pick<ProbedCluster, 'running' | 'broken' | 'lastsMs'>,
    signal: AbortSignal,
  ) {
    this.nodes = stack.services;
    this.running = running;
    this.broken = broken;
    this.lastsMs = lastsMs;
    this.stack = stack;
    this.#signal = AbortSignal.any([signal, this.#ended.signal]);
  }

  node(name: string): NodeClient {
    return new RecordingClient(
      name,
      () => this.stack.url(name),
      new CheckRecord(),
      RESPONSE_WITHIN_MS,
      this.#signal,
      FROM_DSC,
    );
  }

  setting(node: string, name: string): string | undefined {
    return this.stack.environmentOf(node)[name];
  }

  atEnd(cleanUp: () => void): void {
    this.#cleanUps.push(cleanUp);
  }

  async messages(): Promise<ProxyMessage[]> {
    return (await this.stack.proxy.messages(0)).filter(({ sentAt }) => sentAt > this.#since);
  }

  elapse(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#signal });
  }

  async poll<T>(
    withinMs: number,
    look: () => T | Promise<T>,
    isDone: (seen: T) => boolean = Boolean,
  ): Promise<T> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      const isLast = performance.now() >= deadline;
      const seen = await look();
      if (isLast || isDone(seen)) return seen;
      await this.elapse(POLL_EVERY_MS);
    }
  }

  end(): void {
    this.#ended.abort();
    for (const cleanUp of this.#cleanUps) cleanUp();
  }
}
