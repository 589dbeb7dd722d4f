import { type Debugger, type HeapProfiler, type Profiler, type Runtime, Session } from 'node:inspector';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import type { Place, Program } from '../../simulator/index.ts';
import { placeIn } from '../../simulator/node/stack-traces.ts';
import { type Hang, RUNNING_NODE } from './jobs.ts';

/** How long to look for the place, ms. Some threads in a loop don't even respond to the inspector. */
const FOUND_WITHIN_MS = 10_000;

const REMIND_EVERY_MS = 100;

/** How long to wait for the debugger to pause a thread, in ms. A thread that runs only microtasks never pauses. */
const HALTS_WITHIN_MS = 3_000;

/** A call that hasn't returned after this many ms has the loop. Meanwhile, the loop can take more memory. */
const RETURNS_WITHIN_MS = 150;
const RESPONDS_WITHIN_MS = 1_000;
const MAX_STEPS = 10;

const PROFILED_FOR_MS = 100;
/** On a busy machine, the first profiles can be empty. */
const MAX_PROFILES = 20;

/** A function that keeps this many bytes within `PROFILED_FOR_MS` has a leak. */
const LEAK_BYTES = 4 * 2 ** 20;

/**
 * Node's inspector in the threads that judge checks. It responds even while a thread is stuck in a loop, but
 * only if it was attached before the loop began.
 */
export class Inspector {
  readonly #session = new Session();
  /** The id of the inspector's session in each thread. */
  readonly #threads = new Map<number, string>();
  readonly #waiting = new Map<number | string, (content: unknown) => void>();
  /** The names of the scripts, by thread and id. */
  readonly #scripts = new Map<string, string>();
  #last = 0;

