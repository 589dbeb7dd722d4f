/**
 * Tries what every command needs from this machine and from dsc's installation. `dsc doctor` shows what fails. After an
 * unexpected error, a failure here is reported instead of a bug in dsc, because a damaged file can cause any error at all.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { THREAD_LIMITS } from './address-space.ts';
import { BUNDLE_FOLDER } from './bundle/programs.ts';
import { cacheFolder } from './files/cache-folder.ts';
import { matchesInventory } from './files/inventory.ts';
import { git } from './git.ts';
import { howToReinstall, isClone, missingPackages } from './installation.ts';
import { isBundled, packagePath } from './package-root.ts';
import { asUserError } from './system-error.ts';
import { UserError } from './user-error.ts';

/** How long each program may take, ms. */
const WITHIN_MS = 30_000;

const PROBE_BYTES = 1024 * 1024;

const THREADS_AND_FILES = `
  for (let count = 0; count < 100; count++) fs.openSync(process.execPath);
  for (let count = 0; count < 2; count++)
    new worker_threads.Worker('', { eval: true, resourceLimits: ${JSON.stringify(THREAD_LIMITS)} });`;

const LOOPBACK = `
  const server = net.createServer().listen(0, '127.0.0.1', () =>
    net.connect(server.address().port, '127.0.0.1', () => process.exit()));`;

const RAISE_LIMITS = 'Close some programs, or raise the limits on files, processes, and memory (ulimit -a).';
const FIX_LOOPBACK = 'Turn on the loopback interface, or let your firewall allow such connections.';

/**
 * Tests this machine and dsc's installation, which takes a few tenths of a second.
 * @param folders where dsc has to be able to write, besides its cache and the temporary folder
 * @returns the first problem of the machine, and the first of the installation
 */
export function selfTest(folders: readonly string[] = []): UserError[] {
  const machine = [
    () => folders.forEach(tryWriting),
    () => tryWriting(cacheFolder()),
    () => tryWriting(tmpdir()),
    () => tryInNode(THREADS_AND_FILES, "This machine's limits are too low for dsc.", RAISE_LIMITS),
    () => tryInNode(LOOPBACK, "Programs on this machine can't reach each other at 127.0.0.1.", FIX_LOOPBACK),
  ];
  const installation = [
    checkFiles,
    () =>
      tryInNode(
        "require('esbuild').transformSync('')",
        "dsc's package esbuild doesn't work.",
        howToReinstall(),
      ),
  ];
  return [machine, installation].flatMap((tries) => firstProblem(tries) ?? []);
}

function firstProblem(tries: (() => unknown)[]): UserError | undefined {
  try {
    for (const attempt of tries) attempt();
    return undefined;
  } catch (error) {
    return asUserError(error) ?? new UserError((error as Error).message, { code: 'self-test', cause: error });
  }
}

function tryWriting(folder: string): void {
  try {
    using probe = mkdtempDisposableSync(join(folder, '.dsc-probe-'));
    writeFileSync(join(probe.path, 'file'), Buffer.alloc(PROBE_BYTES));
  } catch (error) {
    // The message is about the folder, not about the probe.
    const cause = Object.assign(error as Error, { syscall: 'write', path: folder });
    const fix = 'Create that folder, or correct the variable that names it, such as TMPDIR.';
    throw (
      asUserError(cause) ??
      new UserError(`dsc couldn't write ${folder}.`, { code: 'self-test', why: cause.message, fix })
    );
  }
}

function tryInNode(script: string, what: string, fix: string): void {
  const sayWhy =
    "process.on('uncaughtException', (error) => { console.log(error.message); process.exit(1); });";
  const options = { cwd: packagePath(), encoding: 'utf8', timeout: WITHIN_MS, windowsHide: true } as const;
  const { status, error, stdout, stderr } = spawnSync(process.execPath, ['--eval', sayWhy + script], options);
  if (status === 0) return;
  const [why = ''] = (error?.message ?? (stdout || stderr)).trim().split('\n');
  throw new UserError(what, { code: 'self-test', why, fix });
}

function checkFiles(): void {
  const damaged = (why: string, fix: string) =>
    new UserError("dsc isn't completely installed.", { code: 'incomplete-installation', why, fix });
  const missing = missingPackages();
  if (missing.length > 0)
    throw damaged(`These packages are missing: ${missing.join(', ')}.`, howToReinstall());
  // A clone's sources change, so only its bundle has an inventory. A package has one for all of its files.
  if (isBundled && !matchesInventory(isClone() ? packagePath(BUNDLE_FOLDER) : packagePath())) {
    const fix = isClone() ? `Run npm run build in dsc's clone, ${packagePath()}` : howToReinstall();
    throw damaged('One of its files is missing or damaged.', fix);
  }
  if (!isClone()) return;
  const folders = ['book', 'compose', 'lessons', 'python', 'solutions'];
  const deleted = git(packagePath(), 'ls-files', '--deleted', ...folders)?.split('\n')[0];
  if (!deleted) return;
  throw damaged(`${deleted} is missing.`, `Run git restore ${deleted} in dsc's clone, ${packagePath()}`);
}
