/** The lock on a stack's nodes, and whether they run for the learner or for the checks. `Stack` has the timeline. */
import { type LockOptions, takeLock } from '../machine/files/lock.ts';
import type { Environments } from './bare-stack.ts';
import type { FaultInForce } from './faults/in-force.ts';
import type { ImageProblem } from './startup/image-problem.ts';
import type { NodeDidNotStart } from './startup/node-did-not-start.ts';

export const NODES_LOCK = '.breaking.lock';

/** A single fault takes only a moment, ms. */
const FAULT_MS = 1_000;

/** For a command that replaces or removes the nodes. It waits for a restart, too, and even works on a full disk. */
export const PATIENTLY = { waitMs: 15_000, onWait() {}, optional: true } satisfies LockOptions;

/**
 * Whatever starts, stops, or breaks the nodes of a home folder holds this lock.
 * @throws UserError `workspace-busy` if another command has it, and isn't done within a moment
 */
export function lockNodes(home: string, command: string, options: LockOptions = {}): Promise<Disposable> {
  return takeLock(home, command, { name: NODES_LOCK, waitMs: FAULT_MS, ...options });
}

type Urls = Readonly<Record<string, string>>;

/**
 * - `own`: the nodes run on the learner's disk, with their settings, at their addresses.
 * - `borrowed`: this command runs them on scratch disks, at other addresses, with the checks' settings.
 * - `lent`: they haven't been given back yet. Another command has them or was killed, or this one is returning them.
 *
 * While they're at other addresses, `ownUrls` has the ones that they get back.
 */
export type Custody =
  | { kind: 'own' }
  | { kind: 'borrowed'; ownUrls: Urls; overrides: Environments }
  | { kind: 'lent'; ownUrls: Urls };

/** The nodes, while this command has borrowed them. It holds their lock until it's disposed. */
export interface Loan extends Disposable {
  /** The learner's faults, which were undone to lend the nodes. */
  readonly healed: readonly FaultInForce[];
  /** Deletes the learner's data on all nodes, as one wipe. No check can run after that. */
  wipeOwnData(): Promise<void>;
  /**
   * Deletes the scratch disks, and starts all nodes with the learner's data and settings.
   * @param withinMs how long to wait for them to respond. By default, as long as any start may take.
   * @returns why they didn't start, if they didn't
   */
  giveBack(withinMs?: number): Promise<NodeDidNotStart | ImageProblem | undefined>;
  /** Removes nodes that were started only for this loan. */
  removeNodes(): Promise<void>;
}
