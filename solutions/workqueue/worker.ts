import { setTimeout as sleep } from 'node:timers/promises';
import type { Config } from '../shared/config.ts';
import { HttpServer } from '../shared/http-server.ts';
import { NoAnswer, type PeerAnswer, RpcClient } from '../shared/rpc-client.ts';
import { Trace } from '../shared/trace.ts';
import { handleTask } from './handler.ts';
import type { Grant } from './lease.ts';
import { backoffMs } from './task.ts';

/** How long the broker can hold a request while no task is ready. */
const WAIT_MS = 2000;
const ANSWER_TIMEOUT_MS = 2000;
/** Pauses between attempts while the broker isn't responding. */
const RECONNECT = { backoffBaseMs: 100, backoffMaxMs: 2000 };
/** How long a worker has to finish its task when it's told to stop. */
const STOP_GRACE_MS = 1500;

/** Gets tasks from the broker, and does one after another. */
export class Worker {
  readonly #config: Config;
  readonly #leaseMs: number;
  readonly #trace: Trace;
  readonly #server: HttpServer;
  readonly #broker: RpcClient;
  readonly #stopping = new AbortController();
  readonly #startedAt = performance.now();
  /** Settles when the current task is done. */
  #working: Promise<void> = Promise.resolve();
  #completed = 0;

  constructor(config: Config, leaseMs: number) {
    this.#config = config;
    this.#leaseMs = leaseMs;
    this.#trace = new Trace(config);
    const health = () => ({ status: 200, body: this.health() });
    this.#server = new HttpServer(config, this.#trace, [{ method: 'GET', path: '/health', handle: health }]);
    this.#broker = new RpcClient(config, this.#trace);
  }

  async start(): Promise<void> {
    await this.#server.start();
    this.#trace.say('has started');
    void this.#run();
  }

  /** Takes no more tasks. If the current one can't be finished in time, its lease runs out. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    const grace = sleep(STOP_GRACE_MS, undefined, { ref: false });
    await Promise.all([Promise.race([this.#working, grace]), this.#server.stop()]);
  }

  health(): Record<string, unknown> {
    const uptimeMs = Math.round(performance.now() - this.#startedAt);
    return { id: this.#config.nodeId, status: 'ok', role: 'worker', uptimeMs, completed: this.#completed };
  }

  async #run(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      const request = { worker: this.#config.nodeId, waitMs: WAIT_MS };
      const answer = await this.send('/lease', request, WAIT_MS + ANSWER_TIMEOUT_MS);
      if (answer?.status === 200) {
        this.#working = this.receive(answer.body as Grant);
        await this.#working;
      } else if (answer !== undefined && answer.status !== 204) {
        await this.#pause(RECONNECT.backoffMaxMs);
      }
    }
  }

  /** Does a task that the broker has handed out, and reports how it went. */
  async receive({ task, leaseId }: Grant): Promise<void> {
    const path = `/task/${encodeURIComponent(task.id)}`;
    if (task.retries > 0) this.#trace.say(`retries task ${task.id}: ${task.error}`);
    console.log(`${this.#config.nodeId} starts task ${task.id} (lease ${leaseId}, retries ${task.retries})`);
    const extending = setInterval(() => {
      // If an extension gets lost, it isn't sent again, because the next one follows soon.
      void this.#attempt(`${path}/extend`, { leaseId }, this.#leaseMs / 3);
    }, this.#leaseMs / 3);
    let answer: PeerAnswer | undefined;
    try {
      const result = await handleTask(task);
      answer = await this.send(`${path}/complete`, { leaseId, result }, ANSWER_TIMEOUT_MS);
    } catch (error) {
      const reason = (error as Error).message;
      answer = await this.send(`${path}/fail`, { leaseId, error: reason }, ANSWER_TIMEOUT_MS);
    } finally {
      clearInterval(extending);
    }
    const outcome = answer?.status === 200 ? answer.body.status : (answer?.body?.error ?? 'unknown');
    if (outcome === 'completed') this.#completed += 1;
    console.log(`${this.#config.nodeId} ends task ${task.id}: ${outcome}`);
  }

  /** Repeats a request until the broker responds; undefined if the worker is stopped first. */
  async send(path: string, body: unknown, timeoutMs: number): Promise<PeerAnswer | undefined> {
    for (let failures = 0; ; failures += 1) {
      const answer = await this.#attempt(path, body, timeoutMs);
      if (answer !== undefined && answer.status < 500) return answer;
      if (this.#stopping.signal.aborted) return undefined;
      await this.#pause(backoffMs(failures, RECONNECT));
    }
  }

  /** Sends a request once. Returns undefined if there was no response. */
  async #attempt(path: string, body: unknown, timeoutMs: number): Promise<PeerAnswer | undefined> {
    try {
      return await this.#broker.post('broker', path, body, timeoutMs);
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      return undefined;
    }
  }

  async #pause(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#stopping.signal }).catch(() => undefined);
  }
}
