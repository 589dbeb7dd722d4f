import type { Command } from '../../simulator/browser/cluster.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { RunPlan } from './observer.ts';
import type { Action } from './playthrough.ts';

/** What lets time stop earlier. Plain JSON, so that it can be sent to a worker. */
export interface Until {
  /** Stops when messages that aren't routine are on their way. */
  isBusy?: boolean;
  /** Stops when something has happened that's worth a stop, later than this moment, virtual ms. */
  stopAfter?: number;
  /** Stops after this much real time, ms. */
  withinMs?: number;
}

/** What a figure needs to know about a run. */
export interface PlaybackState {
  /** The reader's actions, in order. Those that are still ahead will happen unless the reader acts first. */
  readonly actions: readonly Action[];
  /** The cluster as it is now. */
  readonly model: ClusterModel;
  /** Virtual ms since the beginning. */
  readonly now: number;
  /** The latest moment that the reader has seen since the last action, virtual ms. */
  readonly furthest: number;
  /** The latest moment that's worth a stop, virtual ms. It can still be a little ahead. */
  readonly lastStop: number;
  /** Whether messages that aren't routine are on their way. */
  readonly isBusy: boolean;
}

/** A cluster's run, in this page or in a worker. Wait for each call to end before the next one. */
export interface Playback extends PlaybackState {
  /** Goes to any moment, virtual ms. */
  goTo(moment: number): Promise<void>;
  /** Lets time pass until a moment, virtual ms. Doesn't ask the nodes what they know: see `poll`. */
  advance(to: number, until?: Until): Promise<void>;
  /** Asks the nodes what they know. */
  poll(): Promise<void>;
  /** Goes back to the last moment that was worth a stop. */
  stepBack(): Promise<void>;
  /**
   * Does something now. Actions that were still ahead won't happen.
   * @throws UserError if the command makes no sense
   */
  act(command: Command): Promise<void>;
}

/** Begins a run. @param emit called with important news, but not while a moment is being reached again */
export type MakePlayback = (
  plan: RunPlan,
  actions: readonly Action[],
  emit: (text: string) => void,
) => Playback;
