import type { Language } from '../../../course/lessons/languages.ts';
import type { UncheckedJson } from '../../../machine/json.ts';
import { parseBody } from '../../../machine/parse-body.ts';
import { EPOCH } from '../../../simulator/index.ts';
import { formatMs } from '../../report/wording.ts';
import { EARLIEST_DATE } from '../comparing/difference.ts';
import { formatName } from '../names.ts';
import { isSpecial, mapFields, type PythonTypes, type Recipe, type Special } from '../test-case.ts';

const PYTHON_WORDS: Record<string, string> = {
  null: 'None',
  undefined: 'None',
  true: 'True',
  false: 'False',
};

export interface FormatOptions {
  language: Language;
  /** The fields to show. A record that has none of them is shown whole. By default, all fields are shown. */
  fields?: ReadonlySet<string> | undefined;
  /** These fields are left out wherever they have these values. */
  defaults?: Readonly<Record<string, unknown>> | undefined;
  types?: PythonTypes | undefined;
  /** The name of the field that holds the value, or of the function that returned it. For an item of a list, `[]` follows. */
  holder?: string | undefined;
}

/** The same options, but with all fields shown. */
export const inFull = (options: FormatOptions): FormatOptions => ({ ...options, fields: undefined });

/** Combining accents. They're shown escaped, because an e followed by one looks just like an é. */
const COMBINING = /[\u0300-\u036f]/g;

/** How many characters of a string are shown, and how many items of a list or a map. */
const MAX_CHARACTERS = 48;
const MAX_ITEMS = 20;

/** Of a longer list or map, this many items are shown, beginning with the one before the first difference. */
const EXCERPT_ITEMS = 3;

/** A longer string is shortened to two or three excerpts of this many characters. */
const PIECE = 10;

/** A value with up to this many characters is shown with all its fields. */
const BRIEF = 56;

/** A number that's this close to the start of virtual time was read from the clock, ms. */
const NEAR_START_MS = 1e10;

/** The year 2286, in epoch ms. A larger number isn't a date. */
const LATEST_DATE = 1e13;

/**
 * Formats a value in the learner's language.
 * @param other the value that it's compared with; a long value is shortened to the part around the first difference
 */
export function formatValue(value: unknown, options: FormatOptions, other?: UncheckedJson): string {
  if (typeof value === 'string') return formatEncoded(value, options) ?? formatString(value, other);
  if (typeof value === 'number') return formatNumber(value);
  if (typeof value !== 'object' || value === null)
    return (options.language === 'python' && PYTHON_WORDS[String(value)]) || String(value);
  if (isSpecial(value)) return formatSpecial(value, options);
  if (value instanceof Set) return formatSet([...value], options, other);
  if (!Array.isArray(value)) return formatRecord(value, options, other);
  const collection = collectionIn(options.holder, options);
  if (collection === 'set') return formatSet(value, options, other);
  const list = formatList(value, options, other);
  return collection === 'tuple' ? `(${list.slice(1, -1)}${value.length === 1 ? ',' : ''})` : list;
}

/** The Python collection type that a field holds or a function returns. Undefined for a list, or a non-collection. */
export function collectionIn(
  holder = '',
  { types }: FormatOptions,
): PythonTypes['collections'][string] | undefined {
  return types && Object.hasOwn(types.collections, holder) ? types.collections[holder] : undefined;
}

