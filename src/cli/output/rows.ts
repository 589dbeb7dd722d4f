import type { ChalkInstance } from 'chalk';
import widthOf from 'fast-string-width';
import { type Page, paragraph } from './paragraph.ts';

const INDENT = '    ';

/** A terminal with fewer lines, such as VS Code's, has none to spare. */
export const TALL = 20;

/** Takes the place of a line on the loop's screen. What's above it stays in view, and what's below it scrolls. */
export const FOLD = '\f';

/** A label and its text. */
export function row(label: string, text: string, { paint, width }: Page): string {
  return paragraph(`  ${paint.bold(label.padEnd(9))} `, text, width);
}

/** A title with paragraphs below it. Empty if there are no paragraphs. */
export function section(title: string, texts: readonly string[], { paint, width }: Page): string[] {
  const lines = texts.map((text) => paragraph(INDENT, text, width));
  return titled(title, lines, paint);
}

/** Like `section`, but for lines that must not wrap, such as a drawing or a node's output. */
export function block(title: string, lines: readonly string[], { paint }: Pick<Page, 'paint'>): string[] {
  const indented = lines.map((line) => INDENT + line);
  return titled(title, indented, paint);
}

function titled(title: string, lines: string[], paint: ChalkInstance): string[] {
  return lines.length === 0 ? [] : ['', `  ${paint.bold(title)}`, ...lines];
}

/** The number of lines these texts take up on a terminal, which wraps long ones. */
export function heightOf(texts: readonly string[], width: number): number {
  const lines = texts.flatMap((text) => text.split('\n'));
  return lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / width)), 0);
}

/** Ends a line with dots, within this many columns. */
export const withDots = (text: string, width: number): string => `${text.slice(0, width - 4)} ...`;

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

/** Puts groups of lines below each other, with exactly one empty line between them. Empty groups are left out. */
export function stacked(...groups: readonly string[][]): string[] {
  const lines: string[] = [];
  for (const group of groups) {
    const start = group.findIndex((line) => line !== '');
    if (start < 0) continue;
    if (lines.length > 0) lines.push('');
    lines.push(...group.slice(start));
  }
  return lines;
}
