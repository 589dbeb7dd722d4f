import type { ClientHistory } from '../../course/incidents/incident.ts';
import type { Command, PageProgram } from '../../simulator/browser/cluster.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { RunPlan } from './observer.ts';
import type { Playback, Until } from './playback.ts';
import { type Action, Playthrough } from './playthrough.ts';

/**
 * A run that can go back. The plan and the actions determine everything, so an earlier moment is reached by
 * starting over.
 */
export class ClusterRun implements Playback {
  readonly actions: Action[];
  furthest = 0;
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

  get now(): number {
    return this.#pass.now;
  }

  get lastStop(): number {
    return this.#pass.stops.at(-1) ?? 0;
  }

  get isBusy(): boolean {
    return this.#pass.busyUntil > this.now;
  }

  async goTo(moment: number): Promise<void> {
    const pass = this.#pass?.now <= moment ? this.#pass : await this.#begin();
    await pass.advance(moment, this.actions);
    await pass.poll();
    this.#pass = pass;
    this.furthest = Math.max(this.furthest, moment);
  }

  async advance(to: number, { isBusy, stopAfter, withinMs }: Until = {}): Promise<void> {
    const deadline = withinMs === undefined ? Number.POSITIVE_INFINITY : performance.now() + withinMs;
    const isEnough = () =>
      (isBusy && this.isBusy) ||
      (stopAfter !== undefined && this.lastStop > stopAfter) ||
      performance.now() > deadline;
    await this.#pass.advance(to, this.actions, isEnough);
    this.furthest = Math.max(this.furthest, this.now);
  }

  /** What clients have seen so far. */
  seen(): Promise<ClientHistory> {
    return this.#pass.seen();
  }

  poll(): Promise<void> {
    return this.#pass.poll();
  }

  async stepBack(): Promise<void> {
    const { now } = this;
    await this.goTo(this.#pass.stops.findLast((stop) => stop < now) ?? 0);
  }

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
