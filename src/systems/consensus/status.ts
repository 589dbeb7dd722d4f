import { type SystemTable, UNKNOWN } from '../display.ts';
import { changeWords, valueText } from '../key-value.ts';
import type { Fields } from '../message.ts';
import {
  type Asker,
  committedWords,
  type PolledCluster,
  type Probe,
  type Reported,
  reported,
} from '../probe.ts';

/** Sessions 8 to 10. A node that doesn't respond has only its name. */
export interface RaftView {
  kind: 'raft';
  nodes: RaftNode[];
  /** During a check, the first place at which two logs have different entries. */
  differsAt?: number;
}

export interface RaftNode {
  name: string;
  state?: string;
  currentTerm?: Reported;
  votedFor?: string | null;
  commitIndex?: Reported;
  lastLogIndex?: Reported;
  /** The last twenty or so, oldest first, or all from `differsAt` on. */
  entries?: RaftEntry[];
}

export interface RaftEntry {
  /** Its place in the log, from 1. In correct code, that's its index. */
  position: number;
  index?: Reported;
  term?: Reported;
  /** In words: `roof=slate`. */
  command?: string;
}

const MAX_ENTRIES = 20;

/** A check compares whole logs, so its replay needs more than their ends. */
const MAX_ENTRIES_IN_CHECK = 500;

export function isCommitted({ position }: RaftEntry, { commitIndex }: RaftNode): boolean {
  return typeof commitIndex === 'number' && position <= commitIndex;
}

export function isSameEntry(one: RaftEntry, other: RaftEntry): boolean {
  return one.term === other.term && one.command === other.command;
}

/**
 * Each node's term, vote, and commit index, and the end of its log. That's read every time, because with a bug, a log
 * can change while its last index and term don't.
 */
export class RaftProbe implements Probe<RaftView> {
  readonly askGivenCodeOnly = true;

  async poll({ nodes, asker, journal }: PolledCluster): Promise<RaftView> {
    const count = journal ? MAX_ENTRIES_IN_CHECK : MAX_ENTRIES;
    const rows = nodes.map(({ name, responds }) => (responds ? askNode(name, asker, count) : { name }));
    const view: RaftView = { kind: 'raft', nodes: await Promise.all(rows) };
    return journal ? fromFirstDifference(view) : view;
  }
}

/** Keeps the end of each log, and whatever follows the first difference or comes right before it. */
function fromFirstDifference({ kind, nodes }: RaftView): RaftView {
  const all = nodes.flatMap(({ entries = [] }) => entries);
  const disputed = [...Map.groupBy(all, ({ position }) => position)].filter(([, rivals]) =>
    rivals.some((entry) => !isSameEntry(entry, rivals[0]!)),
  );
  const differsAt = Math.min(...disputed.map(([position]) => position));
  const kept = (entries: RaftEntry[]) =>
    entries.filter(({ position }) => position > Math.min(differsAt, entries.at(-1)!.position) - MAX_ENTRIES);
  return {
    kind,
    nodes: nodes.map((node) => (node.entries ? { ...node, entries: kept(node.entries) } : node)),
    ...(disputed.length > 0 && { differsAt }),
  };
}

async function askNode(name: string, asker: Asker, count: number): Promise<RaftNode> {
  const status = await asker.ask<Record<string, unknown>>(name, '/status');
  if (!status) return { name };
  const { state, votedFor, currentTerm, commitIndex, lastLogIndex } = status;
  const entries = await askLog(name, lastLogIndex, asker, count);
  return {
    name,
    ...(typeof state === 'string' && { state }),
    ...reported('currentTerm', currentTerm),
    ...(votedFor !== undefined && { votedFor: votedFor === null ? null : valueText(votedFor) }),
    ...reported('commitIndex', commitIndex),
    ...reported('lastLogIndex', lastLogIndex),
    ...(entries && { entries }),
  };
}

async function askLog(
  name: string,
  lastIndex: unknown,
  asker: Asker,
  count: number,
): Promise<RaftEntry[] | undefined> {
  // Before session 9, a node doesn't have to show its log.
  if (!lastIndex) return [];
  const from = Math.max(1, (Math.floor(Number(lastIndex)) || 0) - count + 1);
  const log = await asker.ask<Fields[]>(name, `/log?from=${from}&limit=${count}`, 'log');
  if (!Array.isArray(log)) return undefined;
  return log.slice(0, count).map((entry, at) => {
    const { index, term, command } = Object(entry) as Fields;
    return {
      position: from + at,
      ...reported('index', index),
      ...reported('term', term),
      ...(command != null && { command: changeWords(command) || valueText(command) }),
    };
  });
}

/** Each node's term and vote. The list of nodes has their roles, which it gets more often. */
export function raftTable({ nodes }: RaftView): SystemTable {
  const rows = nodes.map((node) => {
    const { name, currentTerm = UNKNOWN, votedFor = UNKNOWN } = node;
    return [name, currentTerm, votedFor ?? 'nobody', committedWords(node)];
  });
  return { title: 'Terms, votes, and logs', heads: ['Node', 'Term', 'Vote', 'Committed'], rows };
}
