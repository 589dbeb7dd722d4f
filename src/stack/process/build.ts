import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, cp, mkdir, readdir, realpath, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { dirname, join, posix, relative, sep } from 'node:path';
import { installDependencies } from '../../course/workspace/node-packages.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { isUnknownToShell, withSlashes } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import { codeVersion, isLeftOut } from '../code-version.ts';
import type { Command } from '../dockerfile/commands.ts';
import { type FileCopy, isInside, placeFiles } from '../dockerfile/copies.ts';
import type { Recipe, Step } from '../dockerfile/recipe.ts';
import type { Report } from '../runtime.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';
import { LocalImage, withInterpreters } from './local-image.ts';
import { SOURCES, updateCopy } from './update-copy.ts';

/** A file that marks a finished build. */
const DONE = '.dsc-built';

/** The folder in which every version is built, so that compilers find their earlier work. Nodes run in copies of it. */
const WORK_FOLDER = '.work';

/** Cargo's compiled dependencies, which take hundreds of MB, and which nodes don't need. */
const INTERMEDIATE = /(^|\/)target\/(debug|release)\/(deps|build|incremental|\.fingerprint)$/;

/** Cargo, Maven, and npm know when these are stale. With other output, such as a Makefile's, old code might be judged. */
const KEPT = ['target', 'Cargo.lock', 'node_modules'];

/** How long to wait for another command's build, ms. */
const WAIT_MS = 600_000;

let loading: Promise<typeof import('execa')> | undefined;

/** Most code has no build steps, so this is loaded on demand. Only the first call reads dsc's files. */
export function loadExeca(): Promise<typeof import('execa')> {
  loading ??= import('execa');
  return loading;
}

/** What the steps of one build share. */
interface Job {
  recipe: Recipe;
  /** Has the sources, and for each stage, a folder that stands in for its `/`. */
  work: string;
  report: Report;
  signal: AbortSignal | undefined;
}

/**
 * Follows the Dockerfile with this machine's tools, in a folder of its own, unless that version is already built.
 * @returns the folder that stands in for the image's `/`; undefined if the image has only the code, as it is
 * @throws NodeDidNotStart with what the compiler printed; UserError if it isn't installed; the signal's reason
 */
export async function buildCode(
  recipe: Recipe,
  home: string,
  report: Report,
  signal?: AbortSignal,
): Promise<string | undefined> {
  const { build } = recipe;
  if (recipe.difference === 'none') return undefined;
  const builds = join(await realpath(home), 'build', relative(home, build.context).replace(/\W+/g, '_'));
  const steps = JSON.stringify([...recipe.stages]);
  const root = join(builds, hash('sha256', steps + (await codeVersion(build.context))).slice(0, 12));
  const buildOnce = async () => {
    if (existsSync(join(root, DONE))) return utimes(root, new Date(), new Date());
    await removeOlder(builds);
    await removeFolder(root);
    const work = join(builds, WORK_FOLDER);
    const copy = { paths: recipe.context.sent, recipe: steps, kept: keptPaths(recipe) };
    await updateCopy(await realpath(build.context), work, copy);
    let stageRoot = '';
    for (const [index, stage] of recipe.stages) {
      stageRoot = join(work, String(index));
      await mkdir(stageRoot, { recursive: true });
      for (const step of stage) await takeStep(step, stageRoot, { recipe, work, report, signal });
    }
    const filter = (path: string) => !INTERMEDIATE.test(withSlashes(relative(stageRoot, path)));
    await cp(stageRoot, root, { recursive: true, verbatimSymlinks: true, filter });
    await mkdir(join(root, recipe.final.workdir), { recursive: true });
    await writeFile(join(root, DONE), '');
  };
  await withLock(builds, 'start', buildOnce, { waitMs: WAIT_MS, ...(signal && { signal }) });
  return root;
}

/** What stays in the work folder for the next build. */
function keptPaths({ stages }: Recipe): string[] {
  const workdirOf = (step: Step) => {
    if (step.kind === 'run') return step.command.workdir;
    return step.kind === 'install' ? step.workdir : [];
  };
  return [...stages].flatMap(([index, steps]) =>
    steps
      .flatMap(workdirOf)
      .flatMap((workdir) => KEPT.map((name) => posix.join(String(index), workdir, name))),
  );
}

/** @param root stands in for the stage's `/` */
async function takeStep(step: Step, root: string, job: Job): Promise<void> {
  job.signal?.throwIfAborted();
  switch (step.kind) {
    case 'copy':
      return copyFiles(step.copy, join(job.work, String(step.stage ?? SOURCES)), root, job);
    case 'write':
      await mkdir(dirname(join(root, step.path)), { recursive: true });
      return writeFile(join(root, step.path), step.text, { mode: step.mode ?? 0o644 });
    case 'install':
      return installDependencies(join(root, step.workdir), job.report, job.signal);
    case 'run':
      return run(step.command, root, job);
  }
}

