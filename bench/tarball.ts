/** Compares this checkout with an earlier commit: a whole pass, and the package that a class installs. */
import { execFileSync } from 'node:child_process';
import { mkdir, readdir, stat } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { createTemporaryFolder, removeFolder } from '../src/machine/files/files.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { median } from './median.ts';
import { seconds } from './sessions.ts';
import { inWorkspace, timed } from './workspace.ts';

/** The last commit without a bundle. */
const BASELINE = 'fbfef789';

const SESSIONS = [3, 9];
const PAIRS = 5;
const PASS_AIMS = { ts: 0.85, py: 0.92 };

const START = ['dsc', 'start', 'session-3', '--yes', '--runtime', 'process', '--no-book'];

/** @returns the rows of the usual table */
export async function measureWeight(): Promise<string[]> {
  const folder = createTemporaryFolder('bench');
  const baseline = join(folder, 'baseline');
  try {
    timed('git', ['clone', '--quiet', packagePath(), baseline]);
    timed('git', ['checkout', '--quiet', BASELINE], baseline);
    timed('npm', ['ci'], baseline);
    const rows: string[] = [];
    for (const session of SESSIONS) {
      for (const lang of ['ts', 'py'] as const) rows.push(await comparePass(baseline, session, lang));
    }
    return [...rows, ...(await comparePackage(baseline, folder))];
  } finally {
    await removeFolder(folder);
  }
}

/** Each dsc has its own course folder with running nodes, and they take turns. */
function comparePass(baseline: string, session: number, lang: 'ts' | 'py'): Promise<string> {
  const withPass = <T>(checkout: string, work: (pass: (seed: number) => number) => Promise<T>) => {
    const dsc = join(checkout, 'bin/dsc.js');
    return inWorkspace({ session, lang, runtime: 'process', dsc }, async (workspace) => {
      await writeSolution(workspace, session);
      const pass = (seed: number) =>
        timed(process.execPath, [dsc, 'verify', '--seed', String(seed)], workspace);
      // Fills the caches.
      pass(0);
      return work(pass);
    });
  };
  return withPass(packagePath(), (now) =>
    withPass(baseline, async (before) => {
      const pairs = Array.from({ length: PAIRS }, (_, index) => ({
        now: now(index + 1),
        before: before(index + 1),
      }));
      const ratio = median(pairs.map((pair) => pair.now / pair.before)).toFixed(2);
      const times = `${seconds(median(pairs.map((pair) => pair.now)))} / ${seconds(median(pairs.map((pair) => pair.before)))}`;
      return `| session ${session}, ${lang}: a whole pass on processes / the same at ${BASELINE} | ${ratio} (${times}) | <= ${PASS_AIMS[lang]} |`;
    }),
  );
}

/** Each package is started as its own `teaching.md` says. */
async function comparePackage(baseline: string, folder: string): Promise<string[]> {
  const now = await firstStart(packagePath(), join(folder, 'now'), (tarball) => [
    ['npm', 'install', '--ignore-scripts', tarball],
    ['npx', ...START],
  ]);
  const before = await firstStart(baseline, join(folder, 'before'), (tarball) => [
    ['npx', '--yes', '--package', tarball, ...START],
  ]);
  const cpu = `${(now.cpuMs / before.cpuMs).toFixed(2)} (${seconds(now.cpuMs)} / ${seconds(before.cpuMs)})`;
  return [
    `| files in the package, now and at ${BASELINE} | ${now.size}, and ${before.size} | < 1,500 |`,
    `| CPU time of its install and first start, with empty caches / the same at ${BASELINE} | ${cpu} | <= 0.25 |`,
  ];
}

/** Packs a checkout, and runs commands beside the tarball. The CPU time is the whole machine's, so it has to be idle. */
async function firstStart(checkout: string, folder: string, commandsFor: (tarball: string) => string[][]) {
  await mkdir(folder);
  timed('npm', ['pack', '--pack-destination', folder], checkout);
  const tarball = join(folder, (await readdir(folder))[0]!);
  const env = {
    ...process.env,
    npm_config_cache: join(folder, 'npm'),
    XDG_CACHE_HOME: join(folder, 'cache'),
  };
  const run = (cwd: string, [program = '', ...args]: string[]) =>
    execFileSync(program, args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  const began = busyMs();
  for (const command of commandsFor(tarball)) run(folder, command);
  const cpuMs = busyMs() - began;
  run(join(folder, 'dsc-course'), ['npx', 'dsc', 'stop']);
  const files = run(folder, ['tar', 'tzf', tarball]).trim().split('\n').length;
  const megabytes = (await stat(tarball)).size / 1e6;
  return { cpuMs, size: `${files.toLocaleString('en')} (${megabytes.toFixed(1)} MB)` };
}

/** Includes detached processes, which a command's own CPU time leaves out. */
function busyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
}
