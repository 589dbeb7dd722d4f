import { readdir, readFile } from 'node:fs/promises';
import { join, posix, sep } from 'node:path';
import { packagePath } from '../../machine/package-root.ts';
import { exerciseFile, type Language, languageOfFile } from '../lessons/languages.ts';
import type { Project } from '../lessons/lesson.ts';
import { loadLesson, loadLessons } from '../lessons/sessions.ts';
import { anchorNames, derive, isExercise, snippet, type View } from './derive.ts';
import { loadExerciseTexts } from './exercise-texts.ts';
import { fileOfImport, importsAtTop } from './imports.ts';
import { asStandIn } from './stand-in.ts';

/** Folders that every session includes, no matter which system it's about. */
const ALWAYS = new Set(['shared', 'data']);

/** Caches and installed packages, which appear once the code has run. */
const LEFTOVERS = /(^|\/)(node_modules|__pycache__|\.(mypy|ruff|pytest)_cache)(\/|$)/;

const SKELETON = /[-_]skeleton\.\w+$/;

type Tree = ReadonlyMap<string, string>;

/** This package's solutions, which don't change while dsc runs. */
const solutions = new Map<Language, Promise<Tree>>();

/** The trees that were derived from those solutions. */
const derived = new Map<string, Promise<Tree>>();

/**
 * All files of one session in one language: the top-level files, `shared/`, and the part of its system that it needs.
 * That's the code that the system's `main` imports, directly or indirectly, and every file that isn't code, such as a page for
 * browsers. In a starter, the exercise files of earlier sessions are stand-ins.
 *
 * @param source the folder that has the solutions. Trees from this package's own are derived only once.
 * @returns content by path (with `/`), relative to the learner's code folder, sorted by path
 * @throws Error with `file:line` if a solution's markers are wrong
 */
export async function deriveTree(language: Language, view: View, source = packagePath()): Promise<Tree> {
  if (source !== packagePath()) return deriveFrom(source, language, view);
  const key = `${language} ${view.session} ${view.kind}`;
  return derived.getOrInsertComputed(key, () => deriveFrom(source, language, view));
}

/** Our solution for a session, as from `deriveTree`. */
export function solutionOf(language: Language, session: number): Promise<Tree> {
  return deriveTree(language, { session, kind: 'snapshot' });
}

/** The code that a project begins with: its skeleton, and the files of our solution that run it. Like `deriveTree`. */
export async function projectTree(language: Language, { sessions, files }: Project): Promise<Tree> {
  const { number, system } = await loadLesson(sessions.at(-1)!);
  const tree = new Map(await solutionOf(language, number));
  for (const file of files) {
    tree.set(exerciseFile(file, language), await readSkeleton(file, language));
  }
  dropUnusedCode(tree, system, language);
  // The rest is only for the guided course's image.
  const folders = [system, 'shared', exerciseFile('main', language)];
  return new Map([...tree].filter(([path]) => folders.includes(path.split('/')[0]!)));
}

/** @param file one of a project's `files` */
export function readSkeleton(file: string, language: Language): Promise<string> {
  return readFile(packagePath(solutionsFolder(language), exerciseFile(`${file}-skeleton`, language)), 'utf8');
}

async function deriveFrom(source: string, language: Language, view: View): Promise<Tree> {
  const { system } = await loadLesson(view.session);
  const tree = new Map<string, string>();
  const texts = await loadExerciseTexts();
  for (const [path, text] of filesOf(view.session, await solutionFiles(language, source))) {
    const [folder, ...rest] = path.split('/');
    if (rest.length > 0 && folder !== system && !ALWAYS.has(folder!)) continue;
    const content = isCode(path) ? derive(text, view, path, texts) : text;
    tree.set(path, content);
  }
  dropUnusedCode(tree, system, language);
  if (view.kind === 'starter') await markStandIns(tree, view.session, language);
  return tree;
}

