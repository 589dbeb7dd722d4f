import { execFile } from 'node:child_process';
import { createHash, hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { readdir, readFile, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { atomicWrite } from './files/atomic-write.ts';
import { cacheFolder, cacheFolders } from './files/cache-folder.ts';
import { createTemporaryFolder, removeFolder } from './files/files.ts';
import { withLock } from './files/lock.ts';
import { markUsed } from './files/prune-cache.ts';
import { runInstaller } from './installer.ts';
import { packagePath } from './package-root.ts';
import { isWindows } from './system.ts';
import { UserError } from './user-error.ts';

/** How long to wait for another dsc command to install the packages, ms. */
const INSTALL_WITHIN_MS = 300_000;

/** This file marks an environment as complete. */
const COMPLETE = 'complete';

/** `py` is the launcher that Python's installer for Windows puts on PATH. By default, it adds nothing else. */
const CANDIDATES = isWindows
  ? ['py', 'python', 'python3']
  : ['python3', 'python3.14', 'python3.13', 'python3.12', 'python3.11', 'python'];

/** The course's code needs Python 3.11. */
const LEAST_MINOR = 11;

/** The environment variables of every Python that runs a learner's code. The contract lists them. */
export const PYTHON_SETTINGS = {
  // Python compares only time and size, and would sometimes run outdated code.
  PYTHONDONTWRITEBYTECODE: '1',
  // As in a container. On Windows, the default depends on the user's language.
  PYTHONUTF8: '1',
};

/** Turns off the user's settings that would make pip install packages somewhere else. */
const INTO_THE_ENVIRONMENT = {
  PIP_USER: '0',
  PIP_TARGET: undefined,
  PIP_PREFIX: undefined,
  PIP_ROOT: undefined,
};

export const PIP_INSTALL = ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check'];

/** What pip prints if it can't reach a registry. */
const NO_NETWORK = /connection|timed out|name resolution|getaddrinfo|proxy|certificate/i;

const PRINT_PATH_AND_VERSION = 'import sys; print(sys.executable); print("%d.%d.%d" % sys.version_info[:3])';

/** The machine's Python. Finding it takes a tenth of a second if a version manager is in between. */
let found: Awaited<ReturnType<typeof findPython>> | undefined;

/**
 * Finds or creates a virtual environment with the course's Python packages, in the user's cache.
 * @param code a folder whose `requirements.txt` can list more packages. As in Docker, they're installed second.
 * @returns absolute path of the environment's Python
 * @throws UserError if there's no Python >= 3.11, or the packages can't be installed; the signal's reason
 */
export async function pythonEnvironment(
  report: (step: string) => void,
  code?: string,
  signal?: AbortSignal,
): Promise<string> {
  // `dsc grade` sets this for its judges, which can't install anything.
  if (process.env.DSC_READY_PYTHON) return process.env.DSC_READY_PYTHON;
  const list = code && join(code, 'requirements.txt');
  const added = list ? addedRequirements(await readFile(list).catch(() => Buffer.alloc(0))) : [];
  const { name, base, requirements } = await wantedEnvironment(added);
  const complete = findComplete(name);
  if (complete) {
    await markUsed(complete);
    return interpreter(complete);
  }
  const directory = cacheFolder(name);
  const prepare = async () => {
    if (findComplete(name)) return;
    report(
      added.length > 0
        ? 'installing the packages in requirements.txt'
        : "creating a Python environment with the course's packages (only once)",
    );
    await removeFolder(directory);
    const sufficient = list && added.length > 0 && (await findSufficient(list));
    if (sufficient) {
      await markUsed(sufficient);
      return symlink(sufficient, directory, 'junction');
    }
    await createEnvironment(base.path, directory, ['-r', requirements], signal);
    if (list && added.length > 0) {
      const pip = [interpreter(directory), ...PIP_INSTALL, '-r', list];
      await runInstaller(pip, list, { env: INTO_THE_ENVIRONMENT, signal }).catch(async (error) => {
        await removeFolder(directory);
        throw error;
      });
    }
    await atomicWrite(join(directory, COMPLETE), '');
  };
  // Another dsc command might already be creating it. If so, this one waits and uses the result.
  await withLock(cacheFolder(), 'preparing Python', prepare, {
    waitMs: INSTALL_WITHIN_MS,
    ...(signal && { signal }),
  });
  return interpreter(findComplete(name) ?? directory);
}

/**
 * Whether the environment exists, and its packages can be imported. Downloads nothing. If they can't be imported,
 * `pythonEnvironment` will create it again.
 * @throws UserError if there's no Python >= 3.11
 */
export async function hasPackages(): Promise<boolean> {
  const directory = findComplete((await wantedEnvironment()).name);
  if (!directory) return false;
  try {
    await promisify(execFile)(interpreter(directory), ['-I', '-c', 'import aiohttp, websockets'], {
      windowsHide: true,
    });
    return true;
  } catch (error) {
    const isDamaged = /ModuleNotFoundError|ImportError/.test(String(error));
    if (isDamaged) await rm(join(directory, COMPLETE)).catch(() => {});
    return false;
  }
}

/** The lines of a `requirements.txt` that the course's own doesn't have, without comments. */
export function addedRequirements(content: Buffer): string[] {
  const linesOf = (text: string) => text.split('\n').map((line) => line.replace(/(^|\s)#.*/, '').trim());
  const ours = linesOf(readFileSync(packagePath('python/solutions/requirements.txt'), 'utf8'));
  // In Windows PowerShell, `pip freeze > requirements.txt` writes UTF-16.
  const text = content.toString(content[0] === 0xff ? 'utf16le' : 'utf8');
  return linesOf(text).filter((line) => line !== '' && !ours.includes(line));
}

/** Finds an environment that already has all these packages, so that removing or pinning one needs no network. */
async function findSufficient(list: string): Promise<string | undefined> {
  const { execa } = await import('execa');
  const { name } = await wantedEnvironment();
  for (const entry of await readdir(cacheFolder(), { withFileTypes: true })) {
    const directory = entry.isDirectory() && entry.name.startsWith(name) && findComplete(entry.name);
    if (!directory) continue;
    const dryRun = [...PIP_INSTALL, '--no-index', '--dry-run', '--report=-', '-r', list];
    const { failed, stdout } = await execa(interpreter(directory), dryRun, {
      reject: false,
      env: INTO_THE_ENVIRONMENT,
    });
    if (!failed && stdout.includes('"install": []')) return directory;
  }
  return undefined;
}

/** Each Python, and each list of packages, has its own environment. */
async function wantedEnvironment(added: readonly string[] = []) {
  const requirements = packagePath('python/solutions/requirements.txt');
  found ??= await findPython();
  const base = found;
  const key = createHash('sha256')
    .update(await readFile(requirements))
    .update(base.version + base.path)
    .digest('hex')
    .slice(0, 12);
  const suffix = added.length > 0 ? `-${hash('sha256', added.join()).slice(0, 8)}` : '';
  return { name: `python-${key}${suffix}`, base, requirements };
}

/**
 * Creates a virtual environment, and installs packages in it.
 * @param packages arguments for `pip install`
 * @throws UserError `python-setup`
 */
export async function createEnvironment(
  python: string,
  directory: string,
  packages: readonly string[],
  signal?: AbortSignal,
): Promise<void> {
  const { execa } = await import('execa');
  const options = {
    reject: false,
    all: true,
    env: INTO_THE_ENVIRONMENT,
    ...(signal && { cancelSignal: signal }),
  } as const;
  const refuse = (what: string, output: string, fix: string) =>
    new UserError(what, { code: 'python-setup', why: output.trim().split(/\r?\n/).at(-1) ?? '', fix });
  const created = await execa(python, ['-m', 'venv', directory], options);
  signal?.throwIfAborted();
  if (created.failed) {
    const fix =
      'Install the venv module (Debian and Ubuntu: apt install python3-venv), then run the command again.';
    throw refuse("Python can't create a virtual environment.", created.all, fix);
  }
  const pip = [...PIP_INSTALL, ...packages];
  const { failed, all } = await execa(interpreter(directory), pip, options);
  signal?.throwIfAborted();
  if (!failed) return;
  const fix = NO_NETWORK.test(all)
    ? 'Check your network, then run the command again. The download is needed only once.'
    : "Check pip's settings (pip config list), then run the command again.";
  throw refuse("The course's Python packages couldn't be installed.", all, `${fix} Or use --lang ts.`);
}

/**
 * Downloads the course's packages for the Python in a Linux container, with this machine's pip and its settings.
 * @param target `{ version: '3.13', architecture: 'arm64' }`
 * @returns each file by its name; none if this machine has no pip, or pip can't get them
 * @throws the signal's reason
 */
export async function downloadWheels(
  target: { version: string; architecture: string },
  signal?: AbortSignal,
): Promise<Map<string, Buffer>> {
  const { execa } = await import('execa');
  const processor = { amd64: 'x86_64', arm64: 'aarch64' }[target.architecture] ?? target.architecture;
  const platforms = ['manylinux2014', 'manylinux_2_28'].map((name) => `--platform=${name}_${processor}`);
  const folder = createTemporaryFolder('wheels');
  const wheels = new Map<string, Buffer>();
  try {
    const { name, base, requirements } = await wantedEnvironment();
    // On Debian and Ubuntu, often only a virtual environment has pip.
    const environment = findComplete(name);
    const python = environment ? interpreter(environment) : base.path;
    const options = [
      '--only-binary=:all:',
      '--retries=1',
      `--python-version=${target.version}`,
      ...platforms,
    ];
    const download = ['-m', 'pip', 'download', ...options, '--dest', folder, '-r', requirements];
    await execa(python, download, { stdin: 'ignore', ...(signal && { cancelSignal: signal }) });
    for (const file of await readdir(folder)) wheels.set(file, await readFile(join(folder, file)));
  } catch {
    signal?.throwIfAborted();
  } finally {
    await removeFolder(folder);
  }
  return wheels;
}

/** The path of a program in a virtual environment. */
export function inEnvironment(directory: string, program: string): string {
  return isWindows ? join(directory, 'Scripts', `${program}.exe`) : join(directory, 'bin', program);
}

/** The folder of the virtual environment that this Python belongs to. */
export function environmentOf(python: string): string {
  return dirname(dirname(python));
}

function interpreter(directory: string): string {
  return inEnvironment(directory, isWindows ? 'python' : 'python3');
}

/** The same Python, for a background process. On Windows, python.exe would open a console window. */
export function backgroundPython(python: string): string {
  return isWindows ? join(dirname(python), 'pythonw.exe') : python;
}

/** Finds an environment that's complete, and whose Python is still installed. */
function findComplete(name: string): string | undefined {
  return cacheFolders(name).find(
    (directory) => existsSync(join(directory, COMPLETE)) && existsSync(interpreter(directory)),
  );
}

/**
 * Finds the machine's Python.
 * @param leastMinor 9 accepts Python 3.9 and newer
 * @throws UserError if there's none that's new enough
 */
export async function findPython(leastMinor = LEAST_MINOR): Promise<{ path: string; version: string }> {
  const wanted = process.env.DSC_PYTHON;
  for (const candidate of wanted ? [wanted] : CANDIDATES) {
    // Every `dsc verify` gets here, and loading execa would take longer than asking.
    const options = { env: { ...process.env, PYTHONIOENCODING: 'utf-8' }, windowsHide: true };
    const result = await promisify(execFile)(candidate, ['-c', PRINT_PATH_AND_VERSION], options).catch(
      () => undefined,
    );
    const [path, version] = result?.stdout.split(/\r?\n/) ?? [];
    const [major = 0, minor = 0] = version?.split('.').map(Number) ?? [];
    if (path && version && (major > 3 || (major === 3 && minor >= leastMinor))) return { path, version };
  }
  throw new UserError(`dsc found no Python 3.${leastMinor} or newer.`, {
    code: 'python-missing',
    why: `Python nodes need it. dsc looked for ${wanted ?? CANDIDATES.join(', ')}.`,
    fix: `Install Python 3.${leastMinor} or newer (or set DSC_PYTHON to its path), or use --lang ts.`,
  });
}