async function copyFiles(copy: FileCopy, from: string, root: string, { recipe }: Job): Promise<void> {
  const placed = placeFiles(await filesIn(from), copy);
  // What a stage installs, such as a virtual environment, is somewhere else on this machine.
  const isPackages =
    isLeftOut(posix.basename(copy.source), '') || !isInside(copy.target, recipe.final.workdir);
  const isRequired = copy.from !== undefined && !isPackages && !/[*?[]/.test(copy.source);
  if (placed.length === 0 && isRequired && !existsSync(join(from, copy.source)))
    throw didNotBuild(`COPY --from=${copy.from}`, `That stage hasn't made ${copy.source}.`);
  for (const [source, target] of placed) {
    // Unless it ends with a slash, a file's target is a folder only if that exists.
    const isFolder = (await stat(join(root, target)).catch(() => undefined))?.isDirectory();
    const path = join(root, target, isFolder && target === copy.target ? posix.basename(source) : '');
    await rm(path, { force: true, recursive: true });
    // Their times tell a compiler what has changed.
    await cp(join(from, source), path, { verbatimSymlinks: true, preserveTimestamps: true });
    if (copy.mode !== undefined) await chmod(path, copy.mode | 0o600);
  }
}

/** The files and links below a folder, as absolute paths for which that folder is `/`. */
async function filesIn(root: string, below = ''): Promise<string[]> {
  const entries = await readdir(join(root, below), { withFileTypes: true }).catch(() => []);
  const lists = entries.map((entry) => {
    const path = `${below}/${entry.name}`;
    return entry.isDirectory() ? filesIn(root, path) : [path];
  });
  return (await Promise.all(lists)).flat();
}

async function run(
  { words, workdir, env }: Command,
  root: string,
  { recipe, report, signal }: Job,
): Promise<void> {
  const [word = '', ...args] = words;
  const shown = words.join(' ');
  report(`building your program (${shown})`);
  const image = LocalImage.copied(root, workdir);
  await mkdir(image.folder, { recursive: true });
  const { executable } = await withInterpreters(image.program(word, env), recipe.build.context, report);
  const localArgs = await Promise.all(args.map((argument) => belowRoot(argument, root)));
  const { execa } = await loadExeca();
  const { failed, code, all, shortMessage } = await execa(executable, localArgs, {
    cwd: image.folder,
    env: image.environment(env, 'drop'),
    stdin: 'ignore',
    all: true,
    reject: false,
    killDescendants: true,
    killSignal: 'SIGKILL',
    ...(signal && { cancelSignal: signal }),
  });
  signal?.throwIfAborted();
  if (code === 'ENOENT' || (failed && isUnknownToShell(withSlashes(executable)))) throw notInstalled(word);
  if (failed) throw didNotBuild(shown, all?.trim() ? all.replaceAll(image.folder + sep, '') : shortMessage!);
}

/** Keeps an absolute path in an argument from naming one of this machine's own files. */
async function belowRoot(argument: string, root: string): Promise<string> {
  const [, option = '', path] = /^(-[\w-]+=)?(\/(?!dev\/)[\w./@-]*)$/.exec(argument) ?? [];
  if (!path) return argument;
  const local = join(root, posix.normalize(path));
  // The base image might have that folder.
  await mkdir(dirname(local), { recursive: true });
  return option + local;
}

const TOOLCHAINS: Record<string, string> = {
  go: 'Go (https://go.dev/dl)',
  cargo: 'Rust (https://rustup.rs)',
  mvn: 'Maven and a JDK (17 or newer)',
};

/** The error for a compiler or an interpreter that the Dockerfile names. */
export function notInstalled(program: string): UserError {
  return new UserError(`${program} isn't installed on this machine, or isn't on the PATH.`, {
    code: 'program-missing',
    why: "Your Dockerfile uses it, and local processes have only this machine's programs.",
    fix: `Install ${TOOLCHAINS[program] ?? 'it'} and open a new terminal, or use --runtime docker.`,
  });
}

/** Keeps only the build that was used last, because nodes might still be running it. */
async function removeOlder(builds: string): Promise<void> {
  const folders = (await readdir(builds)).flatMap((name) => (name.startsWith('.') ? [] : join(builds, name)));
  const usedAt = async (folder: string) =>
    existsSync(join(folder, DONE)) ? (await stat(folder)).mtimeMs : -1;
  const times = await Promise.all(folders.map(usedAt));
  const older = folders.filter((_, index) => times[index] !== Math.max(0, ...times));
  await Promise.allSettled(older.map((folder) => removeFolder(folder)));
}
