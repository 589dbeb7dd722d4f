import type { PythonNames } from '../../course/derive/python-names.ts';
import type { Problem } from '../../course/lessons/problem.ts';
import { checkDiagrams } from '../directives/diagram-syntax.ts';
import { anchorsOf, type Link, linksOf } from '../pages/links.ts';
import { namesOn, withPythonNames } from '../pages/names.ts';
import { type DirectivePiece, type Fence, fragmentLanguage, type Piece, piecesOf } from '../pages/page.ts';
import { isDiagram, renderPage } from '../pages/render-page.ts';
import type { Sources } from '../pages/sources.ts';
import type { BuildCache } from './build-cache.ts';

/**
 * Languages of fenced blocks that authors write by hand. Code from the solutions is included with `{{#code}}`
 * instead.
 */
const PLAIN = ['text', 'json', 'yaml', 'bash', 'console', 'dockerfile', 'http', 'exchange'];
const FRAGMENT = /^(typescript|python),fragment$/;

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
  /** The ids of the incidents that have a figure in it. */
  incidents: string[];
}

/** See `clusters/incident.ts` and `clusters/cluster.ts`. */
const INCIDENT = /<figure class="figure cluster" data-incident="([\w-]+)"/g;
const CLUSTER = /<figure class="figure cluster" data-session="(\d+)"/g;

/** Fills in a page's directives, and checks everything that doesn't depend on other pages. */
export async function finishPage(page: PageSource, build: BuildContext): Promise<FinishedPage> {
  const pieces = piecesOf(page.content);
  const report = (line: number, message: string) => build.report({ file: page.file, line, message });
  const directives = pieces.filter((piece) => piece.kind === 'directive');
  checkOneCode(directives, report);
  const replacements = await fill(page, directives, build);
  for (const piece of pieces) if (piece.kind !== 'directive') check(piece, report);
  checkFragments(pieces, report);
  const names = namesOn(page.path, await pythonNames(build));
  const content = withPythonNames(renderPage(pieces, replacements, report), names);
  const diagrams = pieces.filter(isDiagram);
  await checkSyntax(page, diagrams, build);
  return {
    content,
    links: linksOf(pieces),
    anchors: anchorsOf(content),
    hasDiagram: diagrams.length > 0,
    incidents: [...content.matchAll(INCIDENT)].map(([, id]) => id!),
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

/** Readers see only their own language's version of a fragment, so each needs both. */
export function checkFragments(pieces: readonly Piece[], report: Report): void {
  const languages = pieces.map(fragmentLanguage);
  for (const [index, language] of languages.entries()) {
    const twin = languages[language === 'typescript' ? index + 1 : index - 1];
    if (language === undefined || (twin !== undefined && twin !== language)) continue;
    report(
      pieces[index]!.line,
      'a fragment needs two blocks without a line between them: TypeScript, then Python',
    );
  }
}

function pythonNames({ cache, sourcesHash, sources }: BuildContext): Promise<PythonNames> {
  return cache.get('python names', sourcesHash, async () => (await sources()).pythonNames);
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

/** @param report called for each problem, with its line in the fence (0 is the opening line) */
export function checkFence(
  { info, code }: { info: string; code: string },
  report: (message: string, line: number) => void,
): void {
  if (info === 'typescript' || info === 'python') {
    report('show code from the solutions with {{#code}}, or mark deliberately wrong code as ",fragment"', 0);
  } else if (!PLAIN.includes(info) && !FRAGMENT.test(info)) {
    report(`a block can't be "${info}", only ${PLAIN.join(', ')}, or mermaid`, 0);
  }
  if (info !== 'console') return;
  const output = code.split('\n').findIndex((line) => line.trim() !== '' && !line.startsWith('$ '));
  if (output === -1) return;
  report('output that nobody checks: make it a transcript (book/transcripts/), or a text block', output + 1);
}
