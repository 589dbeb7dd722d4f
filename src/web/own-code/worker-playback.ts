import { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { MakePlayback, Playback, Until } from '../../observe/playback/playback.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import type { Command } from '../../simulator/browser/cluster.ts';
import type { Problem } from './problems.ts';
import type { Call, Code, Reply } from './worker.ts';

/** How long the worker can be silent before its code counts as stuck, s. Time during which the computer sleeps doesn't count. */
const STUCK_AFTER_S = 30;

/** How long it can be silent while it loads, s. A slow device takes a minute to start Python. */
const STALLED_AFTER_S = 150;

const STUCK = `One of your nodes has been busy for ${STUCK_AFTER_S} seconds without a pause. Is there a loop that never ends?`;
const NOT_LOADED =
  "The figure couldn't load what it needs to run your code. Check your connection, and try again.";

/** A cluster's run in a worker, which can be stopped even if the nodes' code never ends. */
export class WorkerPlayback implements Playback {
  actions: readonly Action[] = [];
  model = new ClusterModel();
  now = 0;
  furthest = 0;
  lastStop = 0;
  isBusy = false;
  readonly #worker: Worker;
  #emit = (_text: string) => {};
  #silentForS = 0;
  #limit = { afterS: STALLED_AFTER_S, problem: NOT_LOADED };
  /** What to do with the replies, in the order of the calls. */
  readonly #waiting: ((reply: Reply) => void)[] = [];

  /**
   * @param report called with a sentence for the reader, and whether the run has to end
   * @param signal ends the worker. After that, no call settles.
   */
  constructor(report: (problem: string, isFatal: boolean) => void, signal: AbortSignal) {
    this.#worker = new Worker(`${path_to_root}assets/clusters/worker.js`, { type: 'module' });
    this.#worker.onerror = () => report(NOT_LOADED, true);
    this.#worker.onmessage = ({ data }: MessageEvent<Reply | Problem | undefined>) => {
      this.#silentForS = 0;
      if (!data) return;
      if ('problem' in data) report(data.problem, data.isFatal);
      else this.#waiting.shift()?.(data);
    };
    const watch = setInterval(() => {
      if (++this.#silentForS > this.#limit.afterS) report(this.#limit.problem, true);
    }, 1_000);
    signal.addEventListener('abort', () => {
      clearInterval(watch);
      this.#worker.terminate();
    });
  }

  /** Prepares the code without running it. Call it first. */
  load(code: Code): Promise<void> {
    return this.#call('load', code);
  }

  begin(...[plan, actions, emit]: Parameters<MakePlayback>): this {
    this.#emit = emit;
    this.#silentForS = 0;
    this.#limit = { afterS: STUCK_AFTER_S, problem: STUCK };
    void this.#call('begin', plan, actions);
    return this;
  }

  goTo(moment: number): Promise<void> {
    return this.#call('goTo', moment);
  }

  advance(to: number, until?: Until): Promise<void> {
    return this.#call('advance', to, until);
  }

  poll(): Promise<void> {
    return this.#call('poll');
  }

  stepBack(): Promise<void> {
    return this.#call('stepBack');
  }

  act(command: Command): Promise<void> {
    return this.#call('act', command);
  }

  async #call(what: Call['do'], ...args: unknown[]): Promise<void> {
    this.#worker.postMessage({ do: what, args } satisfies Call);
    const { state, news, error } = await new Promise<Reply>((resolve) => this.#waiting.push(resolve));
    if (error) throw Object.assign(new Error(error.message), error);
    Object.assign(this, state);
    for (const text of news) this.#emit(text);
  }
}
