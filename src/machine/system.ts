import { copyFileSync, existsSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, extname, resolve } from 'node:path';
import { orUndefined } from './or-undefined.ts';

/* Which operating system this is. Other folders ask what it can do instead. */
export const isWindows = process.platform === 'win32';
export const isLinux = process.platform === 'linux';

/** Whether Python can copy its process, which simulated Python nodes need. */
export const canFork = !isWindows;

/** Whether a child process can catch SIGTERM. */
export const hasSignals = !isWindows;

/** Whether this machine's programs can run in a container. */
export const fitsContainers = isLinux;

/** Whether a file with this mode can be a program. Windows doesn't record that, so there, any file can. */
export function isExecutable(mode: number): boolean {
  return isWindows || (mode & 0o100) !== 0;
}

/** The system's id for the calling thread. Known only on Linux. */
export function threadId(): number | undefined {
  return orUndefined(() => Number(basename(realpathSync('/proc/thread-self'))));
}

/** Where programs find their libraries, toolchains, and caches. The rest could change what a node does, or be secret. */
const INHERITED =
  /^(PATH|HOME|LANG|TMPDIR|XDG_CACHE_HOME|(LOCAL)?APPDATA|(DY)?LD_\w*LIBRARY_PATH|GO[A-Z0-9]+|CLASSPATH|(CARGO|RUSTUP|JAVA|DOTNET|GEM|ERL|MIX|ASDF|MISE)_(HOME|ROOT|PATH|LIBS|TOOLCHAIN|DATA_DIR))$/i;

/** The least that Node and Python need from the environment. In dsc's own base images, that includes their libraries. */
export function searchPaths(): NodeJS.ProcessEnv {
  const { PATH, LD_LIBRARY_PATH } = process.env;
  return { PATH, TMPDIR: tmpdir(), ...(LD_LIBRARY_PATH && { LD_LIBRARY_PATH }) };
}

/** What a program needs from the user's environment. On Windows, Node adds the variables that the system needs. */
export function inheritedEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => INHERITED.test(name)));
}

/**
 * What to start for the first word of a command line in this folder. On Windows, a program ends in `.exe`, or `.cmd` or `.bat` for a script.
 * Some compilers add `.exe` on their own, and for the others, this makes a copy.
 */
export function nameAsProgram(word: string, folder: string): string {
  if (!word.includes('/')) return word;
  const path = resolve(folder, word);
  if (!isWindows || extname(path) !== '') return path;
  const script = [`${path}.cmd`, `${path}.bat`].find(existsSync);
  if (script) return script;
  if (existsSync(path) && !existsSync(`${path}.exe`)) copyFileSync(path, `${path}.exe`);
  return `${path}.exe`;
}

/** Whether a program that has failed doesn't even exist. Windows leaves those to its shell, so there's no ENOENT. */
export function isUnknownToShell(word: string): boolean {
  if (!isWindows || word.includes('/')) return false;
  const paths = (process.env.PATH ?? '').split(delimiter).map((folder) => resolve(folder, word));
  return !paths.some((path) => ['', '.exe', '.cmd', '.bat'].some((end) => existsSync(path + end)));
}

/** A path as the course writes it on every system. */
export function withSlashes(path: string): string {
  return isWindows ? path.replaceAll('\\', '/') : path;
}
