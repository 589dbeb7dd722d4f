import type { Program, Scheduled, Surroundings } from '../../simulator/index.ts';
import { compile, drive, NodeProcess, SimulatedProcess, World } from '../../simulator/index.ts';
import type { Hang } from '../pool/jobs.ts';
import type { Host, HostListener, HostProcess, RandomRuns, RuleViolation, RunLimits } from './random-runs.ts';

/** Plays random runs of the learner's TypeScript, one after another, in the simulator's virtual time. */
export class TypeScriptHost implements Host {
  listener: HostListener | undefined;
  readonly random: () => number;
  readonly #world: World;
  readonly #shared: SharedProcess;
  readonly #hangs: readonly Hang[];
  #began = 0;

  /** @param counter see `Scheduler` */
  constructor(program: Program, seed: number, counter: Int32Array<ArrayBuffer>, hangs: readonly Hang[]) {
    this.#world = new World(seed, counter);
    this.#hangs = hangs;
    this.random = this.#world.randomFor('dsc');
    this.#shared = new SharedProcess(this.#world, 'A node', compile(program), []);
  }

  get now(): number {
    return this.#world.scheduler.now - this.#began;
  }

  after(ms: number, run: () => void): void {
    this.#world.scheduler.after(ms, undefined, run);
  }

  start(node: string, main: Parameters<Host['start']>[1]): HostProcess {
    const process = new SimulatedProcess(this.#world.scheduler, node, this.random);
    process.crash = (error) => this.listener?.onError(node, error);
    process.print = (text) => this.listener?.onPrint(node, text);
    process.after(0, async () => main((await this.#shared.load([], { NODE_ID: node })) as never));
    return Object.assign(process, { stop: () => process.end(null) });
  }

  /** @throws LeftSimulation */
  async play({ play }: RandomRuns, limits: RunLimits): Promise<RuleViolation | undefined> {
    const { scheduler } = this.#world;
    // Drop the events that the last run left behind.
    while (scheduler.next());
    this.#began = scheduler.now;
    return drive(this.#world, play(this, limits), () => this.#betweenEvents());
  }

  close(): void {
    this.listener = undefined;
  }

  #betweenEvents(): void {
    const { scheduler } = this.#world;
    const last = scheduler.running;
    try {
      if (last?.isAlive) this.listener?.onIdle(last.name);
    } catch (error) {
      last?.crash(error);
    }
    const hang = this.#hangs.find(({ event }) => event === scheduler.count + 1);
    const stuck = hang && scheduler.next()?.owner;
    if (stuck) this.listener?.onEndless(stuck.name, hang.place ? [hang.place] : []);
  }
}

/** Stands in for the process of whichever node is running, because a real one takes longer to set up than a run does. */
class SharedProcess extends NodeProcess {
  #surroundings: Surroundings | undefined;

  override after(ms: number, run: () => void): Scheduled {
    return this.scheduler.after(ms, this.scheduler.running, run);
  }

  override print(text: string): void {
    (this.scheduler.running as SimulatedProcess | undefined)?.print(text);
  }

  protected override surroundings(common: Record<string, unknown>): Surroundings {
    this.#surroundings ??= super.surroundings(common);
    return { ...this.#surroundings, globals: { ...this.#surroundings.globals } };
  }
}
