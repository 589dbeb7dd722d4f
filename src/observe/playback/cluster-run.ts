import type { ClientHistory } from '../../course/incidents/incident.ts';
import type { Command } from '../../simulator/browser/cluster.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { RunPlan } from './observer.ts';
import { type Action, type PageProgram, Playthrough } from './playthrough.ts';

/** What lets time stop earlier. */
interface Until {
  /** Stops when messages that aren't routine are on their way. */
  isBusy?: boolean;
  /** Stops when something has happened that's worth a stop, later than this moment, virtual ms. */
  stopAfter?: number;
  /** Stops after this much real time, ms. */
  withinMs?: number;
}

/**
 * A run that can go back. The plan and the actions determine everything, so an earlier moment is reached by
 * starting over. Wait for each call to end before the next one.
 */
export class ClusterRun {
  /** The reader's actions, in order. Those that are still ahead will happen unless the reader acts first. */
  readonly actions: Action[];
  /** The latest moment that the reader has seen since the last action, virtual ms. */
  furthest = 0;
  /** How far back it can go, virtual ms. */
  readonly earliest: number;
  readonly #begin: () => Promise<Playthrough>;
  /** Absent until the first call of `goTo`. */
  #pass!: Playthrough;

  /** @param onNews called with important news, but not while a moment is being reached again */
  constructor(
    program: PageProgram,
    plan: RunPlan,
    actions: readonly Action[],
    onNews: (text: string) => void = () => {},
  ) {
    this.actions = [...actions];
    this.earliest = plan.earliest ?? 0;
    this.#begin = async () => {
      let pass: Playthrough | undefined;
      pass = await Playthrough.begin(plan, program, (text) => {
        if (pass && this.#pass === pass) onNews(text);
      });
      return pass;
    };
  }

  get model(): ClusterModel {
    return this.#pass.model;
  }

  /** What the clients had seen at the last poll. */
  get seen(): ClientHistory {
    return this.#pass.seen;
  }

  /** In an incident, the first impact that a client has seen up to now. */
  get impact(): string | undefined {
    return this.#pass.impact;
  }

  /** Virtual ms since the beginning. */
  get now(): number {
    return this.#pass.now;
  }

  /** The latest moment that's worth a stop, virtual ms. It can still be a little ahead. */
  get lastStop(): number {
    return this.#pass.stops.at(-1) ?? 0;
  }

  /** Whether messages that aren't routine are on their way. */
  get isBusy(): boolean {
    return this.#pass.busyUntil > this.now;
  }

  /** Goes to any moment, virtual ms. */
  async goTo(wanted: number): Promise<void> {
    const moment = Math.max(this.earliest, wanted);
    await this.#reach(moment, this.#pass?.now <= moment ? this.#pass : await this.#begin());
  }

  async #reach(moment: number, pass: Playthrough): Promise<void> {
    await pass.advance(moment, this.actions);
    await pass.poll();
    this.#pass = pass;
    this.furthest = Math.max(this.furthest, moment);
  }

  /** Lets time pass until a moment, virtual ms. Doesn't ask the nodes what they know: see `poll`. */
  async advance(to: number, { isBusy, stopAfter, withinMs }: Until = {}): Promise<void> {
    const deadline = withinMs === undefined ? Number.POSITIVE_INFINITY : performance.now() + withinMs;
    const isEnough = () =>
      (isBusy && this.isBusy) ||
      (stopAfter !== undefined && this.lastStop > stopAfter) ||
      performance.now() > deadline;
    await this.#pass.advance(to, this.actions, isEnough);
    this.furthest = Math.max(this.furthest, this.now);
  }

  /** Asks the nodes what they know. */
  poll(): Promise<void> {
    return this.#pass.poll();
  }

  /** See `Playthrough.responds`. */
  responds(node: string): Promise<boolean> {
    return this.#pass.responds(node);
  }

  /** Forgets what the reader has done. @param moment virtual ms */
  async startOver(actions: readonly Action[], moment: number): Promise<void> {
    this.actions.splice(0, Number.POSITIVE_INFINITY, ...actions);
    this.furthest = 0;
    await this.#reach(moment, await this.#begin());
  }

  /** Goes back to the last moment that was worth a stop. The clock shows whole ms, so that's at least one earlier. */
  async stepBack(): Promise<void> {
    const { now } = this;
    await this.goTo(this.#pass.stops.findLast((stop) => stop <= now - 1) ?? 0);
  }

  /**
   * Does something now. Actions that were still ahead won't happen.
   * @throws UserError if the command makes no sense
   */
  async act(command: Command): Promise<void> {
    this.#pass.check(command);
    const at = Math.ceil(this.now);
    await this.#pass.advance(at, this.actions);
    this.actions.splice(this.#pass.done, Number.POSITIVE_INFINITY, { ...command, at });
    this.furthest = at;
    await this.#pass.advance(at, this.actions);
    await this.poll();
  }
}
