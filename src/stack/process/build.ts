import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, readdir, realpath, stat, utimes, writeFile } from 'node:fs/promises';
import { basename, join, relative, sep } from 'node:path';
import { promisify } from 'node:util';
import { removeFolder } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { nameAsProgram } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import { codeVersion, isLeftOut } from '../code-version.ts';
import { readBuildSteps } from '../compose/dockerfile.ts';
import type { Build } from '../compose/model.ts';
import type { Report } from '../runtime.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';

/** A file that marks a finished build. */
const DONE = '.dsc-built';

/** How long to wait for another command's build, ms. */
const WAIT_MS = 600_000;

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
  const { steps, env } = await readBuildSteps(build);
  if (steps.length === 0) return build.context;
  const builds = join(await realpath(home), 'build', relative(home, build.context).replace(/\W+/g, '_'));
  const folder = join(builds, (await codeVersion(build.context)).slice(0, 12));
  const work = async () => {
    if (existsSync(join(folder, DONE))) return utimes(folder, new Date(), new Date());
    await removeOlder(builds);
    await removeFolder(folder);
    const source = await realpath(build.context);
    const filter = (path: string) => !isLeftOut(basename(path), relative(source, path));
    await cp(source, folder, { recursive: true, filter });
    for (const [program = '', ...args] of steps) {
      const command = [program, ...args].join(' ');
      report(`building your program (${command})`);
      const options = {
        cwd: folder,
        env: { ...process.env, ...env },
        signal,
        maxBuffer: 2 ** 26,
        windowsHide: true,
      };
      await promisify(execFile)(nameAsProgram(program, folder), args, options).catch((error) => {
        signal?.throwIfAborted();
        if (error.code === 'ENOENT') throw notInstalled(program);
        const printed = `${error.stdout}${error.stderr}`.replaceAll(folder + sep, '');
        throw didNotBuild(command, printed.trim() === '' ? error.message : printed);
      });
    }
    await writeFile(join(folder, DONE), '');
  };
  await withLock(builds, 'start', work, { waitMs: WAIT_MS, ...(signal && { signal }) });
  return folder;
}

/** The error for a compiler or an interpreter that the Dockerfile names. */
export function notInstalled(program: string): UserError {
  return new UserError(`${program} isn't installed on this machine, or isn't on the PATH.`, {
    code: 'program-missing',
    why: "Your Dockerfile uses it, and local processes have only this machine's programs.",
    fix: `Install ${program === 'go' ? 'Go (https://go.dev/dl)' : 'it'} and open a new terminal, or use --runtime docker.`,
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
