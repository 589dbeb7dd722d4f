/**
 * Safety properties of Raft and the replicated store (see figure 3 of the Raft paper). They hold over all time, so any
 * two statements of the nodes can be compared, as long as they're about the same data.
 */
import { shorten, type Violation } from './display.ts';
import type { NodeState, Reported } from './probe.ts';

/** Election Safety, State Machine Safety, and that a node has every entry that it has committed. */
export const SAFETY_RULES = ['one-leader', 'one-entry', 'commit-in-log'] as const;

export type SafetyRule = (typeof SAFETY_RULES)[number];

/** Something that a node has said, and that no node may ever contradict: who leads a term, or what an index has. */
export interface Claim {
  rule: SafetyRule;
  /** The term, or the index. */
  subject: number;
  /** All claims about one subject must have the same value. */
  value: string | number;
  /** The value for people: `node1`, or `roof=slate (term 1)`. */
  words: string;
  /** The node that said it, and what gets a mark. */
  place: Violation['places'][number];
}

/** An entry of a log that its node knows to be committed. */
export interface CommittedEntry {
  index: number;
  /** Its change and its term, shortened: `roof=slate (term 1)`. */
  words: string;
  /** A hash of its whole change and its term. */
  hash: number;
}

/** What screens call a new leader's first entry. */
export const NO_CHANGE = 'no-op';

/** How many characters of an entry's change a sentence shows. */
const CHANGE_LENGTH = 28;

/** @param change in words; undefined for a new leader's first entry */
export function committedEntry(index: number, term: unknown, change = `"${NO_CHANGE}"`): CommittedEntry {
  return {
    index,
    words: `${shorten(change, CHANGE_LENGTH)} (term ${term})`,
    hash: hashOf(`${term} ${change}`),
  };
}

/** FNV-1a, with 32 bits. If two different texts get the same hash, a difference is missed, but none is made up. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

export function commitClaim({ index, words, hash }: CommittedEntry, place: Claim['place']): Claim {
  return { rule: 'one-entry', subject: index, value: hash, words, place };
}

/** A node contradicts itself if, in one response, its commit index is beyond the end of its log. */
export function logEndClaims(node: {
  name: string;
  commitIndex?: Reported;
  lastLogIndex?: Reported;
}): Claim[] {
  const { name, commitIndex, lastLogIndex } = node;
  if (typeof commitIndex !== 'number' || typeof lastLogIndex !== 'number') return [];
  const claim = { rule: 'commit-in-log', subject: commitIndex, place: { node: name } } as const;
  const ends = commitIndex > lastLogIndex ? [commitIndex, lastLogIndex] : [];
  return ends.map((value) => ({ ...claim, value, words: `index ${value}` }));
}

/** What a node's `GET /health` or its trace says about its role. */
export type NodeRole = Pick<NodeState, 'name' | 'role' | 'term'> & Partial<Pick<NodeState, 'status'>>;

export function leaderClaims(nodes: readonly NodeRole[]): Claim[] {
  return nodes.flatMap(({ name, role, term, status = 'running' }): Claim[] => {
    // A node that has stopped keeps its last role, which can be from before a wipe.
    if (status !== 'running' || role !== 'leader' || term === undefined) return [];
    return [{ rule: 'one-leader', subject: term, value: name, words: name, place: { node: name } }];
  });
}

/** The sentence for two claims that contradict each other. */
export function conflictWords(earlier: Claim, later: Claim): string {
  const { rule, subject, place } = later;
  if (rule === 'one-leader') return `${earlier.words} and ${later.words} both led in term ${subject}.`;
  if (rule === 'commit-in-log')
    return `${place.node} had committed up to ${earlier.words}, but its log ended at ${later.words}.`;
  if (earlier.place.node === place.node)
    return `${place.node} committed two entries at index ${subject}: first ${earlier.words}, and later ${later.words}.`;
  return `Two entries were committed at index ${subject}: ${earlier.words} on ${earlier.place.node}, and ${later.words} on ${place.node}.`;
}

/** The claims that another one contradicts. */
export function disputedAmong(claims: readonly Claim[]): Claim[] {
  const bySubject = Map.groupBy(claims, ({ rule, subject }) => `${rule} ${subject}`);
  return [...bySubject.values()].filter((same) => same.some(({ value }) => value !== same[0]!.value)).flat();
}
