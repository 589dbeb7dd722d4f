import { languagePane } from '../directives/code.ts';
import { codeBlock, terminalBlock } from '../directives/code-block.ts';
import { diagramHtml } from '../directives/diagram.ts';
import { markCallouts } from './callouts.ts';
import type { Replacements } from './fill-in.ts';
import { type Fence, fragmentLanguage, type Piece } from './page.ts';

/**
 * Puts a page together as Markdown with HTML in it.
 * @param report called with each problem in a diagram, and its line in the page
 */
export function renderPage(
  pieces: readonly Piece[],
  replacements: Replacements,
  report: (line: number, message: string) => void,
): string {
  const texts = markCallouts(pieces.filter(({ kind }) => kind === 'text').map(({ text }) => text));
  const directives = [...replacements.directives];
  const rendered = pieces.map((piece) => {
    if (piece.kind === 'text') return texts.shift();
    if (piece.kind === 'directive') return directives.shift();
    if (!isDiagram(piece)) return fenceHtml(piece);
    return diagramHtml(piece.code, (message, line) => report(piece.line + line, message));
  });
  const content = rendered.join('\n');
  if (!replacements.frame) return content;
  const { aboveTitle, end } = replacements.frame;
  return `${content}\n\n${end}\n`.replace(/^# .*$/m, (title) => `${aboveTitle}\n\n${title}\n\n</header>`);
}

export function isDiagram(piece: Piece): piece is Fence & { info: 'mermaid' } {
  return piece.kind === 'fence' && piece.info === 'mermaid';
}

function fenceHtml(fence: Fence): string {
  const { info: language, code } = fence;
  const paneLanguage = fragmentLanguage(fence);
  if (paneLanguage) return languagePane(paneLanguage, codeBlock(paneLanguage, code));
  if (language === 'console') return terminalBlock(code);
  // The pages in promises/ show requests and responses in `exchange` blocks, a language that the highlighter lacks.
  return codeBlock(language === 'exchange' ? 'text' : language, code);
}
