import type { Problem } from '../../course/lessons/problem.ts';
import { checkDiagrams } from '../directives/diagram-syntax.ts';
import { checkFence } from '../pages/fences.ts';
import { anchorsOf, type Link, linksOf } from '../pages/links.ts';
import { type DirectivePiece, type Fence, type Piece, piecesOf } from '../pages/page.ts';
import { isDiagram, renderPage } from '../pages/render-page.ts';
import type { Sources } from '../pages/sources.ts';
import type { BuildCache } from './build-cache.ts';

export interface PageSource {
  /** Below `src/`. */
  path: string;
  /** Its path in this package, for error messages. */
  file: string;
  /** The text as the author wrote it. */
  content: string;
}

/** What all pages of a build share. */
export interface BuildContext {
  cache: BuildCache;
  /** A hash of everything that `sources` reads. */
  sourcesHash: string;
  sources(): Promise<Sources>;
  /** Called for each problem. */
  report(problem: Problem): void;
}

export interface FinishedPage {
  /** Markdown for mdBook, which can contain HTML. */
  content: string;
  /** The page's links, with their lines in the source. */
  links: Link[];
  /** Anchors that links can point to. */
  anchors: Set<string>;
  hasDiagram: boolean;
  /** The sessions whose nodes run in the page. */
  clusters: number[];
}

/** See `clusters/cluster.ts`. */
const CLUSTER = /<figure class="figure cluster" data-session="(\d+)"/g;

/** Fills in a page's directives, and checks everything that doesn't depend on other pages. */
export async function finishPage(page: PageSource, build: BuildContext): Promise<FinishedPage> {
  const pieces = piecesOf(page.content);
  const report = (line: number, message: string) => build.report({ file: page.file, line, message });
  const directives = pieces.filter((piece) => piece.kind === 'directive');
  checkOneCode(directives, report);
  const replacements = await fill(page, directives, build);
  for (const piece of pieces) if (piece.kind !== 'directive') check(piece, report);
  const content = renderPage(pieces, replacements, report);
  const diagrams = pieces.filter(isDiagram);
  await checkSyntax(page, diagrams, build);
  return {
    content,
    links: linksOf(pieces),
    anchors: anchorsOf(content),
    hasDiagram: diagrams.length > 0,
    clusters: [...content.matchAll(CLUSTER)].map(([, session]) => Number(session)),
  };
}

type Report = (line: number, message: string) => void;

function checkOneCode(directives: readonly DirectivePiece[], report: Report): void {
  const codes = directives.filter(({ name }) => name === 'code');
  for (const { line } of codes.slice(1)) {
    report(
      line,
      'a page can have only one {{#code}}, because its headings have fixed anchors: list all regions in it',
    );
  }
}

/**
 * Reading the sources is the slowest step, so it's skipped when only the text around the directives has
 * changed.
 */
function fill(page: PageSource, directives: readonly DirectivePiece[], build: BuildContext) {
  const from = JSON.stringify([build.sourcesHash, directives.map(({ text }) => text)]);
  return build.cache.get(`directives ${page.path}`, from, async () => {
    const { fillIn } = await import('../pages/fill-in.ts');
    return fillIn(page, directives, await build.sources(), build.report);
  });
}

/**
 * Loading Mermaid with a DOM takes longer than building the whole book, so only changed diagrams are parsed.
 */
async function checkSyntax({ path, file }: PageSource, diagrams: readonly Fence[], build: BuildContext) {
  if (diagrams.length === 0) return;
  const codes = diagrams.map(({ code }) => code);
  const check = () => checkDiagrams(codes);
  const errors = await build.cache.get(`diagrams ${path}`, JSON.stringify(codes), check);
  for (const [index, error] of errors.entries()) {
    if (error) build.report({ file, line: diagrams[index]!.line + error.line, message: error.message });
  }
}

function check(piece: Exclude<Piece, DirectivePiece>, report: Report): void {
  const reportInside = (message: string, line: number) => report(piece.line + line, message);
  if (piece.kind === 'fence' && !isDiagram(piece)) checkFence(piece, reportInside);
  const left = piece.text.split('\n').findIndex((line) => line.includes('{{#'));
  if (left !== -1) reportInside('a directive must be on a line of its own, outside code', left);
}
