import { NO_CHANGE } from '../claims.ts';
import {
  type EntryMark,
  isViolatedAt,
  type Log,
  type LogEntry,
  type Logs,
  shorten,
  UNKNOWN,
  type Violation,
} from '../display.ts';
import type { Fields } from '../message.ts';
import type { PolledCluster } from '../probe.ts';
import { logIn } from '../replicated-log.ts';
import type { Inside } from '../system.ts';
import { isCommitted, isSameEntry, type RaftEntry, type RaftNode, type RaftView } from './status.ts';

const LEGEND = {
  committed: 'committed, as far as the node knows',
  open: 'not committed yet',
  differs: "not the latest leader's entry",
};

/** How many characters of a command a terminal shows. */
const BRIEF_LENGTH = 14;

/** An entry before the end of its log, which is all that's read. */
const NOT_READ: LogEntry = { text: UNKNOWN, about: 'not read', marks: ['unknown'] };

/** Lets a dead node's disk answer in its place. */
export function withDisks({ nodes, health, asker }: PolledCluster, inside: Inside): PolledCluster {
  const dead = nodes.filter(({ status }) => status === 'exited').map(({ name }) => name);
  const ask = async <T>(node: string, path: string) =>
    dead.includes(node) ? (responseTo(path, await inside.journal(node)) as T) : asker.ask<T>(node, path);
  const answering = nodes.map((node) => (dead.includes(node.name) ? { ...node, responds: true } : node));
  return { nodes: answering, health, asker: { ask } };
}

/** The response to `GET /status` or `GET /log`, going by `raft.log`, which `solutions/consensus/storage.ts` writes. */
function responseTo(path: string, journal: readonly Fields[]): unknown {
  const log = logIn(journal);
  if (path !== '/status') return log.slice(Number(/from=(\d+)/.exec(path)?.[1] ?? 1) - 1);
  const { currentTerm = 0, votedFor = null } = journal.findLast((record) => 'currentTerm' in record) ?? {};
  const { index: lastLogIndex = 0, term: lastLogTerm = 0 } = log.at(-1) ?? {};
  return { currentTerm, votedFor, lastLogIndex, lastLogTerm };
}

/**
 * The same part of all logs; none if all are empty. That's their end, unless a rule is broken before it, a check has
 * found a difference there, or a log is much longer than the leader's.
 * An entry is filled if its node knows that it's committed, and it stands out if the latest leader doesn't have it.
 * A dead node can't say what's committed, so its entries aren't marked.
 */
export function raftLogs(
  { nodes, differsAt = Infinity }: RaftView,
  count: number,
  violations: readonly Violation[],
): Logs {
  const last = Math.max(0, ...nodes.map(lengthOf));
  const [leader] = nodes
    .filter(({ state }) => state === 'leader')
    .sort((one, other) => Number(other.currentTerm) - Number(one.currentTerm));
  const violated = violations.flatMap(({ places }) => places.flatMap(({ at }) => (at ? Number(at) : [])));
  const inView = Math.min(...violated, differsAt, leader?.entries ? lengthOf(leader) : last);
  const start = Math.max(1, Math.min(last - count + 1, inView - Math.floor((count - 1) / 2)));
  const indexes = Array.from({ length: Math.min(count, last - start + 1) }, (_, at) => start + at);
  const owners = last === 0 ? [] : nodes;
  const byOwner = new Map(owners.map((node) => [node.name, logOf(node, indexes, leader, violations)]));
  return { byOwner, indexes, legend: LEGEND };
}

function logOf(
  node: RaftNode,
  indexes: readonly number[],
  leader: RaftNode | undefined,
  violations: readonly Violation[],
): Log {
  const { name, entries } = node;
  const shown = indexes
    .filter((position) => position <= lengthOf(node))
    .map((position) => {
      const entry = entryAt(node, position);
      if (!entry) return NOT_READ;
      const marks: EntryMark[] = isCommitted(entry, node) ? ['committed'] : [];
      if (position === node.commitIndex) marks.push('last');
      if (node.commitIndex === undefined) marks.push('unknown');
      if (isViolatedAt(violations, name, position)) marks.push('violation');
      else if (leader && lacks(leader, entry)) marks.push('differs');
      return { ...entryWords(entry, marks.includes('committed')), marks };
    });
  const words = (entries ?? []).map(({ term, command }) => `${command ?? '-'} (${term})`);
  const hasMore = lengthOf(node) > indexes.at(-1)!;
  return {
    label: `Log of ${name}`,
    start: indexes[0]!,
    entries: shown,
    hasMore,
    empty: emptyWords(node),
    words,
  };
}

/** If an entry's own index isn't its place in the log, that's shown in place of its term. */
function entryWords({ position, index = UNKNOWN, term = UNKNOWN, command }: RaftEntry, isFinal: boolean) {
  const isInPlace = index === position;
  const misplaced = isInPlace ? '' : `, index ${index}`;
  return {
    text: command ?? NO_CHANGE,
    about: isInPlace ? `term ${term}` : `index ${index}`,
    brief: `${shorten(command ?? NO_CHANGE, BRIEF_LENGTH)} (${term}${misplaced})`,
    title: `Entry ${index}, term ${term}: ${command ?? 'no command'}${isFinal ? ', committed' : ''}`,
  };
}

function emptyWords(node: RaftNode): string {
  if (!node.entries) return 'unknown';
  return node.entries.length === 0 ? 'empty log' : `ends at entry ${lengthOf(node)}`;
}

function lengthOf({ entries }: RaftNode): number {
  return entries?.at(-1)?.position ?? 0;
}

function entryAt({ entries }: RaftNode, position: number): RaftEntry | undefined {
  return entries?.find((entry) => entry.position === position);
}

/** Only the end of a log is known, and the leader might have added entries of its own term since it answered. */
function lacks(leader: RaftNode, entry: RaftEntry): boolean {
  const own = entryAt(leader, entry.position);
  if (own) return !isSameEntry(own, entry);
  const isBeyond = leader.entries !== undefined && entry.position > lengthOf(leader);
  return isBeyond && Number(entry.term) < Number(leader.currentTerm);
}
