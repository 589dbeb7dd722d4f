/** Takes the code out of what a learner has handed in. Nothing in it is run, and no link is followed. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { deriveTree } from '../course/derive/derive-tree.ts';
import { WORK_FILE } from '../course/derive/edited-file.ts';
import { exerciseFile, LANGUAGES, type Language } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import { loadLessons } from '../course/lessons/sessions.ts';
import { fillEarlierSessions, readPageWork } from '../course/workspace/page-work.ts';
import type { Track } from '../course/workspace/track.ts';
import { FROM_SCRATCH_FOLDER } from '../course/workspace/workspace.ts';
import { isSource } from '../stack/code-version.ts';
import type { Program } from './protocol.ts';

const LIMITS = { entries: 20_000, fileBytes: 1_000_000, bytes: 10_000_000 };

/** dsc uses its own. */
const IGNORED = /^(dsc\.json|dsc-progress\.jsonl|run-dsc\.js|(docker-)?compose\.ya?ml|__MACOSX)$/;

export interface Submission {
  /** One for each language that the learner has worked in. Empty if there's no code. */
  programs: Program[];
  /** How the programs differ from what was handed in, which might cost points. */
  notes: string[];
}

type Files = Map<string, Buffer>;

/**
 * @param place a folder with the code anywhere in it, or a file from the book's editor
 * @throws Error if it can't be read, or is too large
 */
export async function readSubmission(place: string, lesson: Lesson, track: Track): Promise<Submission> {
  const isFolder = (await stat(place)).isDirectory();
  const folder = isFolder ? place : dirname(place);
  const entries = isFolder ? await list(place) : new Map([[basename(place), true]]);
  const paths = [...entries.keys()];
  const notes: string[] = [];
  /** Reads the folder that's nearest to the top. */
  const readBest = async (roots: string[]) => {
    const [root, other] = [...new Set(roots)].sort((a, b) => depth(a) - depth(b) || a.length - b.length);
    if (other && depth(other) === depth(root!)) notes.push(`dsc graded ${root}, but there's also ${other}.`);
    return root === undefined ? undefined : readBelow(folder, root, entries, notes);
  };
  const found: { program: Program; isTouched: boolean }[] = [];
  if (track.work === 'program') {
    const isProgram = (root: string) => root === '' || basename(root) === lesson.system;
    const roots = rootsOf(['Dockerfile'], paths).filter(isProgram);
    const files = await readBest(roots.length > 1 ? roots.filter(Boolean) : roots);
    if (files) found.push({ program: toProgram(undefined, files), isTouched: true });
  } else {
    const workFile = paths.find((path) => entries.get(path) && (!isFolder || basename(path) === WORK_FILE));
    for (const language of LANGUAGES) {
      const own = lesson.exercises.map(({ file }) => exerciseFile(file, language));
      const roots = rootsOf(own, paths).filter((root) => basename(root) !== FROM_SCRATCH_FOLDER);
      const files =
        (await readBest(roots)) ?? (workFile && (await readWork(join(folder, workFile), lesson, language)));
      if (files && files.size > 0) found.push(await withProvided(files, lesson, language, notes));
    }
  }
  if (found.length === 0 && paths.some((path) => !/(^|\/)\.[^/]*$|\.md$/.test(path)))
    notes.push(`It has files, but no folder "${lesson.system}" with this session's code.`);
  const touched = found.filter(({ isTouched }) => isTouched);
  return {
    programs: (touched.length > 0 ? touched : found.slice(0, 1)).map(({ program }) => program),
    notes,
  };
}

/** What learners begin a session with. */
export async function starterProgram(lesson: Lesson, language: Language): Promise<Program> {
  return (await withProvided(new Map(), lesson, language, [])).program;
}

/** Everything but folders, by its path with `/`, and whether it's a regular file. */
async function list(root: string): Promise<Map<string, boolean>> {
  const entries = new Map<string, boolean>();
  const folders = [''];
  for (const folder of folders) {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      const { name } = entry;
      const isLeftOut = IGNORED.test(name) || name.includes('\\') || !isSource(name);
      if (isLeftOut || (name.startsWith('.') && !entry.isFile())) continue;
      if (entry.isDirectory()) folders.push(`${folder}${name}/`);
      else entries.set(folder + name, entry.isFile());
      if (entries.size + folders.length > LIMITS.entries)
        throw new Error(`It has more than ${LIMITS.entries} files.`);
    }
  }
  return entries;
}

/** The folders in which any of these files exist: `dsc-course/python/`, or an empty text for the top. */
function rootsOf(files: readonly string[], paths: readonly string[]): string[] {
  return files.flatMap((file) =>
    paths.filter((path) => `/${path}`.endsWith(`/${file}`)).map((path) => path.slice(0, -file.length)),
  );
}

function depth(path: string): number {
  return path.split('/').length;
}

async function readBelow(
  folder: string,
  root: string,
  entries: Map<string, boolean>,
  notes: string[],
): Promise<Files> {
  const files: Files = new Map();
  const leftOut: string[] = [];
  let bytes = 0;
  for (const [path, isRegular] of entries) {
    if (!path.startsWith(root)) continue;
    const size = isRegular ? (await stat(join(folder, path))).size : Infinity;
    if (size > LIMITS.fileBytes) {
      leftOut.push(path);
      continue;
    }
    bytes += size;
    if (bytes > LIMITS.bytes) throw new Error(`It has more than ${LIMITS.bytes / 1e6} MB of code.`);
    files.set(path.slice(root.length), await readFile(join(folder, path)));
  }
  if (leftOut.length > 0)
    notes.push(`dsc took only regular files of up to 1 MB, and left out ${aFew(leftOut)}.`);
  return files;
}

async function readWork(file: string, lesson: Lesson, language: Language): Promise<Files> {
  const work = await readPageWork(file);
  await fillEarlierSessions(work, lesson.number);
  const files = [...work.files].filter(([, each]) => each.language === language);
  return new Map(files.map(([path, { text }]) => [path.slice(language.length + 1), Buffer.from(text)]));
}

/** Puts the learner's exercises and helper files into a new starter. */
async function withProvided(theirs: Files, { number }: Lesson, language: Language, notes: string[]) {
  const starter = await deriveTree(language, { session: number, kind: 'starter' });
  const exercises = (await loadLessons())
    .flatMap((lesson) => (lesson.number <= number ? lesson.exercises : []))
    .map(({ file }) => exerciseFile(file, language));
  const files: Files = new Map([...starter].map(([path, text]) => [path, Buffer.from(text)]));
  const collides = (path: string) =>
    [...starter.keys()].some((ours) => `${path}/`.startsWith(`${ours}/`) || ours.startsWith(`${path}/`));
  const changed = [...theirs.keys()].filter(
    (path) => String(theirs.get(path)).replaceAll('\r', '') !== starter.get(path)?.replaceAll('\r', ''),
  );
  const restored = changed.filter((path) => !exercises.includes(path) && collides(path));
  for (const path of changed) if (!restored.includes(path)) files.set(path, theirs.get(path)!);
  if (restored.length > 0) notes.push(`dsc used the provided version of ${aFew(restored)}.`);
  const isTouched = changed.some((path) => exercises.includes(path) && starter.has(path));
  return { program: toProgram(language, files), isTouched };
}

function toProgram(language: Language | undefined, files: Files): Program {
  return { language, files: [...files].map(([path, content]) => [path, content.toString('base64')]) };
}

function aFew(paths: readonly string[]): string {
  return paths.slice(0, 3).join(', ') + (paths.length > 3 ? `, and ${paths.length - 3} more` : '');
}
