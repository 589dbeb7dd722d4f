import { parseBody } from '../machine/parse-body.ts';
import { UNKNOWN } from './display.ts';
import type { Fields } from './message.ts';

export const ROLES = ['leader', 'candidate', 'follower'] as const;

export type Role = (typeof ROLES)[number];

/** What's known about a node without asking it more than `GET /health`. */
export interface NodeState {
  name: string;
  status: 'running' | 'paused' | 'exited' | 'absent';
  /** Whether the node just responded to GET /health; false unless it's running. */
  responds: boolean;
  /** From /health; absent if it doesn't say. */
  role?: string;
  term?: number;
}

/** Asks nodes about themselves. */
export interface Asker {
  /**
   * @param path with its query
   * @param kind a name for all requests of this kind; by default, the path
   * @returns the response's body, or undefined if no response with status 200 arrives in time
   */
  ask<T>(node: string, path: string, kind?: string): Promise<T | undefined>;
  /** Whether the last request of this kind ran into a function that the learner hasn't written yet. */
  isUnwritten?(node: string, kind: string): boolean;
}

/** What a probe starts from: the current state of the nodes. */
export interface PolledCluster {
  nodes: readonly NodeState[];
  /** What /health said, by node. */
  health: ReadonlyMap<string, Record<string, unknown>>;
  asker: Asker;
  /**
   * Reads a node's journal from its disk. It's set during a check and in a figure, where a probe mustn't send a request
   * that makes a node write to its disk.
   */
  journal?(node: string): Promise<Fields[]>;
}

/** Finds out what matters in a system by asking its nodes. A node that doesn't respond is not an error. */
export interface Probe<View> {
  /**
   * Whether its requests reach only code that the course provides. Other probes might run into an unwritten
   * exercise, so they wait while `dsc verify` is running. Otherwise, it would take the error for its own.
   */
  readonly askGivenCodeOnly: boolean;
  poll(cluster: PolledCluster): Promise<View>;
}

/** The records of a node's journal, which is the only file on its disk. @param files their contents, by path */
export function journalIn(files: ReadonlyMap<string, unknown>): Fields[] {
  const [file = ''] = files.values();
  // What follows the last line break is a line that hasn't been written completely.
  const lines = String(file).split('\n').slice(0, -1);
  return lines.map((line) => Object(parseBody(line)));
}

/** A field of a response if it's a number; otherwise nothing. */
export function number<Name extends string>(
  name: Name,
  value: unknown,
): Record<Name, number> | Record<never, never> {
  return typeof value === 'number' ? ({ [name]: value } as Record<Name, number>) : {};
}

/** What a node has said where a number belongs. Any other value is JSON, so that `"3"` doesn't look like `3`. */
export type Reported = number | string;

/** A field of a response that should be a number; nothing if it's missing. */
export function reported<Name extends string>(
  name: Name,
  value: unknown,
): Record<Name, Reported> | Record<never, never> {
  if (value === undefined) return {};
  return { [name]: typeof value === 'number' ? value : JSON.stringify(value) } as Record<Name, Reported>;
}

/** The running leader with the latest term. */
export function latestLeader(nodes: readonly NodeState[]): NodeState | undefined {
  return nodes
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .toSorted((one, other) => (other.term ?? 0) - (one.term ?? 0))[0];
}

/** `leader`, `term 2`. A node begins as a follower, and doesn't mention that. */
export function roleWords({ role = 'follower', term }: NodeState): string[] {
  return term === undefined ? [] : [role, `term ${term}`];
}

/** `3/5`: how many of a log's entries its node knows to be committed. */
export function committedWords({
  commitIndex,
  lastLogIndex,
}: {
  commitIndex?: Reported;
  lastLogIndex?: Reported;
}): string {
  return commitIndex === undefined ? UNKNOWN : `${commitIndex}/${lastLogIndex ?? UNKNOWN}`;
}
