import { titleQuotes } from './callouts.ts';

/** A term, with its definition starting on the next line. */
export const DEFINED_TERM = /^(\S.*)\n: /gm;

/**
 * Turns our Markdown extensions into common Markdown: callouts become quotes with titles, and definitions
 * become lists.
 */
export function commonMarkdown(text: string): string {
  return titleQuotes(listDefinitions(text));
}

/** Turns mdBook's definitions into a list. */
export function listDefinitions(text: string): string {
  return text.replace(DEFINED_TERM, '- **$1**\n\n  ');
}
