/** What a system wants shown, as data. The terminal and the browser lay it out without knowing the system. */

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

/** Text, or several items in a row. It's empty if it doesn't apply, and `UNKNOWN` if no node has said. */
export type Cell = string | number | Item[];

export const UNKNOWN = '?';

const characters = new Intl.Segmenter('en');

/** The start of the character at this index, which is further left in the middle of an emoji. */
export function characterStart(text: string, index: number): number {
  return characters.segment(text).containing(index)?.index ?? text.length;
}

/** Cuts a text off at this length, including the ellipsis. */
export function shorten(text: string, most: number, ellipsis = '…'): string {
  return text.length > most ? text.slice(0, characterStart(text, most - ellipsis.length)) + ellipsis : text;
}

/** Like `shorten`, but if another of these texts would look the same, it shows where they begin to differ. */
export function shortenAmong(text: string, all: readonly string[], most: number): string {
  const short = shorten(text, most);
  const alike = all.filter((other) => other !== text && shorten(other, most) === short);
  if (alike.length === 0) return short;
  let same = 0;
  while (alike.every((other) => other[same] === text[same])) same++;
  const from = characterStart(text, same - 1);
  if (from <= 0) return text;
  const ends = alike.map((other) => other.slice(from));
  return shorten(text, Math.ceil(most / 2)) + shortenAmong(text.slice(from), ends, most);
}

/** `node1 and node2`, or `node1, node2, and node3`. */
export function listWords(names: readonly string[]): string {
  return new Intl.ListFormat('en').format(names);
}

/** A rule that the nodes' own answers prove to be broken. */
export interface Violation {
  /** One sentence: `node1 and node3 both led in term 4.` */
  text: string;
  /** When it was proved, epoch ms. Absent if it's marked only while the nodes show it. */
  at?: number;
  /** The section of the book that has the rule. */
  chapter: string;
  /** What gets a mark: a node itself, or with `at`, one of its keys, or a position in its log. */
  places: { node: string; at?: string | number }[];
}

/** Whether a violation is about this place. Without `at`, that's the node itself. */
export function isViolatedAt(violations: readonly Violation[], node: string, at?: string | number): boolean {
  return violations.some(({ places }) => places.some((place) => place.node === node && place.at === at));
}

/** What's put before a marked text, so that no mark depends on color. */
export const SIGNS: Partial<Record<EntryMark, string>> = { differs: '≠', violation: '✖' };

/** Explains the mark for a difference. Empty if no item has it. */
export function differenceLegend({ rows }: SystemTable): string {
  const isUsed = rows.flat(2).some((cell) => typeof cell === 'object' && cell.mark === 'differs');
  return isUsed ? `${SIGNS.differs} another node has another value or none right now` : '';
}

export interface Item {
  text: string | number;
  mark?: Extract<EntryMark, 'differs' | 'violation'>;
  /** More about it, for a tooltip. */
  title?: string;
}

/** A point on a ring of hashes. It owns the range between the previous point and itself. */
export interface RingPoint {
  /** An unsigned 32-bit integer. */
  hash: number;
  node: string;
}

/** A ring of hashes with the keys on it. Without points, there's nothing to draw. */
export interface KeyRing {
  /** The nodes in the order of their colors. */
  names: string[];
  /** Clockwise, one for each node. */
  points: RingPoint[];
  keys: string[];
}

/** The ends of several logs. They begin at the same index, so that readers can compare them. */
export interface Logs {
  /** By the name of a node or a person. Empty if there's nothing to compare yet. */
  byOwner: Map<string, Log>;
  /** The index of each column, if the entries are aligned by index. */
  indexes?: number[];
  /** What the marks mean. */
  legend: Partial<Record<EntryMark, string>>;
}

export interface Log {
  /** For readers who can't see it: `Log of node1`. */
  label: string;
  /** The index of the first entry that's shown, if readers need to know it. */
  start?: number;
  entries: LogEntry[];
  /** Whether the log goes on after those entries. */
  hasMore?: boolean;
  /** What's shown if there are no entries. */
  empty?: string;
  /** The entries for a terminal, where there's only text. */
  words: string[];
}

export interface LogEntry {
  text: string;
  /** A few words below the text. */
  about: string;
  /** Both in as few characters as possible, for a terminal: `roof=slate (2)`. */
  brief?: string;
  /** More about it, for a tooltip. */
  title?: string;
  /** An entry without any looks `open`. */
  marks: EntryMark[];
}

/**
 * How an entry looks (`.cluster-log` in the style sheets). `last` is the last one that's committed. `differs` is a
 * difference that correct code can have, and `violation` is one that it can't.
 */
export type EntryMark = 'committed' | 'last' | 'open' | 'unknown' | 'differs' | 'violation';

/** Someone in a figure who is connected to a node. */
export interface Person {
  name: string;
  state: 'connecting' | 'connected' | 'disconnected';
  /** The other people who are there, as far as this one knows. */
  sees: string[];
}

/** Something that will happen to a node unless a message comes first. */
export interface TimerView {
  node: string;
  /** When it will fire, epoch ms. */
  at: number;
  /** The longest that such a timer can take, ms. */
  maxMs: number;
}

/** A sentence that a figure narrates. */
export interface Note {
  /** Epoch ms. */
  at: number;
  node: string;
  text: string;
}
