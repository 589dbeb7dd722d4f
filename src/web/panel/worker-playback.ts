import { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { MakePlayback, Playback, Until } from '../../observe/playback/playback.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import type { Command } from '../../simulator/browser/cluster.ts';
import type { Call, Reply } from '../player/worker.ts';

/** How long the worker can be silent before its code counts as stuck, s. Time during which the computer sleeps doesn't count. */
const STUCK_AFTER_S = 5;

/** A cluster's run in a worker, which can be stopped even if the nodes' code never ends. */
export class WorkerPlayback implements Playback {
  actions: readonly Action[] = [];
  model = new ClusterModel();
  now = 0;
  furthest = 0;
  lastStop = 0;
  isBusy = false;
  readonly #worker: Worker;
  readonly #tell: (text: string) => void;
  #silentFor = 0;
  readonly #watch: ReturnType<typeof setInterval>;
  /** What to do with the replies, in the order of the calls. */
  readonly #waiting: ((reply: Reply) => void)[] = [];

  /**
   * @param program the nodes' program, as an expression in JavaScript
   * @param stuck called after the run was ended because its code was stuck
   */
  constructor(program: string, stuck: () => void, ...[plan, actions, tell]: Parameters<MakePlayback>) {
    const engine = new URL(`${path_to_root}assets/clusters/worker.js`, location.href);
    const script = `importScripts(${JSON.stringify(engine)}); dscWorker.serve(${program});`;
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    this.#worker = new Worker(url);
    this.#tell = tell;
    this.#worker.onmessage = ({ data }: MessageEvent<Reply | undefined>) => {
      this.#silentFor = 0;
      URL.revokeObjectURL(url);
      if (data) this.#waiting.shift()?.(data);
    };
    this.#watch = setInterval(() => {
      this.#silentFor += 1;
      if (this.#silentFor <= STUCK_AFTER_S) return;
      this.end();
      stuck();
    }, 1_000);
    void this.#call('begin', plan, actions);
  }

  goTo(moment: number): Promise<void> {
    return this.#call('goTo', moment);
  }

  advance(to: number, until?: Until): Promise<void> {
    return this.#call('advance', to, until);
  }

  look(): Promise<void> {
    return this.#call('look');
  }

  stepBack(): Promise<void> {
    return this.#call('stepBack');
  }

  act(command: Command): Promise<void> {
    return this.#call('act', command);
  }

  end(): void {
    clearInterval(this.#watch);
    this.#worker.terminate();
  }

  async #call(what: Call['do'], ...args: unknown[]): Promise<void> {
    this.#worker.postMessage({ do: what, args } satisfies Call);
    const { state, news, error } = await new Promise<Reply>((resolve) => this.#waiting.push(resolve));
    if (error) throw Object.assign(new Error(error.message), error);
    Object.assign(this, state);
    for (const text of news) this.#tell(text);
  }
}
