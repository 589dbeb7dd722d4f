import { existsSync } from 'node:fs';
import { cp, glob, readdir, realpath, stat, utimes, writeFile } from 'node:fs/promises';
import { basename, join, relative, sep } from 'node:path';
import { installDependencies } from '../../course/workspace/node-packages.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { isUnknownToShell, nameAsProgram, withSlashes } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import { codeVersion } from '../code-version.ts';
import { readBuildSteps } from '../compose/dockerfile.ts';
import type { Build } from '../compose/model.ts';
import type { Report } from '../runtime.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';
import { updateCopy } from './update-copy.ts';

/** A file that marks a finished build. */
const DONE = '.dsc-built';

/** The folder in which every version is built, so that compilers find their earlier work. Nodes run in copies of it. */
const WORK_FOLDER = '.work';

/** Cargo's compiled dependencies, which take hundreds of MB, and which nodes don't need. */
const INTERMEDIATE = /^target\/(debug|release)\/(deps|build|incremental|\.fingerprint)$/;

/** How long to wait for another command's build, ms. */
const WAIT_MS = 600_000;

let loading: Promise<typeof import('execa')> | undefined;

/** Most code has no build steps, so this is loaded on demand. Only the first call reads dsc's files. */
export function loadExeca(): Promise<typeof import('execa')> {
  loading ??= import('execa');
  return loading;
}

/**
 * Runs the Dockerfile's build steps with this machine's tools, in a copy of the code, unless that version is already built.
 * @returns the folder that nodes run in: that copy, or the code's own if there are no steps
 * @throws NodeDidNotStart with what the compiler printed; UserError if it isn't installed; the signal's reason
 */
export async function buildCode(
  build: Build,
  home: string,
  report: Report,
  signal?: AbortSignal,
): Promise<string> {
  const { steps, env, copies } = await readBuildSteps(build);
  if (steps.length === 0) return build.context;
  const builds = join(await realpath(home), 'build', relative(home, build.context).replace(/\W+/g, '_'));
  const folder = join(builds, (await codeVersion(build.context)).slice(0, 12));
  const work = async () => {
    if (existsSync(join(folder, DONE))) return utimes(folder, new Date(), new Date());
    await removeOlder(builds);
    await removeFolder(folder);
    const workFolder = join(builds, WORK_FOLDER);
    await updateCopy(await realpath(build.context), workFolder, JSON.stringify([steps, env]));
    await installDependencies(workFolder, report, signal);
    const { execa } = await loadExeca();
    for (const [program = '', ...args] of steps) {
      const command = [program, ...args].join(' ');
      report(`building your program (${command})`);
      const { failed, code, all, shortMessage } = await execa(nameAsProgram(program, workFolder), args, {
        cwd: workFolder,
        env,
        stdin: 'ignore',
        all: true,
        reject: false,
        killDescendants: true,
        killSignal: 'SIGKILL',
        ...(signal && { cancelSignal: signal }),
      });
      signal?.throwIfAborted();
      if (code === 'ENOENT' || (failed && isUnknownToShell(program))) throw notInstalled(program);
      if (failed)
        throw didNotBuild(command, all?.trim() ? all.replaceAll(workFolder + sep, '') : shortMessage!);
    }
    const filter = (path: string) => !INTERMEDIATE.test(withSlashes(relative(workFolder, path)));
    await cp(workFolder, folder, { recursive: true, verbatimSymlinks: true, filter });
    for (const { from, to } of copies) {
      for await (const found of glob([from, `${from}.exe`], { cwd: folder })) {
        const made = join(folder, found);
        const isInto = (await stat(made)).isFile() && /(^|\/)\.?$/.test(to);
        const place = join(folder, to, isInto ? basename(made) : '');
        if (relative(made, place) !== '') await cp(made, place, { recursive: true });
      }
    }
    await writeFile(join(folder, DONE), '');
  };
  await withLock(builds, 'start', work, { waitMs: WAIT_MS, ...(signal && { signal }) });
  return folder;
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