/** An object or a Map in TypeScript, and a dataclass or a dict in Python. */
function formatRecord(value: object, options: FormatOptions, other: UncheckedJson): string {
  const isMap = value instanceof Map;
  const entries: [string, unknown][] = isMap ? [...value] : Object.entries(mapFields(value));
  const isDict = isMap || collectionIn(options.holder, options) === 'dict';
  const dataclass = isDict ? undefined : dataclassOf(value, options);
  // TypeScript's records can have fields that Python's don't, such as a message's type.
  const all = entries.filter(([key]) => dataclass?.fields.includes(key) ?? true);
  const telling = all.filter(([key, item]) => !isDefault(key, item, options));
  const matter = telling.filter(([key]) => options.fields?.has(key));
  const shown = matter.length > 0 && !isMap ? matter : telling;
  const differs = shown.findIndex(([key, item]) => other && !isSame(item, other[key]));
  const fields = around(shown, differs, ([key, item]) => {
    const text = formatValue(item, { ...options, holder: key }, other?.[key]);
    if (dataclass) return `${formatField(key, options.language)}=${text}`;
    const name = options.language === 'typescript' && /^\w+$/.test(key) ? key : formatString(key);
    return `${name}: ${text}`;
  });
  const inside = [...fields, ...(shown.length < all.length ? ['...'] : [])].join(', ');
  return dataclass ? `${dataclass.name}(${inside})` : `{${inside}}`;
}

function isDefault(key: string, value: unknown, { defaults = {} }: FormatOptions): boolean {
  return Object.hasOwn(defaults, key) && defaults[key] === value;
}

/**
 * A record's class in Python. A test case's record names it, and for any other, Python says what its holder holds.
 * @returns undefined for a dict, and for an object that a view has made up
 */
function dataclassOf(record: Recipe, { types, holder = '' }: FormatOptions) {
  if (!types) return undefined;
  const creator = record.$base?.$ === 'new' ? record.$base.class : record.$class;
  const source = creator?.split('#')[1] ?? holder.replace('[]', '');
  const held = Object.hasOwn(types.classes, source) ? types.classes[source]! : [];
  const names = Object.hasOwn(types.fields, source) ? [source] : held;
  const classes = names.map((name) => ({ name, fields: types.fields[name]! }));
  if (creator) return classes[0];
  // Fields in different records can have the same name, such as `reads`. Only TypeScript's messages have a type.
  const keys = Object.keys(record).filter((key) => key !== 'type');
  const possible = classes.filter(({ fields }) => keys.every((key) => fields.includes(key)));
  return possible.length === 1 && keys.length > 0 ? possible[0] : undefined;
}

/** Names a value's type: `a list`, `a Grant`, or `an object with id and worker`. */
export function formatType(value: unknown, options: FormatOptions): string {
  const isPython = options.language === 'python';
  if (typeof value !== 'object' || value === null) return `a ${typeof value}`;
  if (Array.isArray(value)) return isPython ? 'a list' : 'an array';
  const name = dataclassOf(value, options)?.name;
  if (name) return `${/^[AEIOU]/.test(name) ? 'an' : 'a'} ${name}`;
  const fields = Object.keys(value).map((field) => formatField(field, options.language));
  return `an object with ${new Intl.ListFormat('en').format(fields) || 'no fields'}`;
}

/** Formats a value with all its fields if it's short, and otherwise with those that matter. */
export function formatBriefly(value: unknown, options: FormatOptions): string {
  const whole = formatValue(value, inFull(options));
  return whole.length <= BRIEF ? whole : formatValue(value, options);
}

/**
 * An error as it was thrown: `TypeError: x is not a function`, or with fields, `HttpError {status: 409}` in TypeScript
 * and `HttpError(status=409)` in Python. Node's own errors have fields, too, but their message says more.
 */
export function formatError(threw: { error: string; message: string }, options: FormatOptions): string {
  const { error, message, details: _, ...fields } = threw as Record<string, unknown> & typeof threw;
  const isFromNode = message !== '' && /^ERR_|_ERR$/.test(String(fields.code));
  if (isFromNode || Object.keys(fields).length === 0) return message ? `${error}: ${message}` : error;
  const shown = message ? fields : { ...fields, message };
  if (options.language === 'typescript') return `${error} ${formatValue(shown, inFull(options))}`;
  const types: PythonTypes = { fields: { [error]: Object.keys(shown) }, classes: {}, collections: {} };
  return formatValue({ ...shown, $class: `#${error}` }, { language: 'python', types });
}

