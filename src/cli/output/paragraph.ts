import type { ChalkInstance } from 'chalk';
import widthOf from 'fast-string-width';
import { wrapAnsi } from 'fast-wrap-ansi';
import { asTyped } from './as-typed.ts';

/** Colors and width of the output. A `Context` has both. */
export interface Page {
  paint: ChalkInstance;
  /** Columns. With Infinity, lines don't wrap. */
  width: number;
}

/**
 * The minimum width of a column of text. If there's less room next to a long lead, the text goes below it.
 */
const LEAST_ROOM = 20;
const BELOW = '      ';

const NO_BREAK_SPACE = '\u00a0';

/**
 * Matches a command in a sentence: up to three words, then options with their values, and words like `<node>`
 * or `/path`. A match that's one word too long does no harm.
 */
const WORD = String.raw`(?![-(\x1b])\S*[^\s,.:;)]`;
const COMMAND = new RegExp(
  String.raw`(?:npx )?(?:dsc chaos|dsc|docker)(?: ${WORD}){0,3}(?: -\S*[^\s,.:;)](?: ${WORD})?| [<[/'"]\S*[^\s,.:;)])*`,
  'g',
);

/**
 * Lays out a paragraph after its lead, which is a label, a bullet, or an indent. Other lines start below the
 * first word. Commands are spelled as the learner types them. They don't wrap, and neither does `unbroken`
 * text.
 * @param width columns; with Infinity, lines don't wrap
 */
export function paragraph(lead: string, text: string, width: number): string {
  const indent = ' '.repeat(widthOf(lead));
  const room = width - indent.length;
  if (room < LEAST_ROOM && indent.length > BELOW.length) {
    return `${lead.trimEnd()}\n${paragraph(BELOW, text, width)}`;
  }
  return lead + wrap(asTyped(text), Math.max(LEAST_ROOM, room)).replaceAll('\n', `\n${indent}`);
}

/**
 * Wraps a text at `width` columns, keeping commands and `unbroken` text on one line.
 * @param hard also break commands and long words, so that nothing sticks out of a table's cell
 */
export function wrap(text: string, width: number, { hard = false } = {}): string {
  if (width === Infinity) return text.replaceAll(NO_BREAK_SPACE, ' ');
  const whole = hard ? text : text.replace(COMMAND, unbroken);
  return wrapAnsi(whole, width, { hard }).replaceAll(NO_BREAK_SPACE, ' ');
}

/** Keeps text on one line in a paragraph, such as a path with spaces or a long command. */
export function unbroken(text: string): string {
  return text.replaceAll(' ', NO_BREAK_SPACE);
}

/** Wraps each text as a paragraph, except for indented ones, which stay as they are. @returns lines */
export function wrapProse(texts: readonly string[], width: number): string[] {
  return texts.flatMap((text) => (text.startsWith(' ') ? text : paragraph('', text, width).split('\n')));
}
