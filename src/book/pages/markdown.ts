import { proseInLanguage } from '../../course/derive/python-names.ts';
import { DIRECTIVES } from '../directives/directives.ts';
import { foldQuotes } from './callouts.ts';
import { DEFINED_TERM, listDefinitions } from './common-markdown.ts';
import { anchorHtml, anchorOf } from './links.ts';
import { type Piece, piecesOf } from './page.ts';
import type { Sources } from './sources.ts';

/** A heading with an anchor of its own: `### Leases { #leases }`. Only mdBook's HTML renderer knows this syntax. */
const HEADING_WITH_ANCHOR = /^(#+ .*?) \{ #([\w-]+) \}$/gm;

/**
 * A page as GitHub-flavored Markdown that needs none of our styles and scripts. Code and tasks are there in both
 * languages, and names in the text are TypeScript's.
 * @param path the page's path below `book/src/`
 * @param content the text as the author wrote it
 * @param report called with each problem in a directive, and its line in the page
 */
export async function markdownPage(
  { path, content }: { path: string; content: string },
  sources: Sources,
  report: (line: number, message: string) => void,
): Promise<string> {
  const chapter = sources.chapters.find(({ page }) => page === path);
  const render = async (piece: Piece): Promise<string> => {
    if (piece.kind === 'text') return foldQuotes(listDefinitions(withTermAnchors(piece.text)));
    if (piece.kind === 'fence') return piece.text.replace(/,fragment$/m, '');
    const { name, argument, line } = piece;
    const use = { argument, sources, chapter, report: (message: string) => report(line, message) };
    const directive = DIRECTIVES[name];
    if (!directive) use.report(`there is no directive {{#${name}}}`);
    const reader = { language: 'typescript', withSolution: true } as const;
    return directive?.markdown?.(use) ?? directive?.terminal(use, reader) ?? '';
  };
  const parts = await Promise.all(piecesOf(content).map(render));
  return parts
    .map((part) => proseInLanguage(part, 'typescript', sources.pythonNames))
    .join('\n')
    .replace(
      HEADING_WITH_ANCHOR,
      (_, heading: string, anchor: string) => `${anchorHtml(anchor)}\n\n${heading}`,
    );
}

function withTermAnchors(text: string): string {
  return text.replace(DEFINED_TERM, (_, term: string) => `${anchorHtml(anchorOf(term))}${term}\n: `);
}
