import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Config } from '../shared/config.ts';
import { HttpServer } from '../shared/http-server.ts';
import { NoAnswer, type PeerAnswer, RpcClient } from '../shared/rpc-client.ts';
import { Trace } from '../shared/trace.ts';
import { backoffMs } from './task.ts';

const ANSWER_TIMEOUT_MS = 2000;
/** Pauses between attempts while the broker isn't responding. */
const RECONNECT = { backoffBaseMs: 100, backoffMaxMs: 2000 };

export interface ProducerSettings {
  /** How many tasks to send. */
  tasks: number;
  /** Time between two tasks. */
  intervalMs: number;
}

/** Sends a number of tasks to the broker, then idles. */
export class Producer {
  readonly #config: Config;
  readonly #settings: ProducerSettings;
  readonly #server: HttpServer;
  readonly #broker: RpcClient;
  readonly #stopping = new AbortController();
  readonly #startedAt = performance.now();
  #sent = 0;

  constructor(config: Config, settings: ProducerSettings) {
    this.#config = config;
    this.#settings = settings;
    const trace = new Trace(config);
    const health = () => ({ status: 200, body: this.health() });
    this.#server = new HttpServer(config, trace, [{ method: 'GET', path: '/health', handle: health }]);
    this.#broker = new RpcClient(config, trace);
  }

  async start(): Promise<void> {
    await this.#server.start();
    void this.#run();
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#server.stop();
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    return { id: this.#config.nodeId, status: 'ok', role: 'producer', uptimeMs, sent: this.#sent };
  }

  async #run(): Promise<void> {
    for (let number = 1; number <= this.#settings.tasks; number += 1) {
      await this.send({ id: `${this.#config.nodeId}-${randomUUID()}`, data: { op: 'echo', number } });
      if (this.#stopping.signal.aborted) return;
      this.#sent += 1;
      await this.#pause(this.#settings.intervalMs);
    }
  }

  /** Keeps sending a task until the broker acknowledges it, always with the same id. */
  async send(request: { id: string; data: unknown }): Promise<void> {
    for (let failures = 0; !this.#stopping.signal.aborted; failures += 1) {
      try {
        const answer = await this.#broker.post('broker', '/task', request, ANSWER_TIMEOUT_MS);
        if (this.receive(answer, request.id)) return;
      } catch (error) {
        if (!(error instanceof NoAnswer)) throw error;
      }
      await this.#pause(backoffMs(failures, RECONNECT));
    }
  }

  /** Handles the broker's response to a task, and returns whether the broker has the task now. */
  receive({ status }: PeerAnswer, taskId: string): boolean {
    if (status !== 200 && status !== 201) return false;
    console.log(`${this.#config.nodeId} sent task ${taskId}`);
    return true;
  }

  async #pause(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#stopping.signal }).catch(() => undefined);
  }
}
