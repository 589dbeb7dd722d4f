import { availableParallelism } from 'node:os';
import type { Unsimulated } from '../../simulator/index.ts';
import {
  type FromWorker,
  type Hang,
  type Job,
  type JobResult,
  leftSimulation,
  type NodeProgram,
  type Setup,
} from './jobs.ts';
import { Thread } from './thread.ts';

/** A thread that uses this much CPU time without responding is stuck in an endless loop, ms. */
const STUCK_AFTER_MS = 2_000;

/**
 * A thread that's silent for this long without using the CPU is waiting for something that never happens, ms. It's the
 * only limit on real time, and far beyond what a busy machine needs.
 */
const BLOCKED_AFTER_MS = 60_000;

/** How often to check whether a thread is still responding, ms. */
const PING_EVERY_MS = 250;

/** The lanes of the jobs running in this process. A lane picks the CPU that a job's Python nodes are pinned to. */
const busyLanes = new Set<number>();

/** Threads that judge checks. Each judges one check at a time, and can be reused for other code. */
export class Workers {
  /** How many jobs can run at once. */
  readonly count: number;
  readonly #idle: Thread[];
  readonly #all: Set<Thread>;
  /** The jobs that are waiting for a free thread. */
  readonly #waiting: PromiseWithResolvers<Thread>[] = [];
  readonly #blockedAfterMs: number;
  #setup: Setup | undefined;
  /** Set once a job of this code has blocked. The others would probably each take as long to find that out. */
  #blocked: { by?: Unsimulated } = {};
  #isClosed = false;

  /** @param count by default, one for each processor */
  constructor(count = availableParallelism(), blockedAfterMs = BLOCKED_AFTER_MS) {
    this.#blockedAfterMs = blockedAfterMs;
    this.count = count;
    this.#idle = Array.from({ length: count }, () => new Thread());
    this.#all = new Set(this.#idle);
  }

