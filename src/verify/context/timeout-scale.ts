import { monitorEventLoopDelay } from 'node:perf_hooks';
import { MAX_TIMEOUT_SCALE, measureSlowness, timeoutScaleFactor } from '../../machine/load.ts';
import type { Check } from '../check.ts';

/**
 * Slack to add to time limits on an idle machine, in ms: for scheduling, a loopback round trip, and a garbage
 * collection.
 */
const IDLE_SLACK_MS = 250;

/** How long to wait for things, relative to an idle machine. */
export interface TimeoutScale {
  /** 1 on an idle machine, more on a busy one. */
  readonly factor: number;
  /** Whether the machine is so slow that a missing response says nothing about the nodes. */
  readonly isAtLimit: boolean;
  /** How late things can be on this machine without it being the node's fault, in ms. */
  readonly slackMs: number;
  /** Measures again. */
  measure(): void;
}

/** In virtual time, no machine is ever busy. */
export const VIRTUAL_TIMEOUT_SCALE: TimeoutScale = {
  factor: 1,
  isAtLimit: false,
  slackMs: IDLE_SLACK_MS,
  measure: () => {},
};

/**
 * A check's settings, with its `timeLimits` extended for this machine. The factor is rounded down to a whole number,
 * because nodes are restarted whenever their settings change.
 */
export function scaledSettings(
  { settings = {}, timeLimits = [] }: Pick<Check, 'settings' | 'timeLimits'>,
  { factor }: Pick<TimeoutScale, 'factor'>,
): Record<string, string> {
  const extended = timeLimits.map((name) => [name, String(Number(settings[name]) * Math.floor(factor))]);
  return { ...settings, ...Object.fromEntries(extended) };
}

/**
 * How slow this machine is right now, so that waiting can be scaled, and no correct solution fails for lack
 * of CPU time.
 */
export class MeasuredTimeoutScale implements TimeoutScale {
  readonly #delay = monitorEventLoopDelay({ resolution: 10 });
  #slowness = 1;

  constructor() {
    this.#delay.enable();
    this.measure();
  }

  get factor(): number {
    return timeoutScaleFactor(this.#slowness);
  }

  get isAtLimit(): boolean {
    return this.#slowness > MAX_TIMEOUT_SCALE;
  }

  get slackMs(): number {
    const late = this.#delay.count > 0 ? this.#delay.percentile(99) / 1e6 - 10 : 0;
    return Math.round(IDLE_SLACK_MS * this.factor + 4 * Math.max(0, late));
  }

  measure(): void {
    this.#slowness = measureSlowness(MAX_TIMEOUT_SCALE);
  }

  stop(): void {
    this.#delay.disable();
  }
}
