import { setTimeout as sleep } from 'node:timers/promises';
import type { Config } from '../shared/config.ts';
import { HttpServer } from '../shared/http-server.ts';
import { NoAnswer, type PeerAnswer, RpcClient } from '../shared/rpc-client.ts';
import { Trace } from '../shared/trace.ts';
import { handleTask } from './handler.ts';
import type { Task } from './task.ts';

/** How long a worker has to finish its task when it's told to stop. */
const STOP_GRACE_MS = 1500;

/** A worker's process. It serves `GET /health`, and runs the loop that decides what to send to the broker. */
export class Worker {
  readonly id: string;
  readonly leaseMs: number;
  readonly #loop: (worker: Worker) => Promise<void>;
  readonly #trace: Trace;
  readonly #server: HttpServer;
  readonly #broker: RpcClient;
  readonly #stopping = new AbortController();
  readonly #startedAt = performance.now();
  /** Settles when the current task is done. */
  #working: Promise<void> = Promise.resolve();
  #completed = 0;

  constructor(config: Config, leaseMs: number, loop: (worker: Worker) => Promise<void>) {
    this.id = config.nodeId;
    this.leaseMs = leaseMs;
    this.#loop = loop;
    this.#trace = new Trace(config);
    const health = () => ({ status: 200, body: this.health() });
    this.#server = new HttpServer(config, this.#trace, [{ method: 'GET', path: '/health', handle: health }]);
    this.#broker = new RpcClient(config, this.#trace);
  }

  /** Whether the worker has been told to stop. */
  get stopping(): boolean {
    return this.#stopping.signal.aborted;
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
    return { id: this.id, status: 'ok', role: 'worker', uptimeMs, completed: this.#completed };
  }

  /** Does a task that the broker has handed out, and returns its result. Rejects if the work failed. */
  receive(task: Task, leaseId: string): Promise<unknown> {
    if (task.retries > 0) this.#trace.say(`retries task ${task.id}: ${task.error}`);
    console.log(`${this.id} starts task ${task.id} (lease ${leaseId}, retries ${task.retries})`);
    return handleTask(task);
  }

  /** Posts to the broker once. Returns its response, whatever the status, or undefined if none came in time. */
  async send(path: string, body: unknown, timeoutMs: number): Promise<PeerAnswer | undefined> {
    try {
      const answer = await this.#broker.post('broker', path, body, timeoutMs);
      if (answer.body?.status === 'completed') this.#completed += 1;
      return answer;
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      return undefined;
    }
  }

  /** Waits for `ms`, or until the worker is told to stop. */
  async pause(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#stopping.signal }).catch(() => undefined);
  }

  /** Waits for `work`. If the worker is told to stop in the meantime, the work gets a moment to finish. */
  async finishBeforeExit(work: Promise<void>): Promise<void> {
    this.#working = work;
    await this.#working;
  }

  async #run(): Promise<void> {
    try {
      await this.#loop(this);
    } catch (error) {
      // If the loop isn't written yet, the worker stays up. Any other error ends the process.
      if (!String(error).includes('not implemented')) throw error;
      console.error(error);
    }
  }
}
