import { marked } from 'marked';

/** A figure as its author writes it: a caption, and then one row per line, with `|` between the cells. */
export interface FigureData {
  /** Inline Markdown; empty if the text before the figure explains it. */
  caption: string;
  rows: string[][];
}

export function figureData(argument: string): FigureData {
  const lines = argument.split('\n').map((line) => line.trim());
  const first = lines.findIndex((line) => line.includes('|'));
  return {
    caption: lines.slice(0, first === -1 ? undefined : first).join(' '),
    rows: first === -1 ? [] : lines.slice(first).map((line) => line.split('|').map((cell) => cell.trim())),
  };
}

/**
 * The symbols for a node's state, and their names in a legend. They're the same everywhere (`.role` in
 * `book/look/dsc.css`).
 */
export const SIGNS = {
  leader: 'leader',
  candidate: 'candidate',
  follower: 'follower',
  dead: 'dead',
  cut: 'cut off',
} as const;

export type Sign = keyof typeof SIGNS;

/**
 * A figure without blank lines, because a blank line would end the HTML block in the Markdown.
 * @param body HTML
 * @param caption if it's empty, there's no legend, either; the text before the figure explains everything
 * @param legend HTML
 */
export function figureHtml(body: string, caption: string, legend = ''): string {
  const below =
    caption && [legend, `<figcaption>${inlineHtml(caption)}</figcaption>`].filter(Boolean).join('\n');
  return ['<figure class="figure">', body, below, '</figure>'].filter(Boolean).join('\n');
}

/**
 * Explains the symbols that a figure uses.
 * @param others HTML of anything else that needs an explanation
 * @returns an empty string if there's nothing to explain
 */
export function legendHtml(signs: Iterable<Sign>, others: readonly string[] = []): string {
  const used = new Set(signs);
  const names = Object.entries(SIGNS).filter(([sign]) => used.has(sign as Sign));
  const items = [...names.map(([sign, name]) => `<span class="role ${sign}">${name}</span>`), ...others];
  return items.length > 0 ? `<p class="legend">${items.join(' ')}</p>` : '';
}

/** Inline Markdown as HTML on one line, so that it can go inside an HTML block. */
export function inlineHtml(markdown: string): string {
  return (marked.parseInline(markdown, { async: false }) as string).replaceAll('\n', ' ');
}
