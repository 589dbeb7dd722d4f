import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { atomicWrite } from './atomic-write.ts';
import { cacheFolder, cacheFolders } from './cache-folder.ts';
import { removeFolder } from './files.ts';
import { withLock } from './lock.ts';
import { packagePath } from './package-root.ts';
import { UserError } from './user-error.ts';

/** How long to wait for another dsc command to install the packages, ms. */
const INSTALL_WITHIN_MS = 300_000;

/** This file marks an environment as complete. */
const COMPLETE = 'complete';

const CANDIDATES = ['python3', 'python3.14', 'python3.13', 'python3.12', 'python3.11', 'python'];

const PRINT_PATH_AND_VERSION = 'import sys; print(sys.executable); print("%d.%d.%d" % sys.version_info[:3])';

/** The machine's Python. Finding it takes a tenth of a second if a version manager is in between. */
let found: Awaited<ReturnType<typeof findPython>> | undefined;

/**
 * Finds or creates a virtual environment with the course's Python packages, in the user's cache.
 * @returns absolute path of the environment's `python3`
 * @throws UserError if there's no Python >= 3.11, or the packages can't be installed
 */
export async function pythonEnvironment(report: (step: string) => void): Promise<string> {
  const requirements = packagePath('python/solutions/requirements.txt');
  found ??= await findPython();
  const base = found;
  const key = createHash('sha256')
    .update(await readFile(requirements))
    .update(base.version + base.path)
    .digest('hex')
    .slice(0, 12);
  const name = `python-${key}`;
  const complete = findComplete(name);
  if (complete) return interpreter(complete);
  const directory = cacheFolder(name);
  const prepare = async () => {
    if (findComplete(name)) return;
    report("creating a Python environment with the course's packages (only once)");
    await removeFolder(directory);
    await run(base.path, ['-m', 'venv', directory], {
      what: "Python can't create a virtual environment.",
      fix: 'Install the venv module (Debian and Ubuntu: apt install python3-venv), then run the command again.',
    });
    await run(
      interpreter(directory),
      ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', '-r', requirements],
      {
        what: "The course's Python packages couldn't be installed.",
        fix: 'Check your network, then run the command again. The download is needed only once. Or use --lang ts.',
      },
    );
    await atomicWrite(join(directory, COMPLETE), '');
  };
  // Another dsc command might already be creating it. If so, this one waits and uses the result.
  await withLock(cacheFolder(), 'preparing Python', prepare, { waitMs: INSTALL_WITHIN_MS });
  return interpreter(findComplete(name) ?? directory);
}

function interpreter(directory: string): string {
  return join(directory, 'bin', 'python3');
}

/** Finds an environment that's complete, and whose Python is still installed. */
function findComplete(name: string): string | undefined {
  return cacheFolders(name).find(
    (directory) => existsSync(join(directory, COMPLETE)) && existsSync(interpreter(directory)),
  );
}

/** Finds the machine's Python. @throws UserError if there's none >= 3.11 */
export async function findPython(): Promise<{ path: string; version: string }> {
  const wanted = process.env.DSC_PYTHON;
  for (const candidate of wanted ? [wanted] : CANDIDATES) {
    // Every `dsc verify` gets here, and loading execa would take longer than asking.
    const asked = await promisify(execFile)(candidate, ['-c', PRINT_PATH_AND_VERSION]).catch(() => undefined);
    const [path, version] = asked?.stdout.split(/\r?\n/) ?? [];
    const [major = 0, minor = 0] = version?.split('.').map(Number) ?? [];
    if (path && version && (major > 3 || (major === 3 && minor >= 11))) return { path, version };
  }
  throw new UserError('dsc found no Python 3.11 or newer.', {
    code: 'python-missing',
    why: `Python nodes need it. dsc looked for ${wanted ?? CANDIDATES.join(', ')}.`,
    fix: 'Install Python 3.11 or newer (or set DSC_PYTHON to its path), or use --lang ts.',
  });
}

async function run(command: string, args: string[], error: { what: string; fix: string }): Promise<void> {
  const { execa } = await import('execa');
  const result = await execa(command, args, { reject: false, all: true });
  if (result.exitCode === 0) return;
  const lines = (result.all ?? '').trim().split('\n');
  throw new UserError(error.what, { code: 'python-setup', why: lines.at(-1) ?? '', fix: error.fix });
}
