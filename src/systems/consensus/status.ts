import { type SystemTable, UNKNOWN } from '../display.ts';
import { changeWords } from '../key-value.ts';
import { type Asker, committedWords, number, type PolledCluster, type Probe } from '../probe.ts';

/** Sessions 8 to 10. A node that doesn't respond has only its name. */
export interface RaftView {
  kind: 'raft';
  nodes: {
    name: string;
    state?: string;
    currentTerm?: number;
    votedFor?: string | null;
    commitIndex?: number;
    lastApplied?: number;
    lastLogIndex?: number;
    /** The last twenty or so, oldest first. Commands are in words: `roof=slate`. */
    entries?: { index: number; term: number; command?: string }[];
  }[];
}

export type RaftNode = RaftView['nodes'][number];
type Entries = NonNullable<RaftNode['entries']>;

const MAX_ENTRIES = 20;

/**
 * Each node's term, vote, and commit index, and the end of its log, which is requested only after a change.
 */
export class RaftProbe implements Probe<RaftView> {
  readonly askGivenCodeOnly = true;
  readonly #logs = new Map<string, { state: string; entries: Entries }>();

  async poll({ nodes, asker }: PolledCluster): Promise<RaftView> {
    const rows = nodes.map(({ name, responds }) => (responds ? this.#node(name, asker) : { name }));
    return { kind: 'raft', nodes: await Promise.all(rows) };
  }

  async #node(name: string, asker: Asker): Promise<RaftNode> {
    const status = await asker.ask<Record<string, unknown>>(name, '/status');
    if (!status) return { name };
    const { state, votedFor, currentTerm, commitIndex, lastApplied, lastLogIndex, lastLogTerm } = status;
    const entries = await this.#log(name, Number(lastLogIndex ?? 0), Number(lastLogTerm ?? 0), asker);
    return {
      name,
      ...(typeof state === 'string' && { state }),
      ...number('currentTerm', currentTerm),
      ...((typeof votedFor === 'string' || votedFor === null) && { votedFor }),
      ...number('commitIndex', commitIndex),
      ...number('lastApplied', lastApplied),
      ...number('lastLogIndex', lastLogIndex),
      ...(entries && { entries }),
    };
  }

  /** Two logs with the same last index and term are identical. */
  async #log(name: string, lastIndex: number, lastTerm: number, asker: Asker): Promise<Entries | undefined> {
    const state = `${lastIndex} ${lastTerm}`;
    const known = this.#logs.get(name);
    if (known?.state === state) return known.entries;
    const from = Math.max(1, lastIndex - MAX_ENTRIES + 1);
    const path = `/log?from=${from}&limit=${MAX_ENTRIES}`;
    const response =
      lastIndex === 0
        ? []
        : await asker.ask<{ index?: number; term?: number; command?: unknown }[]>(name, path, 'log');
    if (!Array.isArray(response)) return undefined;
    const entries = response.map(({ index, term, command }, at) => ({
      index: index ?? from + at,
      term: Number(term),
      ...(command != null && { command: changeWords(command) }),
    }));
    this.#logs.set(name, { state, entries });
    return entries;
  }
}

/** How many entries of each log fit beside the other columns. */
const SHOWN_ENTRIES = 12;

/**
 * Each node with its term, its vote, and the end of its log. The logs start at the same index, so that you
 * can compare them.
 */
export function raftTable({ nodes }: RaftView): SystemTable {
  const last = Math.max(0, ...nodes.map(({ lastLogIndex }) => lastLogIndex ?? 0));
  const first = Math.max(1, last - SHOWN_ENTRIES + 1);
  const rows = nodes.map((node) => {
    const {
      name,
      state = UNKNOWN,
      currentTerm = UNKNOWN,
      votedFor = UNKNOWN,
      commitIndex,
      entries = [],
    } = node;
    const log = entries
      .filter(({ index }) => index >= first)
      .map(({ index, term, command }) => ({
        text: term,
        solid: commitIndex !== undefined && index <= commitIndex,
        title: `entry ${index}, term ${term}${command ? `: ${command}` : ''}`,
      }));
    return [name, state, currentTerm, votedFor ?? 'nobody', committedWords(node), log];
  });
  const ofLog = first === 1 ? 'Terms in the log' : `Terms from entry ${first} on`;
  return {
    title: 'Terms, votes, and logs',
    heads: ['Node', 'State', 'Term', 'Vote', 'Committed', last === 0 ? '' : ofLog],
    rows,
  };
}
