import type { Language } from '../../course/lessons/languages.ts';
import { EPOCH } from '../../simulator/index.ts';
import { spellMs } from '../report/wording.ts';
import { isSpecial, type Special } from './scenario.ts';
import { spellName } from './spell.ts';

const PYTHON_WORDS: Record<string, string> = {
  null: 'None',
  undefined: 'None',
  true: 'True',
  false: 'False',
};

export interface Spelling {
  language: Language;
  /** The fields that matter. A record that has some of them is shown without its others. By default, all do. */
  fields?: ReadonlySet<string> | undefined;
}

/** Accents that are characters of their own. An e followed by one looks just like an é. */
const COMBINING = /[\u0300-\u036f]/g;

const CAMEL_CASE = /^[a-z][a-z\d]*(?:[A-Z][a-z\d]*)*$/;

/** How many characters of a string are shown, and how many items of a list or a map. */
const MAX_CHARACTERS = 48;
const MAX_ITEMS = 20;

/** Of a longer string, pieces with this many characters are shown. */
const PIECE = 10;

/** A value with up to this many characters is shown with all its fields. */
const BRIEF = 56;

/** A number that's this close to the start of virtual time was read from the clock, ms. */
const NEAR_START_MS = 1e10;

/**
 * Spells a value in the learner's language.
 * @param other what it's compared with: of anything long, the part around the first difference is shown
 */
export function spellValue(value: unknown, spelling: Spelling, other?: any): string {
  if (typeof value === 'string') return spellString(value, other);
  if (typeof value === 'number') return spellNumber(value);
  if (typeof value !== 'object' || value === null)
    return (spelling.language === 'python' && PYTHON_WORDS[String(value)]) || String(value);
  if (Array.isArray(value) || value instanceof Set) return spellList([...value], spelling, other);
  if (isSpecial(value)) return spellSpecial(value, spelling);
  const all: [string, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  const matter = all.filter(([key]) => spelling.fields?.has(key));
  const shown = matter.length > 0 && !(value instanceof Map) ? matter : all;
  const differs = shown.findIndex(([key, item]) => other && !isSame(item, other[key]));
  const fields = around(shown, differs, ([key, item]) => {
    const name = spellKey(key, value instanceof Map ? 'typescript' : spelling.language);
    const text = spellValue(item, spelling, other?.[key]);
    return isSpecial(item) && text === name ? name : `${name}: ${text}`;
  });
  return `{${[...fields, ...(shown.length < all.length ? ['...'] : [])].join(', ')}}`;
}

/** Spells a value with all its fields if it's short, and otherwise with those that matter. */
export function spellBriefly(value: unknown, spelling: Spelling): string {
  const whole = spellValue(value, { language: spelling.language });
  return whole.length <= BRIEF ? whole : spellValue(value, spelling);
}

/** An error as it was thrown: `HttpError {status: 409, code: "lease_lost"}`, or `TypeError: x is not a function`. */
export function spellError(threw: { error: string; message: string }, spelling: Spelling): string {
  const { error, message, details: _, ...fields } = threw as Record<string, unknown> & typeof threw;
  if (Object.keys(fields).length === 0) return message ? `${error}: ${message}` : error;
  return `${error} ${spellValue(message ? fields : { ...fields, message }, { language: spelling.language })}`;
}

export const throwVerb = ({ language }: Spelling): string => (language === 'python' ? 'raise' : 'throw');

function spellKey(key: string, language: Language): string {
  if (language === 'python' && key === 'from') return 'from_';
  if (CAMEL_CASE.test(key)) return spellName(key, language);
  return /^\w+$/.test(key) ? key : spellString(key);
}

function spellSpecial(value: Special, spelling: Spelling): string {
  if (value.$ === 'float') return value.value.toFixed(spelling.language === 'python' ? 1 : 0);
  if (value.$ === 'data') return spellValue(value.fields, spelling);
  if (value.$ === 'system') return `${value.name}${value.name === 'ENOSPC' ? ' (the disk is full)' : ''}`;
  if (value.$ !== 'new') return spellName(value.name, spelling.language).replace(COMBINING, escaped);
  return `${value.class.split('#')[1]}(${value.args.map((arg) => spellValue(arg, spelling)).join(', ')})`;
}

function spellList(items: any[], spelling: Spelling, other: any): string {
  const terms = termsOf(items);
  const hasMoreToSay = Array.isArray(other)
    ? terms === termsOf(other) && !isSame(items, other)
    : Object.keys(items[0] ?? {}).some(
        (key) => !['index', 'term'].includes(key) && spelling.fields?.has(key),
      );
  if (terms && (spelling.fields || other) && !hasMoreToSay) return terms;
  const differs = Array.isArray(other) ? items.findIndex((item, n) => !isSame(item, other[n])) : 0;
  const spell = (item: unknown, n: number) => spellValue(item, spelling, other?.[n]);
  return `[${around(items, differs < 0 ? items.length : differs, spell).join(', ')}]`;
}

/** A log as a row of terms: `[entries 1-4 with terms 1 1 2 2]`. @returns undefined for any other list */
function termsOf(items: any[]): string | undefined {
  const first = items[0]?.index;
  if (!first || !items.every((item, n) => item?.index === first + n && Number.isInteger(item.term))) return;
  if (items.length === 1) return `[entry ${first} with term ${items[0].term}]`;
  const runs = [...Map.groupBy(items, ({ term }) => term)];
  const row = items.map(({ term }) => term).join(' ');
  const isSorted = items.every(({ term }, n) => n === 0 || term >= items[n - 1].term);
  if (row.length <= MAX_CHARACTERS || !isSorted)
    return `[entries ${first}-${items.at(-1).index} with terms ${row}]`;
  const spans = runs.map(([term, some]) => `${some[0].index}-${some.at(-1).index} with term ${term}`);
  return `[entries ${spans.join(', ')}]`;
}

/** Spells all items of a short list, and of a long one, the few around a position. */
function around<T>(items: readonly T[], at: number, spell: (item: T, index: number) => string): string[] {
  if (items.length <= MAX_ITEMS) return items.map(spell);
  const start = Math.max(0, at - 1);
  const shown = items.slice(start, start + 3).map((item, n) => spell(item, start + n));
  const more = (count: number) => (count > 0 ? [`... ${count} more`] : []);
  return [...more(start), ...shown, ...more(items.length - start - shown.length)];
}

function spellString(text: string, other?: unknown): string {
  const quoted = (part: string) => JSON.stringify(part).replace(COMBINING, escaped);
  if (text.length <= MAX_CHARACTERS) return quoted(text);
  let differs = 0;
  if (typeof other === 'string' && other !== text) while (text[differs] === other[differs]) differs++;
  const isBetween = differs >= PIECE && differs < text.length - PIECE;
  const middle = isBetween ? [text.slice(differs - PIECE / 2, differs + PIECE / 2)] : [];
  const part = [text.slice(0, PIECE), ...middle, text.slice(-PIECE)].join('...');
  return `${quoted(part)} (${text.length} characters)`;
}

function escaped(accent: string): string {
  return `\\u0${accent.charCodeAt(0).toString(16)}`;
}

function spellNumber(value: number): string {
  const since = value - EPOCH;
  if (Math.abs(since) < NEAR_START_MS) return `start${since < 0 ? '' : '+'}${spellMs(since)}`;
  return Object.is(value, -0) ? '-0' : String(Math.round(value * 100) / 100);
}

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
