import type { Language } from '../../course/lessons/languages.ts';
import { type Call, isSpecial } from './scenario.ts';

const PYTHON_WORDS: Record<string, string> = {
  null: 'None',
  undefined: 'None',
  true: 'True',
  false: 'False',
};

export interface Spelling {
  language: Language;
  /** Fields of arguments that matter. By default, all do. */
  fields?: ReadonlySet<string> | undefined;
}

/** Accents that are characters of their own. An e followed by one looks just like an é. */
const COMBINING = /[\u0300-\u036f]/g;

/** Longer texts are cut off after this many characters. */
const LONGEST = 300;

/** How many characters are shown of an argument that's longer than that. */
const SHORTENED = 60;

/**
 * A call as a learner would write it: `majority_index([3, 1, 2, 4])`. Without arguments, it has its object, too, because
 * nothing else says what it's about: `bob1.silent_ms()`.
 */
export function spellCall({ of, name, args }: Call, spelling: Spelling): string {
  const shown = args.map((arg) => {
    const text = spell(withoutRest(arg, spelling.fields), spelling.language);
    return text.length <= LONGEST ? text : `${text.slice(0, SHORTENED)}...`;
  });
  const object = args.length === 0 && !of.includes('/') ? `${spellName(of, spelling.language)}.` : '';
  return `${object}${spellName(name, spelling.language)}(${shown.join(', ')})`;
}

function withoutRest(arg: unknown, fields: Spelling['fields']): unknown {
  if (!fields || arg?.constructor !== Object || isSpecial(arg)) return arg;
  return Object.fromEntries(Object.entries(arg).filter(([name]) => fields.has(name)));
}

/**
 * Spells a value in the learner's language.
 * @param other what it's compared with: if the text is too long, the part around the first difference is
 * shown
 */
export function spellValue(value: unknown, { language }: Spelling, other?: unknown): string {
  const text = spell(value, language);
  if (text.length <= LONGEST) return text;
  const otherText = spell(other, language);
  const difference = text.split('').findIndex((letter, index) => letter !== otherText[index]);
  const start = Math.max(0, difference - LONGEST / 2);
  const end = start + LONGEST;
  return `${start > 0 ? '...' : ''}${text.slice(start, end)}${end < text.length ? '...' : ''}`;
}

export function spellName(name: string, language: Language): string {
  return language === 'python' ? name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`) : name;
}

/** Whether two names are the same, even if they're spelled for different languages. */
export function sameName(one: string, other: string): boolean {
  return spellName(one, 'python') === spellName(other, 'python');
}

function spell(value: unknown, language: Language): string {
  if (typeof value === 'string') return JSON.stringify(value).replace(COMBINING, escaped);
  if (typeof value !== 'object' || value === null) {
    const word = typeof value === 'number' ? spellNumber(value) : String(value);
    return language === 'python' ? (PYTHON_WORDS[word] ?? word) : word;
  }
  if (Array.isArray(value) || value instanceof Set)
    return `[${[...value].map((item) => spell(item, language)).join(', ')}]`;
  if (isSpecial(value)) {
    if (value.$ === 'float') return language === 'python' ? value.value.toFixed(1) : String(value.value);
    if (value.$ === 'new') return value.class.split('#')[1]!;
    if (value.$ === 'system') return value.name;
    if (value.$ === 'data') return spell(value.fields, language);
    return spellName(value.name, language).replace(COMBINING, escaped);
  }
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  const fields = entries.map(([key, item]) => `${spellName(key, language)}: ${spell(item, language)}`);
  return `{${fields.join(', ')}}`;
}

function escaped(accent: string): string {
  return `\\u0${accent.charCodeAt(0).toString(16)}`;
}

function spellNumber(value: number): string {
  return Object.is(value, -0) ? '-0' : String(Math.round(value * 100) / 100);
}

/** The line on which a function or method begins, from 1. It's 0 if there's no such function. */
export function definitionLine(lines: readonly string[], name: string): number {
  const definition = new RegExp(`^\\s*(export )?(async )?((function|def) )?${name}(<.*>)?\\((?!.*;$)`);
  return lines.findIndex((line) => definition.test(line)) + 1;
}
