import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { compileCache } from '../../machine/files/cache-folder.ts';
import { moduleExtension } from '../../machine/package-root.ts';
import { type Endless, Inspector } from './endless.ts';
import {
  type FromWorker,
  type Job,
  type JobResult,
  LIVE_ONLY,
  NOT_CALLABLE,
  type NodeProgram,
  type Setup,
  type ToWorker,
} from './jobs.ts';

/** A thread that uses this much CPU time without responding is stuck in an endless loop, ms. */
const STUCK_AFTER_MS = 2_000;

/** How often to check whether a thread is still responding, ms. */
const PING_EVERY_MS = 250;

/**
 * Memory for new objects, MB. Most are garbage after a few events, so a thread with more room spends less
 * time on garbage collection.
 */
const YOUNG_MB = 96;

/** Shared by all threads of this process, because Node attaches only the first inspector to threads. */
let inspector: Inspector | undefined;

/** The lanes of this process's threads that are judging a check right now. */
const busyLanes = new Set<number>();

/** Threads that judge checks. Each judges one check at a time, and can be reused for other code. */
export class Workers {
  readonly #idle: JudgingThread[];
  readonly #all: Set<JudgingThread>;
  readonly #waiting: ((worker: JudgingThread) => void)[] = [];
  #setup: Setup | undefined;

  /** @param count by default, one for each processor */
  constructor(count = availableParallelism()) {
    inspector ??= new Inspector();
    this.#idle = Array.from({ length: count }, () => new JudgingThread());
    this.#all = new Set(this.#idle);
  }

  /**
   * Sets the code and the session for all jobs that follow. Earlier jobs that haven't begun are dropped.
   */
  setUp(setup: Setup): void {
    this.#setup = setup;
    this.#waiting.length = 0;
    for (const worker of this.#all) tell(worker, { type: 'setup', setup });
  }

  /** Completes a setup that had no cluster, so that checks can be judged, too. */
  addCluster(cluster: NodeProgram): void {
    this.#setup = { ...this.#setup!, cluster };
    for (const worker of this.#all) tell(worker, { type: 'cluster', cluster });
  }

  /** @throws the signal's reason if it aborts before the job has begun */
  async judge(job: Job, signal?: AbortSignal): Promise<JobResult> {
    let worker =
      this.#idle.shift() ?? (await new Promise<JudgingThread>((resolve) => this.#waiting.push(resolve)));
    if (signal?.aborted) {
      this.#release(worker);
      throw signal.reason;
    }
    const endless = [...(job.endless ?? [])];
    try {
      for (;;) {
        const outcome = await this.#run(worker, { ...job, endless });
        if ('verdict' in outcome) return outcome;
        worker = this.#replace(worker);
        if (endless.some(({ event }) => event === outcome.event)) return takesTooLong(job);
        // The same seed leads to the same event. This time, its node just stops there.
        endless.push(outcome);
      }
    } catch (error) {
      worker = this.#replace(worker);
      throw error;
    } finally {
      this.#release(worker);
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#all].map((worker) => worker.terminate()));
  }

  #release(worker: JudgingThread): void {
    const next = this.#waiting.shift();
    if (next) next(worker);
    else this.#idle.push(worker);
  }

  /** Runs a job. @returns the event during which a node hangs, if one does */
  #run(worker: JudgingThread, job: Job): Promise<JobResult | Endless> {
    return new Promise((resolve, reject) => {
      const lane = takeLane();
      const settle = () => {
        busyLanes.delete(lane);
        clearInterval(pings);
        worker.off('message', take);
        worker.off('error', fail);
      };
      const take = (message: FromWorker) => {
        if (message.type === 'pong') {
          silentSince = undefined;
          return;
        }
        settle();
        if (message.type === 'done') resolve(message.result);
        else reject(message.error);
      };
      const fail = (error: unknown) => {
        settle();
        reject(error);
      };
      /** This process's CPU time when it sent the ping that hasn't been answered yet. */
      let silentSince: NodeJS.CpuUsage | undefined;
      const pings = setInterval(() => {
        if (!silentSince) {
          silentSince = process.cpuUsage();
          tell(worker, { type: 'ping' });
        } else if (process.cpuUsage(silentSince).user / 1_000 > STUCK_AFTER_MS * busyLanes.size) {
          settle();
          this.#findEndless(worker, job).then(resolve, reject);
        }
      }, PING_EVERY_MS);
      // A thread that has ended in the meantime never responds.
      pings.unref();
      worker.on('message', take);
      worker.on('error', fail);
      tell(worker, { type: 'judge', job, lane });
    });
  }

  async #findEndless(worker: JudgingThread, { isFunction }: Job): Promise<Endless> {
    const program = isFunction ? this.#setup?.functions?.own : this.#setup?.cluster?.program;
    const place = typeof program === 'object' && (await inspector?.findPlace(worker, program));
    return { event: worker.events[0]!, ...(place && { place }) };
  }

  #replace(worker: JudgingThread): JudgingThread {
    void worker.terminate();
    this.#all.delete(worker);
    const other = new JudgingThread();
    this.#all.add(other);
    if (this.#setup) tell(other, { type: 'setup', setup: this.#setup });
    return other;
  }
}

class JudgingThread extends Worker {
  /** Its first element is the number of the event that's happening. */
  readonly events: Int32Array;

  constructor() {
    const events = new Int32Array(new SharedArrayBuffer(4));
    // Node doesn't tell threads where it caches compiled code.
    const cache = compileCache();
    const env = { ...process.env, ...(cache && { NODE_COMPILE_CACHE: cache }) };
    super(new URL(`./worker-entry${moduleExtension}`, import.meta.url), {
      env,
      workerData: events,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB },
    });
    this.events = events;
  }
}

/** Takes the lowest lane that's free. */
function takeLane(): number {
  let lane = 0;
  while (busyLanes.has(lane)) lane++;
  busyLanes.add(lane);
  return lane;
}

function tell(worker: JudgingThread, message: ToWorker): void {
  worker.postMessage(message);
}

/** The code isn't stuck, but it does so much that judging it here takes too long. Live nodes can still be judged. */
function takesTooLong({ id, isFunction }: Job): JobResult {
  const why = `In virtual time, it takes too long to judge ${id}.`;
  const next = 'dsc verify --live judges it on live nodes.';
  const problem = { code: isFunction ? NOT_CALLABLE : LIVE_ONLY, why, next };
  return { verdict: 'inconclusive', facts: [], problem, ms: 0, virtualMs: 0, events: [] };
}
