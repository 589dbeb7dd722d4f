import { Queue } from '../../machine/queue.ts';
import type { UserError } from '../../machine/user-error.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import { afterThisTask } from '../../simulator/browser/host.ts';
import type { FigureSetup } from './figure-setup.ts';

/** How much virtual time passes in one unit of real time. `auto` is slow while there's something to see. */
export type Speed = number | 'auto';

/** The speeds of `auto`. A message takes almost a second, and an election timeout one or two. */
const SLOW = 0.03;
const QUICK = 0.4;

/** How much of the time the simulation can use. The rest is for drawing. */
const MAX_TIME_SHARE = 0.5;

/** After a longer break, such as in a hidden tab, the clock continues from where it was, ms. */
const LONGEST_FRAME_MS = 300;

/** How often to ask the nodes what they know while the run plays, ms. */
const POLL_EVERY_MS = 120;

/** A step ends after this much virtual time, even if nothing has happened, ms. */
const LONGEST_STEP_MS = 2_000;

/** How long each step is shown to readers who prefer reduced motion, ms. */
const CALM_STEP_MS = 1_200;

const calm = window.matchMedia('(prefers-reduced-motion: reduce)');

type Story = Pick<FigureSetup, 'actions' | 'begin' | 'end'>;

interface Listener {
  /** Called in each frame, and after everything that the reader does. */
  moved(): void;
  /** Called when the nodes have been asked what they know. */
  polled(): void;
  /** Called after the reader has gone to another moment. */
  jumped(): void;
  /** Called when the run has stopped at the end of its story. */
  ended(): void;
}

/** Plays a run at the reader's speed, and does what the reader wants, one thing after the other. */
export class Player {
  speed: Speed = 'auto';
  isPlaying = false;
  /** Whether the run has stopped at the end of its story, and hasn't moved since. */
  hasEnded = false;
  readonly run: ClusterRun;
  readonly #story: Story;
  readonly #listener: Listener;
  readonly #tasks = new Queue();
  #isVisible = true;
  #isWaiting = false;
  /** Where the current step began, virtual ms. Undefined if the run is to go on. */
  #stepFrom: number | undefined;
  #lastFrame = 0;
  #polledAt = 0;

  constructor(run: ClusterRun, story: Story, listener: Listener) {
    this.run = run;
    this.#story = story;
    this.#listener = listener;
  }

  /** While the figure is out of sight, nothing runs. */
  set isVisible(isVisible: boolean) {
    this.#isVisible = isVisible;
    this.#wait();
  }

  play(): void {
    this.#stepFrom = undefined;
    this.#begin();
  }

  /** Stops after the frame that's being simulated, and then shows what the nodes know. */
  async pause(): Promise<void> {
    if (!this.isPlaying) return;
    this.isPlaying = false;
    await this.#do(() => this.run.poll());
  }

  /** Plays until something happens. */
  step(): void {
    this.#stepFrom = this.run.now;
    this.#begin();
  }

  stepBack(): Promise<void> {
    return this.#jump(() => this.run.stepBack());
  }

  /** @param moment virtual ms */
  goTo(moment: number): Promise<void> {
    return this.#jump(() => this.run.goTo(moment));
  }

  /** Goes back to the script, without what the reader has done. */
  startOver(): Promise<void> {
    return this.#jump(() => this.run.startOver(this.#story.actions, this.#story.begin));
  }