  /** Create it before the threads. */
  constructor() {
    this.#session.connect();
    this.#session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
      // The title has the thread's number: `[worker 2] WorkerThread`. The workerId only says in which order
      // the inspector found the threads.
      this.#threads.set(Number(/\d+/.exec(workerInfo.title)), sessionId);
    });
    this.#session.on('NodeWorker.receivedMessageFromWorker', ({ params: { sessionId: thread, message } }) => {
      const { id, method, result, params: content } = JSON.parse(message);
      if (method === 'Debugger.scriptParsed') this.#scripts.set(`${thread} ${content.scriptId}`, content.url);
      this.#waiting.get(id ?? `${thread} ${method}`)?.(result ?? content);
    });
    this.#session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  }

  /**
   * Finds the place where an unresponsive thread hangs.
   * @param program the learner's code that it runs
   * @returns undefined if it's not in that code, or can't be found
   */
  async findPlace({ threadId }: Worker, program: Program): Promise<Place | undefined> {
    const thread = this.#threads.get(threadId);
    if (thread === undefined) return undefined;
    const find = async () =>
      (await this.#haltedLine(thread, program)) ?? (await this.#busiestLine(thread, program));
    const reminder = this.#remind(thread);
    const line = await Promise.race([find(), sleep(FOUND_WITHIN_MS, undefined, { ref: false })]);
    clearInterval(reminder);
    return line === undefined ? undefined : placeIn(program, line);
  }

  /** The node that a thread is running. Empty if there's none, or if the thread doesn't say. */
  async findNode({ threadId }: Worker): Promise<Pick<Hang, 'node' | 'printed'>> {
    const params = { expression: `${RUNNING_NODE}()`, returnByValue: true };
    const asked = this.#call<Runtime.EvaluateReturnType>(
      this.#threads.get(threadId)!,
      'Runtime.evaluate',
      params,
    );
    const answer = await Promise.race([asked, sleep(RESPONDS_WITHIN_MS, undefined, { ref: false })]);
    return answer?.result?.value ?? {};
  }

  /**
   * Watches what a thread allocates for a moment, and then collects its garbage.
   * @returns where the function begins that has kept the most; undefined if that's little, or not in `program`
   */
  async findLeak({ threadId }: Worker, program: Program | undefined): Promise<Place | undefined> {
    const thread = this.#threads.get(threadId)!;
    const reminder = this.#remind(thread);
    await this.#call(thread, 'HeapProfiler.startSampling');
    await sleep(PROFILED_FOR_MS);
    const stopped = await this.#call<HeapProfiler.StopSamplingReturnType>(
      thread,
      'HeapProfiler.stopSampling',
    );
    clearInterval(reminder);
    const [largest] = keptBy(stopped.profile.head).sort((a, b) => b.bytes - a.bytes);
    const isLeak = program && largest!.bytes > LEAK_BYTES && largest!.caller.url.endsWith(program.file);
    return isLeak ? placeIn(program, largest!.caller.lineNumber + 1) : undefined;
  }

  /** A thread in a loop can overlook a message until the next one arrives. */
  #remind(thread: string): NodeJS.Timeout {
    return setInterval(() => this.#call(thread, 'Runtime.getIsolateId'), REMIND_EVERY_MS).unref();
  }

  /**
   * Pauses the thread in the debugger, and returns the line of the learner's program in the call that doesn't return.
   * The innermost call can be a helper that the loop uses, so this steps out of one call after another.
   */
  async #haltedLine(thread: string, program: Program): Promise<number | undefined> {
    const isOwn = (id: string) => this.#scripts.get(`${thread} ${id}`)?.endsWith(program.file);
    const haltAfter = async (method: string, withinMs: number) => {
      const halted = this.#event<Debugger.PausedEventDataType>(`${thread} Debugger.paused`);
      await this.#call(thread, method);
      const calls = await Promise.race([halted, sleep(withinMs, undefined, { ref: false })]);
      const own = calls?.callFrames.find(({ location }) => isOwn(location.scriptId));
      return own && own.location.lineNumber + 1;
    };
    await this.#call(thread, 'Debugger.enable');
    let line = await haltAfter('Debugger.pause', HALTS_WITHIN_MS);
    for (let outer = line, steps = 0; outer !== undefined && steps < MAX_STEPS; steps++) {
      outer = await haltAfter('Debugger.stepOut', RETURNS_WITHIN_MS);
      line = outer ?? line;
    }
    await this.#call(thread, 'Debugger.disable');
    return line;
  }

  /**
   * The line of the program that takes the most time. That's less exact: it might only call the line that's
   * to blame.
   */
  async #busiestLine(thread: string, program: Program): Promise<number | undefined> {
    await this.#call(thread, 'Profiler.enable');
    for (let count = 0; count < MAX_PROFILES; count++) {
      await this.#call(thread, 'Profiler.start');
      await sleep(PROFILED_FOR_MS);
      const { profile } = await this.#call<Profiler.StopReturnType>(thread, 'Profiler.stop');
      const own = profile.nodes.filter(({ callFrame }) => callFrame.url.endsWith(program.file));
      const [busiest] = own.sort((a, b) => (b.hitCount ?? 0) - (a.hitCount ?? 0));
      if (!busiest) continue;
      const start = busiest.callFrame.lineNumber + 1;
      // Lines before the function are from other functions that were inlined into it.
      const lines = (busiest.positionTicks ?? []).map(({ line }) => line).filter((line) => line >= start);
      return lines.length > 0 ? Math.min(...lines) : start;
    }
    return undefined;
  }

  #call<Result>(thread: string, method: string, params: object = {}): Promise<Result> {
    const id = ++this.#last;
    // The response can arrive while the message is still being sent.
    const response = this.#event<Result>(id);
    const message = JSON.stringify({ id, method, params });
    this.#session.post('NodeWorker.sendMessageToWorker', { sessionId: thread, message });
    return response;
  }

  /** Waits for the result of the call with this id, or for the next event with this thread and name. */
  #event<Content>(name: number | string): Promise<Content> {
    return new Promise((resolve) => this.#waiting.set(name, resolve as (content: unknown) => void));
  }
}

/** The bytes of each call in a profile. Those of built-in functions, which have no URL, count for their caller. */
function keptBy(
  { callFrame, selfSize, children }: HeapProfiler.SamplingHeapProfileNode,
  outer = callFrame,
): { caller: Runtime.CallFrame; bytes: number }[] {
  const caller = callFrame.url ? callFrame : outer;
  return [{ caller, bytes: selfSize }, ...children.flatMap((child) => keptBy(child, caller))];
}
