import { copyFileSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Problem } from '../../course/lessons/problem.ts';
import { packagePath } from '../../machine/package-root.ts';
import { MERMAID } from '../directives/diagram-syntax.ts';
import { checkLink } from '../pages/links.ts';
import { BuildCache, hashOf } from './build-cache.ts';
import type { BuildContext, FinishedPage } from './finish-page.ts';
import { type Book, type PreprocessorContext, pagesOf } from './protocol.ts';

/** The code that determines what's in the pages: our own modules, and packages whose output ends up there. */
const MAKERS = [
  'src/book',
  'src/web',
  'src/observe',
  'src/systems',
  'src/simulator',
  'src/stack',
  'src/course',
  'src/machine',
  'src/verify/linearizability',
  ...['@mermaid-js/tiny', '@noble/hashes', 'events', 'marked', 'preact', 'yaml'].map(
    (name) => `node_modules/${name}/package.json`,
  ),
];

/** Everything that `readSources` reads. */
const SOURCES = [
  'book/src/SUMMARY.md',
  'book/clusters',
  'lessons',
  'solutions',
  'python/solutions',
  'compose',
  'examples',
  'book/transcripts',
];

/** The build cache's folder in this package. */
export const BUILD_CACHE = 'node_modules/.cache/dsc/book';

/** The folder below `src/` for what clusters load. */
const CLUSTER_SCRIPTS = 'assets/clusters';

/** What pages say in place of the repository's URL. A copy that wasn't cloned from a forge leaves it like this. */
const REPOSITORY = '<this repository>';

/** Mermaid's path below `src/`. mdBook copies it from there. Only pages with a diagram load it. */
const MERMAID_SCRIPT = 'assets/mermaid.tiny.js';

/**
 * Turns the book's pages into Markdown for mdBook, in place: fills in directives, and checks links, code, and
 * diagrams. Pages come from the cache if nothing they depend on has changed.
 * @returns every problem found; if there are any, don't use the book
 * @throws Error `file:line: ...` if a solution's markers are wrong
 */
export async function prepareBook(context: PreprocessorContext, book: Book): Promise<Problem[]> {
  const folder = sourceFolder(context);
  const problems: Problem[] = [];
  const read = async () => {
    const { readSources } = await import('../pages/sources.ts');
    const sources = await readSources();
    problems.push(...sources.problems);
    return sources;
  };
  let reading: ReturnType<typeof read> | undefined;
  const build: BuildContext = {
    cache: new BuildCache(packagePath(BUILD_CACHE), hashOf(MAKERS.map((path) => packagePath(path)))),
    sourcesHash: hashOf(SOURCES.map((path) => packagePath(path))),
    sources: () => (reading ??= read()),
    report: (problem) => void problems.push(problem),
  };
  const finish = async (path: string, content: string) => {
    const page = { path, file: fileOf(path, context), content };
    const from = JSON.stringify([build.sourcesHash, page]);
    const finished = await build.cache.get(`page ${path}`, from, async () => {
      const { finishPage } = await import('./finish-page.ts');
      return finishPage(page, build);
    });
    return { ...page, ...finished };
  };
  const chapters = pagesOf(book);
  const repository = context.config.output?.html?.['git-repository-url'] ?? REPOSITORY;
  const pages = await Promise.all(
    chapters.map(({ path, content }) => finish(path, content.replaceAll(REPOSITORY, repository))),
  );
  for (const [index, { content }] of pages.entries()) chapters[index]!.content = content;
  problems.push(...brokenLinks(pages));
  if (pages.some(({ hasDiagram }) => hasDiagram)) {
    provide(packagePath(MERMAID), join(context.root, folder, MERMAID_SCRIPT));
  }
  await provideClusters(pages, build, join(context.root, folder, CLUSTER_SCRIPTS));
  if (problems.length === 0) build.cache.save();
  return problems;
}

/**
 * Like `prepareBook`, but for renderers that have none of our styles and scripts, such as those for Markdown and EPUB.
 * Only the HTML build checks links and diagrams.
 */
export async function prepareMarkdown(context: PreprocessorContext, book: Book): Promise<Problem[]> {
  const { readSources } = await import('../pages/sources.ts');
  const { markdownPage } = await import('../pages/markdown.ts');
  const sources = await readSources();
  const problems = [...sources.problems];
  for (const page of pagesOf(book)) {
    const file = fileOf(page.path, context);
    page.content = await markdownPage(page, sources, (line, message) =>
      problems.push({ file, line, message }),
    );
  }
  return problems;
}

/** A page's path in this package. */
function fileOf(path: string, context: PreprocessorContext): string {
  return `${basename(context.root)}/${sourceFolder(context)}/${path}`;
}

function sourceFolder({ config }: PreprocessorContext): string {
  return config.book?.src ?? 'src';
}

/** Takes finished pages, because links can point to headings that directives add. */
function brokenLinks(pages: readonly (FinishedPage & { path: string; file: string })[]): Problem[] {
  const anchors = new Map(pages.map(({ path, anchors }) => [path, anchors]));
  return pages.flatMap(({ path, file, links }) =>
    links.flatMap((link) => {
      const message = checkLink(link, path, anchors);
      return message ? { file, line: link.line, message } : [];
    }),
  );
}

/** Writes the scripts of the pages' clusters, unless they're there already. */
async function provideClusters(
  pages: readonly FinishedPage[],
  { cache, sourcesHash }: BuildContext,
  folder: string,
): Promise<void> {
  const sessions = [...new Set(pages.flatMap(({ clusters }) => clusters))].sort((one, other) => one - other);
  const incidents = pages.flatMap((page) => page.incidents);
  if (sessions.length + incidents.length === 0) return;
  const scripts = await cache.get(
    'cluster scripts',
    JSON.stringify([sourcesHash, sessions, incidents]),
    async () => {
      const { clusterScripts } = await import('../clusters/page-scripts.ts');
      const { incidentScripts } = await import('../clusters/incident.ts');
      return new Map([...(await clusterScripts(sessions)), ...(await incidentScripts(incidents))]);
    },
  );
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of scripts) {
    const file = join(folder, name);
    const isThere = statSync(file, { throwIfNoEntry: false }) && readFileSync(file, 'utf8') === text;
    if (!isThere) writeFileSync(file, text);
  }
}

/** Copies a file only if it's newer, because mdBook watches this folder, and would start another build. */
function provide(from: string, to: string): void {
  const [source, copy] = [from, to].map((file) => statSync(file, { throwIfNoEntry: false }));
  if (source && copy && copy.size === source.size && copy.mtimeMs >= source.ctimeMs) return;
  mkdirSync(dirname(to), { recursive: true });
  copyFileSync(from, to);
}
