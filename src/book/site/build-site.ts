/** The course's site is the book, plus what readers need to write and verify code in its pages. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { deriveTree, solutionOf } from '../../course/derive/derive-tree.ts';
import { findFunction } from '../../course/derive/our-versions.ts';
import { inLanguage } from '../../course/derive/stub.ts';
import { apiOf } from '../../course/derive/task-api.ts';
import { loadTasks } from '../../course/derive/tasks.ts';
import { exerciseFile, LANGUAGES, type Language } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { Report } from '../../stack/runtime.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { loadChecks } from '../../verify/load-checks.ts';
import { functionRange } from '../../web/editor/function-range.ts';
import type { Site, SiteTask, Starter } from '../../web/editor/site-data.ts';
import { codeBlock } from '../directives/code-block.ts';
import { bookSource, buildBook } from '../mdbook/mdbook.ts';
import { REPOSITORY } from '../mdbook/prepare-book.ts';
import { repositoryLinks } from '../mdbook/repository.ts';
import { listPages } from '../pages/list-pages.ts';
import { judgeFiles } from './judge-files.ts';
import { licensesOf } from './licenses.ts';
import { referenceFunctionFor } from './reference-function.ts';

/** A "Now write", up to its last line. See `directives/write.ts`. */
const TASK =
  /<div class="task" \S+ data-session="(\d+)" data-function="(\w+)" data-file="(.+?)".*?(?=<p><a class="task-back")/gs;

/**
 * @param folder is replaced
 * @throws UserError like `buildBook`
 */
export async function buildSite(folder: string, report: Report = () => {}): Promise<void> {
  await buildBook({ source: bookSource(), target: folder, report, complain: console.error });
  report('adding the editor and the judge');
  const write = async (path: string, content: string | Uint8Array) => {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  };
  const lessons = await loadLessons();
  const starters = new Map<string, Starter>();
  for (const lesson of lessons) {
    for (const language of LANGUAGES)
      starters.set(`${lesson.number}-${language}`, await starterOf(lesson, language));
  }
  for (const [name, starter] of starters) await write(`assets/editor/${name}.json`, JSON.stringify(starter));
  for (const page of (await listPages()).map(({ path }) => htmlPath(path))) {
    await write(page, withEditors(await readFile(join(folder, page), 'utf8'), page, starters));
  }
  for (const [path, content] of await judgeFiles()) await write(`assets/judge/${path}`, content);
  await bundleEditor(join(folder, 'assets', 'editor'), {
    tasks: (await Promise.all(lessons.map(tasksOf))).flat(),
    firstChapter: htmlPath(lessons[0]!.chapters[0]),
    repository: (await repositoryLinks(bookSource())).MDBOOK_OUTPUT__HTML__GIT_REPOSITORY_URL ?? REPOSITORY,
  });
}

const htmlPath = (place: string) => place.replace(/\.md(#.*)?$/, '.html');

async function starterOf(lesson: Lesson, language: Language): Promise<Starter> {
  const { number: session, survived } = lesson;
  const ours = await solutionOf(language, session);
  const referenceFunctions: Starter['referenceFunctions'] = {};
  const apis: Starter['apis'] = {};
  for (const task of await loadTasks([lesson])) {
    referenceFunctions[task.name] = referenceFunctionFor(
      findFunction(ours, { id: task.name, file: task.file }, language)!,
      language,
    );
    apis[task.name] = await apiOf(task, language);
  }
  return {
    referenceFunctions,
    apis,
    files: Object.fromEntries(await deriveTree(language, { session, kind: 'starter' })),
    hints: Object.fromEntries((await loadFunctions(session, language)).map(({ id, hints }) => [id, hints])),
    survived,
    live: (await loadChecks(session)).flatMap(({ live }) => live ?? []),
  };
}

async function tasksOf(lesson: Lesson): Promise<SiteTask[]> {
  const functions = await loadFunctions(lesson.number, 'typescript');
  return (await loadTasks([lesson])).map(({ text: _, steps: __, ...task }) => ({
    ...task,
    page: htmlPath(functions.find(({ id }) => id === task.name)!.chapter),
  }));
}

/** Until a reader clicks it, an editor is only the text of its function. */
function withEditors(html: string, page: string, starters: ReadonlyMap<string, Starter>): string {
  const addPreview = (task: string, session: string, name: string, file: string) => {
    const panes = LANGUAGES.map((language) => {
      const path = exerciseFile(file, language);
      const text = starters.get(`${session}-${language}`)!.files[path]!;
      const { from, to } = functionRange(text, text, inLanguage(name, language), language)!;
      return `<div class="language-pane task-preview" data-language="${language}">
        <div class="work-head"><span>${language}/${path}</span></div>${codeBlock(language, text.slice(from, to))}
        <div class="work-bar"><button type="button" class="work-main">Write it here</button>
        <span role="status">It runs in this page, with nothing to install.</span></div></div>`;
    });
    return `${task}<div class="work">${panes.join('')}</div>`;
  };
  const assets = `${'../'.repeat(page.split('/').length - 1)}assets/editor`;
  const head = `<link rel="stylesheet" href="${assets}/page.css"><script defer src="${assets}/page.js"></script>`;
  return html.replace(TASK, addPreview).replace('</head>', `${head}</head>`);
}

async function bundleEditor(outdir: string, site: Site): Promise<void> {
  const options = (...files: string[]) => ({
    entryPoints: files.map((file) => packagePath('src/web/editor', file)),
    absWorkingDir: packagePath(),
    outdir,
    bundle: true,
    minify: true,
    define: { SITE: JSON.stringify(site) },
  });
  // A module wouldn't run in a page that was opened as a file, so it couldn't explain what's wrong.
  await build({ ...options('page.ts', 'page.css'), format: 'iife' });
  const { metafile } = await build({
    ...options('main.ts', 'editor.css'),
    format: 'esm',
    splitting: true,
    metafile: true,
  });
  await writeFile(join(outdir, 'LICENSES.txt'), licensesOf(metafile));
}
