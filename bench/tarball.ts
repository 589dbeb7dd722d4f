/** Measures the package that a class installs. */
import { execFileSync } from 'node:child_process';
import { readdir, stat } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { createTemporaryFolder, removeFolder } from '../src/machine/files/files.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { count } from './count.ts';
import { figures, seconds, withLimit } from './table.ts';
import { timed } from './workspace.ts';

/** @returns the lines of the report */
export async function measureTarball(): Promise<string[]> {
  const folder = createTemporaryFolder('bench');
  const env = {
    ...process.env,
    npm_config_cache: join(folder, 'npm'),
    XDG_CACHE_HOME: join(folder, 'cache'),
  };
  const run = (cwd: string, program: string, ...args: string[]) =>
    execFileSync(program, args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  try {
    timed('npm', ['run', 'tarball', '--', folder], packagePath());
    const tarball = join(folder, (await readdir(folder))[0]!);
    const began = busyMs();
    run(folder, 'npm', 'install', '--ignore-scripts', tarball);
    run(folder, 'npx', 'dsc', 'start', 'session-3', '--yes', '--runtime', 'process', '--no-book');
    const cpuMs = busyMs() - began;
    run(join(folder, 'dsc-course'), 'npx', 'dsc', 'stop');
    const files = run(folder, 'tar', 'tzf', tarball).trim().split('\n').length;
    return figures([
      ['size', `${((await stat(tarball)).size / 1e6).toFixed(1)} MB`],
      ['files', withLimit(files, count, { atMost: 1_500 })],
      ['CPU time of its install and first start, with empty caches', seconds(cpuMs)],
    ]);
  } finally {
    await removeFolder(folder);
  }
}

/** The whole machine's CPU time, so it has to be idle. A command's own would leave out detached processes. */
function busyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
}
