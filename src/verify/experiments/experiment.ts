import type { NodeStatus } from '../../stack/bare-stack.ts';
import type { WireMessage } from '../../stack/wire/protocol.ts';
import type { NodeResponse } from '../check.ts';

/**
 * An exercise in which learners break something in their own cluster, and how to recognize the outcome from
 * outside. A session's experiments are in `lessons/session-NN/experiments.ts`.
 */
export interface Experiment {
  /** The chapter, and the exercise's number on its page: `6.6`. */
  exercise: string;
  /** What learners do, in a few words. It doesn't give the outcome away. */
  task: string;
  /** What should have happened. */
  outcome: string;
  /** Looks for the outcome. It can't change anything. */
  observe(evidence: Evidence): Promise<Finding>;
}

/**
 * Either what happened in this cluster, with actual values, or what hasn't happened yet, and what to do next.
 * A `command` to run gets its own line, so that it's easy to copy.
 */
export type Finding = { seen: string[] } | { missing: string; next: string; command?: string };

/**
 * What an observer can see of a cluster: its nodes now, and what has happened since the last `dsc verify`.
 */
export interface Evidence {
  /** All nodes as they are now. */
  readonly nodes: readonly NodeStatus[];
  /** Sends a GET. Returns undefined if there's no response. */
  get(node: string, path: string): Promise<NodeResponse | undefined>;
  /** The body of a GET that returns 200. */
  read<T = any>(node: string, path: string): Promise<T | undefined>;
  /**
   * The requests between two nodes, oldest first. The wire keeps the last 5,000, a few minutes of heartbeats.
   */
  messages(filter?: { from?: string; to?: string; path?: string }): Promise<WireMessage[]>;
  /** When nodes started, ended, or changed roles, oldest first. */
  changes(): Promise<NodeChange[]>;
}

/** A change in a node's state, from its trace. */
export interface NodeChange {
  node: string;
  /** Epoch ms. */
  at: number;
  /** Its new role, or `started` or `ended`. */
  state: string;
  /** The node's term, if it has one. */
  term?: number;
  /** The trace's other fields. */
  more: Record<string, unknown>;
}
