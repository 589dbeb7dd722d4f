/** The values that each node of the store has. Live nodes show them only while they have few keys. */
import { type Item, shorten } from '../display.ts';
import { changeWords, type Held, valueText } from '../key-value.ts';
import type { Fields } from '../message.ts';

export const FEW_KEYS = 8;

/** How many characters of a value a view keeps, and how many of a key with its value a table shows. */
const KEPT_LENGTH = 200;
const SHOWN_LENGTH = 24;

export interface WithValues {
  /** Undefined if they aren't known, which isn't the same as having none. */
  held: Held[] | undefined;
}

/** Applies an entry of a node's journal or log to its values, which are by key. */
export function put(held: Map<string, Held>, { key, value, deleted }: Fields, version: number): void {
  if (typeof key !== 'string') return;
  held.delete(key);
  const text = String(valueText(value));
  const kept = text.length > KEPT_LENGTH ? shorten(text, KEPT_LENGTH) : value;
  if (!deleted) held.set(key, { key, value: kept, version });
}

/** A table's last column, with a list for each node. The keys on which nodes differ come first, so they aren't cut off. */
export function valuesColumn(head: string, nodes: readonly WithValues[]): { head: string; lists: Item[][] } {
  const known = nodes.flatMap(({ held }) => (held ? [held] : []));
  const variants = ({ key }: Held) =>
    new Set(known.map((held) => valueText(held.find((each) => each.key === key)?.value))).size;
  const inOrder = (one: Held, other: Held) =>
    variants(other) - variants(one) || (one.key < other.key ? -1 : 1);
  const lists = nodes.map(({ held }) => held?.toSorted(inOrder).map(itemOf) ?? []);
  return { head: lists.flat().length > 0 ? head : '', lists };
}

function itemOf(held: Held): Item {
  const words = changeWords(held);
  return { text: shorten(words, SHOWN_LENGTH), title: `${words}, version ${held.version}` };
}
