import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Stack } from '../../stack/stack.ts';
import type { NodeClient } from '../check.ts';

/**
 * What `dsc chaos --predict` asks before it injects a fault, and how it measures the answers. Each session
 * has its own, in `predictions.ts`. Whatever it writes to the nodes stays there, so it writes little, under
 * names that start with `dsc-`. The nodes can already hold data, have other settings than the defaults, and
 * be affected by earlier faults.
 * @returns undefined if the nodes can't yet do what it would measure
 */
export type Predict = (cluster: ProbedCluster) => Promise<Prediction | undefined>;

interface Prediction {
  questions: PredictionQuestion[];
  /**
   * Injects the fault, waits, undoes it, and measures the answers along the way.
   * @returns the answers, in the order of the questions
   */
  measure(fault: PassingFault): Promise<MeasuredAnswer[]>;
}

export interface PredictionQuestion {
  ask: string;
  /** At least two. Which one is right must not depend on chance. */
  options: string[];
}

export interface MeasuredAnswer {
  /** The index of the right option. */
  option: number;
  /** The exact result: "1240 ms", "node3, in term 4". */
  measured: string;
  /** Two sentences that explain the result. Learners choose the fault, so they have to be true for any. */
  why: string;
}

/** The fault that the learner has chosen. */
export interface PassingFault {
  /** Injects it. */
  begin(): Promise<void>;
  /** Resolves when the fault has lasted as long as it should. */
  lasts(): Promise<void>;
  /** Undoes it. A killed node is started again. */
  end(): Promise<void>;
}

/** The learner's cluster, and clients for it. */
export interface ProbedCluster {
  readonly nodes: readonly string[];
  /** The nodes that are neither dead nor paused before the fault. */
  readonly running: readonly string[];
  /** The nodes that the fault names; none if it affects all links. */
  readonly broken: readonly string[];
  /** How long the fault lasts, ms. */
  readonly lastsMs: number;
  /** Unique on this machine. */
  readonly id: string;
  node(name: string): NodeClient;
  /** A variable that the node was last started with; undefined if dsc doesn't know it. */
  setting(node: string, name: string): string | undefined;
  /** For `chatClient`. */
  readonly stack: Pick<Stack, 'ownUrl' | 'environmentOf'>;
  /** Calls this when the prediction is over, for example to disconnect such a client. */
  atEnd(cleanUp: () => void): void;
  /** The requests between nodes since the questions were asked. */
  messages(): Promise<ProxyMessage[]>;
  /** Waits. Rejects if the learner presses Ctrl-C. */
  elapse(ms: number): Promise<void>;
  /**
   * Looks again and again, until `isDone` accepts what it sees, or the time is up. Rejects like `elapse`.
   * @param isDone by default, it accepts anything truthy
   * @returns what it saw last
   */
  poll<T>(withinMs: number, look: () => T | Promise<T>, isDone?: (seen: T) => boolean): Promise<T>;
}