export const throwVerb = ({ language }: FormatOptions): string => (language === 'python' ? 'raise' : 'throw');

/** A field's name in the learner's language. */
export function formatField(name: string, language: Language): string {
  return language === 'python' && name === 'from' ? 'from_' : formatName(name, language);
}

function formatSpecial(value: Special, options: FormatOptions): string {
  if (value.$ === 'float') return value.value.toFixed(options.language === 'python' ? 1 : 0);
  if (value.$ === 'system') return `${value.name}${value.name === 'ENOSPC' ? ' (the disk is full)' : ''}`;
  if (value.$ !== 'new') return formatName(value.name, options.language).replace(COMBINING, escaped);
  return `${value.class.split('#')[1]}(${value.args.map((arg) => formatValue(arg, options)).join(', ')})`;
}

/** As each language prints it, so that it isn't mistaken for a list. */
function formatSet(items: unknown[], options: FormatOptions, other: unknown): string {
  const inBraces = `{${formatList(items, options, other).slice(1, -1)}}`;
  if (options.language === 'typescript') return `Set ${inBraces}`;
  return items.length > 0 ? inBraces : 'set()';
}

function formatList(items: UncheckedJson[], options: FormatOptions, other: UncheckedJson): string {
  const terms = termsOf(items);
  const hasMoreToSay = Array.isArray(other)
    ? terms === termsOf(other) && !isSame(items, other)
    : Object.keys(items[0] ?? {}).some((key) => !['index', 'term'].includes(key) && options.fields?.has(key));
  if (terms && (options.fields || other) && !hasMoreToSay) return terms;
  const differs = Array.isArray(other) ? items.findIndex((item, n) => !isSame(item, other[n])) : 0;
  const format = (item: unknown, n: number) =>
    formatValue(item, { ...options, holder: `${options.holder}[]` }, other?.[n]);
  return `[${around(items, differs < 0 ? items.length : differs, format).join(', ')}]`;
}

/** Summarizes a Raft log by its terms: `[entries 1-4 with terms 1 1 2 2]`. @returns undefined for any other list */
function termsOf(items: UncheckedJson[]): string | undefined {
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

/** Formats all items of a short list, and of a long one, the few around a position. */
function around<T>(items: readonly T[], at: number, format: (item: T, index: number) => string): string[] {
  if (items.length <= MAX_ITEMS) return items.map(format);
  const start = Math.max(0, at - 1);
  const shown = items.slice(start, start + EXCERPT_ITEMS).map((item, n) => format(item, start + n));
  const more = (count: number) => (count > 0 ? [`... ${count} more`] : []);
  return [...more(start), ...shown, ...more(items.length - start - shown.length)];
}

/** JSON that was encoded a second time, as the call that does so. @returns undefined for any other text */
function formatEncoded(text: string, { language }: FormatOptions): string | undefined {
  const decoded = text.startsWith('"{') ? parseBody(text) : text;
  if (decoded === text) return undefined;
  return `${language === 'python' ? 'json.dumps' : 'JSON.stringify'}(${formatString(String(decoded))})`;
}

/** In single quotes if that saves escaping double ones. */
function quoted(text: string): string {
  const json = JSON.stringify(text).replace(COMBINING, escaped);
  if (!text.includes('"') || text.includes("'")) return json;
  return `'${json.slice(1, -1).replaceAll('\\"', '"')}'`;
}

function formatString(text: string, other?: unknown): string {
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

function formatNumber(value: number): string {
  const since = value - EPOCH;
  if (Math.abs(since) < NEAR_START_MS) return `start${since < 0 ? '' : '+'}${formatMs(since)}`;
  if (value > EARLIEST_DATE && value < LATEST_DATE) return new Date(value).toISOString().replace('.000', '');
  if (Object.is(value, -0)) return '-0';
  // Two decimals are enough, except that a time in seconds can be tiny, and must not look like 0.
  return String(Math.abs(value) < 1 ? Number(value.toPrecision(3)) : Math.round(value * 100) / 100);
}

const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
