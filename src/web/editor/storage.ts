/** The reader's work, in the browser's storage. Everything has its own key, so that tabs don't undo each other's. */

import * as v from 'valibot';
import { EditedFileSchema } from '../../course/derive/edited-file.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { parseJson } from '../../machine/json.ts';

const PREFIX = 'dsc-work ';

/** The browser's own event only reaches other tabs. */
const CHANGED = 'dsc-work';

/** Each kind of value, with an example of its key. */
const StoredSchema = v.object({
  /** `python/messaging/retry.py` */
  file: EditedFileSchema,
  /** The same, a space, and the time in ISO 8601. */
  copy: EditedFileSchema,
  /** `python 1 backoffMs` for a function that works, and `python 1` for a session that has kept its promises. */
  done: v.literal(true),
  /** `python 1`: the seed of the last failure. */
  seed: v.number(),
});

type Stored = v.InferOutput<typeof StoredSchema>;

/** What the browser refused to store. It lasts as long as the page. */
const unsaved = new Map<string, string | undefined>();

/** @returns undefined if there's no such value, or it's damaged */
export function load<Kind extends keyof Stored>(kind: Kind, key: string): Stored[Kind] | undefined {
  const name = `${PREFIX}${kind} ${key}`;
  try {
    const json = unsaved.has(name) ? unsaved.get(name) : localStorage.getItem(name);
    return parseJson<unknown>(json ?? '', StoredSchema.entries[kind]).value as Stored[Kind] | undefined;
  } catch {
    // The storage is forbidden.
    return undefined;
  }
}

/** Stores a value, or removes it if it's undefined. If the browser refuses, `hasUnsaved` says so. */
export function save<Kind extends keyof Stored>(
  kind: Kind,
  key: string,
  value: Stored[Kind] | undefined,
): void {
  unsaved.set(`${PREFIX}${kind} ${key}`, JSON.stringify(value));
  try {
    // In order, so that a file is never reset unless its copy was stored.
    for (const [name, json] of unsaved) {
      if (json === undefined) localStorage.removeItem(name);
      else localStorage.setItem(name, json);
      unsaved.delete(name);
    }
  } catch {
    // The storage is full or forbidden. The next change tries again.
  }
  window.dispatchEvent(new Event(CHANGED));
}

export const hasUnsaved = () => unsaved.size > 0;

/** The keys of one kind, sorted. */
export function keysOf(kind: keyof Stored): string[] {
  const names = new Set(unsaved.keys());
  try {
    for (const name of Object.keys(localStorage)) names.add(name);
  } catch {
    // The storage is forbidden.
  }
  const start = `${PREFIX}${kind} `;
  const keys = [...names].filter((name) => name.startsWith(start)).map((name) => name.slice(start.length));
  return keys.filter((key) => load(kind, key) !== undefined).sort();
}

/** The language that the reader has chosen (`book/look/languages.js`). */
export const chosenLanguage = () => document.documentElement.dataset.language as Language;

/** Calls `listener` whenever the work or the language might have changed, here or in another tab. */
export function onChange(listener: () => void): void {
  // A page misses the storage's events while it's frozen, or in the browser's history.
  for (const event of [CHANGED, 'storage', 'pageshow', 'focus']) window.addEventListener(event, listener);
  new MutationObserver(listener).observe(document.documentElement, { attributeFilter: ['data-language'] });
}