  /** What the reader has done, including what's ahead after going back. */
  get ownActions(): Action[] {
    return this.run.actions.filter((action) => !this.#story.actions.includes(action));
  }

  /** When the story is over, virtual ms. Infinite if it has no end, or if the reader has changed it before that. */
  get end(): number {
    const { end = Number.POSITIVE_INFINITY } = this.#story;
    return this.ownActions.some(({ at }) => at < end) ? Number.POSITIVE_INFINITY : end;
  }

  /**
   * Changes the run, without stopping it. If the story has just ended, the run goes on.
   * @returns why that can't be done; empty if it was done
   */
  async change(task: () => Promise<void>): Promise<string> {
    try {
      await this.#do(task);
      if (this.hasEnded) this.play();
      return '';
    } catch (error) {
      const { name, message, why, fix } = error as UserError;
      // An incident's script has its own copy of the class.
      if (name !== 'UserError') throw error;
      return [message, why, fix].filter(Boolean).join(' ');
    }
  }

  async #jump(go: () => Promise<void>): Promise<void> {
    this.isPlaying = false;
    this.hasEnded = false;
    await this.#do(go);
    this.#listener.jumped();
  }

  async #do(task: () => Promise<void>): Promise<void> {
    await this.#tasks.run(task).finally(() => {
      this.#listener.moved();
      this.#listener.polled();
    });
  }

  #begin(): void {
    this.isPlaying = true;
    this.hasEnded = false;
    this.#lastFrame = performance.now();
    this.#listener.moved();
    this.#wait();
  }

  /** Waits for the next frame, unless it's already waiting. */
  #wait(): void {
    if (!this.isPlaying || !this.#isVisible || this.#isWaiting) return;
    this.#isWaiting = true;
    const play = async () => {
      this.#isWaiting = false;
      if (!this.isPlaying) return;
      if (calm.matches) await this.#do(() => this.#leap());
      else await this.#playFrame();
      this.#wait();
    };
    if (calm.matches && this.#stepFrom === undefined) setTimeout(play, CALM_STEP_MS);
    else requestAnimationFrame(play);
  }

  async #playFrame(): Promise<void> {
    this.#listener.moved();
    // The browser paints the frame first, which would look as if the simulation were slow.
    await new Promise<void>(afterThisTask);
    await this.#tasks.run(() => this.#advance());
    if (this.isPlaying && performance.now() - this.#polledAt < POLL_EVERY_MS) return;
    this.#polledAt = performance.now();
    await this.#do(() => this.run.poll());
  }

  async #advance(): Promise<void> {
    // The reader might have stopped the run since this frame began.
    if (!this.isPlaying) return;
    const { run } = this;
    const began = performance.now();
    const passed = Math.min(LONGEST_FRAME_MS, began - this.#lastFrame);
    this.#lastFrame = began;
    const isQuick = this.speed === 'auto' && !run.isBusy;
    const automatic = isQuick ? QUICK : SLOW;
    const rate = this.speed === 'auto' ? automatic : this.speed;
    const end = this.#endAhead;
    const to = Math.min(this.#stepEnd, end, run.now + passed * rate);
    await run.advance(to, { isBusy: isQuick, withinMs: passed * MAX_TIME_SHARE });
    if (run.now >= this.#stepEnd) this.isPlaying = false;
    this.#stopAt(end);
  }

  /** A whole step at once. */
  async #leap(): Promise<void> {
    const { run } = this;
    const { now } = run;
    const end = this.#endAhead;
    await run.advance(Math.min(end, now + LONGEST_STEP_MS), { stopAfter: now });
    await run.advance(Math.min(end, run.lastStop));
    await run.poll();
    if (this.#stepFrom !== undefined) this.isPlaying = false;
    this.#stopAt(end);
  }

  #stopAt(end: number): void {
    if (this.run.now < end) return;
    this.isPlaying = false;
    this.hasEnded = true;
    this.#listener.ended();
  }

  /** Where the run will stop by itself, virtual ms. From the end of its story, it can go on forever. */
  get #endAhead(): number {
    return this.run.now < this.end ? this.end : Number.POSITIVE_INFINITY;
  }

  /** When the current step ends, as far as is known, virtual ms. */
  get #stepEnd(): number {
    if (this.#stepFrom === undefined) return Number.POSITIVE_INFINITY;
    const { lastStop } = this.run;
    return lastStop > this.#stepFrom ? lastStop : this.#stepFrom + LONGEST_STEP_MS;
  }
}
