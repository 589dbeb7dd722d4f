import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { legendHtml, SIGNS, type Sign } from '../../web/drawing/figure.ts';

/**
 * Matches colors in a diagram. They have to come from the theme, so that diagrams are readable in light mode,
 * in dark mode, and in print.
 */
const COLORS = /^\s*(style|linkStyle|classDef)\b|\brect +(rgb|#)|%%\{|^\s*box +(rgb|#|[a-z]+ +)/im;

/**
 * A Mermaid fence for the browser: its source, which `diagrams.js` turns into a drawing, and a description, which it
 * folds.
 * @param code the fence's text
 * @param report called for each problem, with its line in the text
 */
export function diagramHtml(code: string, report: (message: string, line: number) => void): string {
  const title = textOf(code, 'accTitle');
  const description = textOf(code, 'accDescr');
  if (!title || !description) {
    report('a diagram needs "accTitle: ..." and "accDescr: ..." for readers who cannot see it', 0);
  }
  const colored = code.split('\n').findIndex((line) => COLORS.test(line));
  if (colored !== -1) report("a diagram can't set colors: they come from the theme", colored + 1);
  return [
    `<figure class="diagram" role="group" aria-label="${escapeHtml(title)}">`,
    // A script, because mdBook's search leaves those out. A blank line would end the HTML block.
    `<script type="text/plain" class="diagram-source">${code.trimEnd().replace(/\n\s*\n/g, '\n')}</script>`,
    legendHtml(signsIn(code)),
    `<p class="diagram-description">${escapeHtml(description)}</p>`,
    `<figcaption>${escapeHtml(title)}</figcaption>`,
    '</figure>',
  ]
    .filter(Boolean)
    .join('\n');
}

/** The roles of the diagram's nodes: `class node1 leader`, or `participant N1 as node1, leader`. */
function signsIn(code: string): Sign[] {
  const names = code.matchAll(/^\s*(?:class \S+ |participant .*, )(\w+)$/gm);
  return [...names].map(([, name]) => name).filter((name): name is Sign => name! in SIGNS);
}

function textOf(code: string, key: string): string {
  return new RegExp(`^\\s*${key}\\s*:\\s*(.+)$`, 'm').exec(code)?.[1]?.trim() ?? '';
}
