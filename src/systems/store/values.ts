/** The values that each node of the store has. Live nodes show them only while they have few keys. */
import { hashOf } from '../claims.ts';
import { type Item, isViolatedAt, shorten, shortenAmong, type Violation } from '../display.ts';
import { changeWords, type Held, valueText } from '../key-value.ts';
import type { Fields } from '../message.ts';

export const FEW_KEYS = 8;

/** How many characters of a value a view keeps, and how many of a key with its value a table shows. */
const KEPT_LENGTH = 200;
const SHOWN_LENGTH = 24;

export interface WithValues {
  name: string;
  /** Undefined if they aren't known, which isn't the same as having none. */
  held: Held[] | undefined;
}

/** Applies an entry of a node's journal or log to its values, which are by key. */
export function put(held: Map<string, Held>, { key, value, deleted }: Fields, version: number): void {
  if (typeof key !== 'string') return;
  held.delete(key);
  const text = String(valueText(value));
  const kept =
    text.length > KEPT_LENGTH ? { value: shorten(text, KEPT_LENGTH), hash: hashOf(text) } : { value };
  if (!deleted) held.set(key, { key, ...kept, version });
}

/**
 * A table's last column, with a list for each node. The keys on which nodes differ come first, so they aren't cut off.
 * @param owners how many of the nodes should have each key
 */
export function valuesColumn(
  head: string,
  nodes: readonly WithValues[],
  violations: readonly Violation[] = [],
  owners = nodes.length,
): { head: string; lists: Item[][] } {
  const known = nodes.flatMap(({ held }) => (held ? [held] : []));
  const all = known.flat();
  const differs = ({ key }: Held) => {
    const copies = all.filter((each) => each.key === key);
    const isMissing = known.length - copies.length > nodes.length - owners;
    return isMissing || new Set(copies.map(({ value, hash }) => hash ?? valueText(value))).size > 1;
  };
  const inOrder = (one: Held, other: Held) =>
    Number(differs(other)) - Number(differs(one)) || (one.key < other.key ? -1 : 1);
  const itemOf = (held: Held, node: string): Item => {
    const words = changeWords(held);
    const text = shortenAmong(words, all.map(changeWords), SHOWN_LENGTH);
    const item = { text, title: `${words}, version ${held.version}` };
    if (isViolatedAt(violations, node, held.key)) return { ...item, mark: 'violation' };
    return differs(held) ? { ...item, mark: 'differs' } : item;
  };
  const lists = nodes.map(({ name, held = [] }) => held.toSorted(inOrder).map((each) => itemOf(each, name)));
  return { head: lists.flat().length > 0 ? head : '', lists };
}
