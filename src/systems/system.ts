import type { ParsedMessage, Summary } from './message.ts';

/** Everything that dsc knows about one of the course's systems. */
export interface System<View = unknown> {
  /**
   * The topics that a session's timelines leave out, because they come up all the time. A topic is a message's `type`
   * (`Heartbeat`), a request without one (`GET /health`), or a traced event with the type of its message.
   */
  routineTopics(session: number): readonly string[];
  /** Whether nodes send such messages all the time, even if nothing is going on. `routineTopics` count, too. */
  isRoutine(message: ParsedMessage): boolean;
  /** Whether a picture puts words on this routine message. By default, it doesn't. */
  deservesWords?(message: ParsedMessage): boolean;
  /** May throw if a field has the wrong type, so call it through `Protocol`. */
  summarize(message: ParsedMessage): Summary;
  /** A frame on a WebSocket, on one line. By default, that lists its fields, as for a request. */
  describeFrame?(frame: unknown): string;
  probe(session: number): Probe<View>;
  table(view: View): SystemTable;
}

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

/** Something that will happen to a node unless a message comes first. */
export interface TimerView {
  node: string;
  /** When it will fire, epoch ms. */
  at: number;
  /** The longest that such a timer can take, ms. */
  maxMs: number;
}

/** A sentence of a figure's story. */
export interface Note {
  /** Epoch ms. */
  at: number;
  node: string;
  text: string;
}

/** Asks nodes about themselves. */
export interface Asker {
  /**
   * @param path with its query
   * @param kind a name for all requests of this kind; by default, the path
   * @returns the response's body, or undefined if no response with status 200 arrives in time
   */
  ask<T>(node: string, path: string, kind?: string): Promise<T | undefined>;
}

/** What a probe starts from: the current state of the nodes. */
export interface Look {
  nodes: readonly NodeState[];
  /** What /health said, by node. */
  health: ReadonlyMap<string, Record<string, unknown>>;
  asker: Asker;
}

/** Finds out what matters in a system by asking its nodes. A node that doesn't respond is not an error. */
export interface Probe<View> {
  /**
   * Whether its requests reach only code that the course provides. Other probes might run into an unwritten
   * exercise, so they wait while `dsc verify` is running. Otherwise, it would take the error for its own.
   */
  readonly askGivenCodeOnly: boolean;
  look(look: Look): Promise<View>;
}

/** What can be seen of a system, as a table, which the terminal and the browser lay out. */
export interface SystemTable {
  title: string;
  /** A line about the whole system, or why there are no rows. */
  about?: string;
  /** The columns' headings. The first column names the rows. */
  heads: string[];
  rows: Cell[][];
  /** A ring to draw, if that's possible. */
  ring?: RingPoint[];
}

/** Text, or several items in a row. Undefined if it's unknown. */
export type Cell = string | number | undefined | Item[];

export interface Item {
  text: string | number;
  /** Whether it's final, like a committed entry. Such items are drawn filled. */
  solid?: boolean;
  /** More about it, for a tooltip. */
  title?: string;
}

/** A point on a ring of hashes. It owns the range between the previous point and itself. */
export interface RingPoint {
  /** An unsigned 32-bit integer. */
  hash: number;
  node: string;
}

/** The nodes that respond, in order. */
export function responding({ nodes }: Look): string[] {
  return nodes.filter(({ responds }) => responds).map(({ name }) => name);
}

/** A field of a response if it's a number; otherwise nothing. */
export function number<Name extends string>(
  name: Name,
  value: unknown,
): Record<Name, number> | Record<never, never> {
  return typeof value === 'number' ? ({ [name]: value } as Record<Name, number>) : {};
}