  /** Sets the code and the session for all jobs that follow. Earlier jobs that haven't begun are rejected. */
  setUp(setup: Setup): void {
    this.#setup = setup;
    this.#blocked = {};
    this.#rejectWaiting('the workers got other code before this job began');
    for (const worker of this.#all) worker.postMessage({ type: 'setup', setup });
  }

  /** Completes a setup that had no cluster, so that checks can be judged, too. */
  addCluster(cluster: NodeProgram): void {
    this.#setup = { ...this.#setup!, cluster };
    for (const worker of this.#all) worker.postMessage({ type: 'cluster', cluster });
  }

  /**
   * Runs a job on the next free thread.
   * @throws the signal's reason if it aborts before the job has begun
   * @throws Error if `setUp` drops the job, or if its thread ends, as it does after `close`
   */
  async judge(job: Job, signal?: AbortSignal): Promise<JobResult> {
    if (this.#isClosed) throw new Error(CLOSED);
    let worker = this.#idle.shift() ?? (await this.#nextFree());
    if (signal?.aborted) {
      this.#release(worker);
      throw signal.reason;
    }
    const endless = [...(job.endless ?? [])];
    try {
      for (;;) {
        if (this.#blocked.by) return stopped(job, this.#blocked.by);
        const outcome = await this.#run(worker, { ...job, endless });
        if ('result' in outcome) return outcome.result;
        worker = this.#replace(worker);
        if ('what' in outcome) return stopped(job, outcome);
        if (endless.some(({ event }) => event === outcome.event)) {
          const { place } = outcome;
          return stopped(job, { node: CODE, what: TOO_SLOW, ...(place && { place }) });
        }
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
    this.#isClosed = true;
    this.#rejectWaiting(CLOSED);
    await Promise.all([...this.#all].map((worker) => worker.terminate()));
  }

  #nextFree(): Promise<Thread> {
    const waiting = Promise.withResolvers<Thread>();
    this.#waiting.push(waiting);
    return waiting.promise;
  }

  #rejectWaiting(why: string): void {
    for (const { reject } of this.#waiting.splice(0)) reject(new Error(why));
  }

  #release(worker: Thread): void {
    const next = this.#waiting.shift();
    if (next) next.resolve(worker);
    else this.#idle.push(worker);
  }

  /** Runs a job. @returns the event during which a node hangs, if one does, or why the job can't be finished */
  #run(worker: Thread, job: Job): Promise<Extract<FromWorker, { type: 'done' }> | Hang | Unsimulated> {
    return new Promise((resolve, reject) => {
      const lane = takeLane();
      const blocked = this.#blocked;
      let left: Unsimulated | undefined;
      /** Since the last ping that hasn't been answered: how many polls there were, and the thread's CPU time, ms. */
      let silence: { polls: number; firstCpuMs?: number; cpuMs: number } | undefined;
      const settle = () => {
        busyLanes.delete(lane);
        clearInterval(pings);
        worker.off('message', handle);
        worker.off('error', fail);
        worker.off('exit', exit);
      };
      const handle = (message: FromWorker) => {
        if (message.type === 'pong') silence = undefined;
        else if (message.type === 'left') left = message.by;
        else if (message.type === 'failed') fail(message.error);
        else {
          settle();
          if (message.result.unsimulated?.hasBlocked) blocked.by = message.result.unsimulated;
          resolve(message);
        }
      };
      const fail = (error: unknown) => {
        settle();
        if (Object(error).code === 'ERR_WORKER_OUT_OF_MEMORY') resolve({ node: CODE, what: TOO_LARGE });
        else reject(error);
      };
      const exit = () => fail(new Error('a thread ended in the middle of a job'));
      const pings = setInterval(() => {
        if (!silence) worker.postMessage({ type: 'ping' });
        silence ??= { polls: 0, cpuMs: 0 };
        const since = silence;
        // Count polls rather than elapsed time, so that a suspended computer isn't taken for a hang.
        const isBlocked = ++since.polls * PING_EVERY_MS > this.#blockedAfterMs;
        const noteCpu = (ms: number) => {
          since.firstCpuMs ??= ms;
          since.cpuMs = ms - since.firstCpuMs;
        };
        // This fails if the thread has just ended, which `exit` reports.
        worker.cpuMs().then(noteCpu, () => {});
        if (since.cpuMs <= STUCK_AFTER_MS && !isBlocked) return;
        settle();
        if (left) return resolve(left);
        if (!isBlocked) return void this.#findEndless(worker, job).then(resolve, reject);
        // A thread that couldn't report its CPU time can't report its line, either.
        const found = since.firstCpuMs === undefined ? undefined : this.#findEndless(worker, job);
        Promise.resolve(found).then((at) => {
          const what = `a call that blocks for more than ${this.#blockedAfterMs / 1_000} s`;
          blocked.by = { node: CODE, what, ...(at?.place && { place: at.place }) };
          resolve(blocked.by);
        }, reject);
      }, PING_EVERY_MS);
      // A thread that has ended in the meantime never responds.
      pings.unref();
      worker.on('message', handle);
      worker.on('error', fail);
      worker.on('exit', exit);
      worker.postMessage({ type: 'judge', job, lane });
    });
  }

  #findEndless(worker: Thread, { isFunction, isProtocol }: Job): Promise<Hang> {
    const { functions, cluster } = this.#setup ?? {};
    if (isFunction) return worker.findEndless(functions?.own);
    return worker.findEndless(isProtocol ? cluster?.protocol : cluster?.program);
  }

  #replace(worker: Thread): Thread {
    void worker.terminate();
    // A new thread would keep dsc from exiting.
    if (this.#isClosed) return worker;
    this.#all.delete(worker);
    const other = new Thread();
    this.#all.add(other);
    if (this.#setup) other.postMessage({ type: 'setup', setup: this.#setup });
    return other;
  }
}

/** Takes the lowest lane that's free. */
function takeLane(): number {
  let lane = 0;
  while (busyLanes.has(lane)) lane++;
  busyLanes.add(lane);
  return lane;
}

const CLOSED = 'the workers are closed';

/** The placeholder for a node's name if the node is unknown. */
const CODE = 'A node';

/** The code isn't stuck, but it does so much that judging it here takes too long. */
const TOO_SLOW = 'a computation that takes seconds';

const TOO_LARGE = 'more memory than a simulation has';

/** The result of a job whose thread had to be stopped. */
function stopped({ isFunction }: Job, unsimulated: Unsimulated): JobResult {
  const outcome = leftSimulation(unsimulated, isFunction);
  return { outcome, unsimulated, ms: 0, virtualMs: 0, events: [] };
}