async function markStandIns(tree: Map<string, string>, session: number, language: Language): Promise<void> {
  const earlier = (await loadLessons()).filter(({ number }) => number < session);
  for (const [path, text] of tree) {
    const owner = earlier.find(({ exercises }) =>
      exercises.some(({ file }) => exerciseFile(file, language) === path),
    );
    if (owner) tree.set(path, asStandIn(text, owner.number, language));
  }
}

/** Removes the system's code that its `main` doesn't import. */
function dropUnusedCode(tree: Map<string, string>, system: string, language: Language): void {
  const needed = importedFrom(exerciseFile(`${system}/main`, language), tree, language);
  for (const path of [...tree.keys()].filter((path) => path.startsWith(`${system}/`))) {
    const isNeeded = path.endsWith('/__init__.py') ? needsPackage(needed, path) : needed.has(path);
    if (isCode(path) && !isNeeded) tree.delete(path);
  }
}

/** Before session 7, `topics-until-7.ts` replaces `topics.ts`. */
function filesOf(session: number, files: ReadonlyMap<string, string>): Map<string, string> {
  const chosen = new Map(files);
  for (const [path, text] of files) {
    const [, name, until, extension] = /^(.*)[-_]until[-_](\d+)(\.\w+)$/.exec(path) ?? [];
    if (until === undefined) continue;
    chosen.delete(path);
    if (session < Number(until)) chosen.set(name! + extension!, text);
  }
  return chosen;
}

/** A file and everything in the tree that it imports, directly or indirectly. */
function importedFrom(
  path: string,
  tree: ReadonlyMap<string, string>,
  language: Language,
  found = new Set<string>(),
): Set<string> {
  const source = tree.get(path);
  if (source === undefined || found.has(path)) return found;
  found.add(path);
  for (const statement of importsAtTop(source, language))
    importedFrom(fileOfImport(statement, path, language), tree, language, found);
  return found;
}

/** Whether any needed module is in this Python package. */
function needsPackage(needed: ReadonlySet<string>, path: string): boolean {
  const folder = posix.dirname(path);
  return [...needed].some((file) => file.startsWith(`${folder}/`));
}

/** The code inside an ANCHOR in the solutions. */
export interface CodeRegion {
  text: string;
  /** Whether learners write part of it themselves. */
  isExercise: boolean;
}

/**
 * One language's code regions that the book can show, by name.
 *
 * @throws Error `file:line: ...` if two files have an anchor with the same name, or markers are wrong
 */
export async function deriveRegions(language: Language): Promise<Map<string, CodeRegion>> {
  const regions = new Map<string, CodeRegion>();
  for (const [path, source] of await solutionFiles(language)) {
    if (!isCode(path)) continue;
    for (const anchor of anchorNames(source)) {
      const file = `${solutionsFolder(language)}/${path}`;
      if (regions.has(anchor)) {
        const line = source.split('\n').findIndex((text) => text.endsWith(` ANCHOR: ${anchor}`)) + 1;
        throw new Error(`${file}:${line}: another file also has an ANCHOR: ${anchor}`);
      }
      regions.set(anchor, {
        text: snippet(source, anchor, file),
        isExercise: isExercise(source, anchor, file),
      });
    }
  }
  return regions;
}

/**
 * The text of every file in a language's solutions, except for skeletons, by path (with `/`), sorted by path.
 * @param source the folder that has the solutions. This package's own are read only once.
 */
export function solutionFiles(language: Language, source = packagePath()): Promise<Tree> {
  if (source !== packagePath()) return readSolutions(language, source);
  return solutions.getOrInsertComputed(language, () => readSolutions(language, source));
}

async function readSolutions(language: Language, source: string): Promise<Tree> {
  const folder = join(source, solutionsFolder(language));
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .map((path) => path.split(sep).join('/'))
    .filter((path) => !LEFTOVERS.test(path) && !SKELETON.test(path) && path !== 'README.md')
    .sort();
  const read = async (path: string) => [path, await readFile(join(folder, path), 'utf8')] as const;
  return new Map(await Promise.all(paths.map(read)));
}

function solutionsFolder(language: Language): string {
  return language === 'python' ? 'python/solutions' : 'solutions';
}

function isCode(path: string): boolean {
  return languageOfFile(path) !== undefined;
}
