/**
 * Runs the benchmarks. Where possible, results are ratios to another program in the same run.
 *   node bench/run.ts [part...]
 * By default, it runs all parts, and writes bench/RESULTS.md. Single parts are only printed.
 * For more: DSC_BENCH_SESSIONS=1,2,3 (`watch`, `verify`, `story`, `on-call`, and `simulation`), DSC_BENCH_PAIRS=10 (comparisons in
 * `stack` and `live`), DSC_BENCH_SYSTEM=Raft (only that one in `load` and `growth`), and
 * DSC_BENCH_CHAOS_S=600 (seconds of random faults in `live`).
 */
import { spawnSync } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { cpus, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { buildBundleIfOutdated } from '../scripts/bundle/build.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { findEngine } from '../src/stack/docker/engine.ts';
import { median } from './median.ts';
import { DSC, timed } from './workspace.ts';

const RESULTS = packagePath('bench/RESULTS.md');
const engine = await findEngine(process.env);
const wanted = process.argv.slice(2);
/** The results of the current part. It can add rows to the usual table, or replace it. */
let rows: string[] = [];
const parts: Record<string, () => Promise<void>> = {
  'start-up': startUp,
  weight,
  stack,
  watch,
  verify,
  story,
  simulation,
  chat,
  raft,
  load,
  growth,
  book,
  clusters,
  page,
  live,
  grade,
  'on-call': onCall,
};
const unknown = wanted.find((name) => !Object.hasOwn(parts, name));
if (unknown) throw new Error(`There's no part ${unknown}, only ${Object.keys(parts).join(', ')}.`);
await buildBundleIfOutdated();
const sections: string[] = [];
for (const [name, measure] of Object.entries(parts)) {
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  rows = ['| what | measured | budget |', '| --- | --- | --- |'];
  console.error(`Measuring ${name} (${Math.round(process.uptime())} s so far) ...`);
  await measure();
  sections.push([`## ${name}`, '', ...rows, ''].join('\n'));
  console.log(sections.at(-1));
}
if (wanted.length === 0) await writeFile(RESULTS, [introduction(), ...sections].join('\n'));

function introduction(): string {
  const machine = `${cpus().length} cores (${cpus()[0]?.model.trim()}), ${Math.round(totalmem() / 2 ** 30)} GiB`;
  const docker = engine.found ? engine.description : 'no Docker';
  const python = spawnSync('python3', ['--version'], { encoding: 'utf8' }).stdout.trim();
  return [
    '# Benchmarks',
    '',
    `One run of \`npm run bench\` wrote this page, in ${Math.round(process.uptime() / 60)} minutes. \`run.ts\` says how to measure more.`,
    '',
    `${new Date().toISOString().slice(0, 10)}, ${machine}, Node ${process.version}, ${python}, ${docker}.`,
    '',
  ].join('\n');
}

/** Start-up of the CLI, compared with Node alone. */
async function startUp(): Promise<void> {
  const bare = () => timed(process.execPath, ['-e', '0']);
  for (const [command, budget] of [
    ['--version', 1.5],
    ['list', 2.5],
  ] as const) {
    const own = () => timed(process.execPath, [DSC, command]);
    own();
    const pairs = Array.from({ length: 15 }, () => [own(), bare()] as const);
    const ratio = median(pairs.map(([a, b]) => a / b));
    const ms = median(pairs.map(([a]) => a));
    rows.push(
      `| \`dsc ${command}\` / \`node -e 0\` | ${ratio.toFixed(2)} (${ms.toFixed(0)} ms) | <= ${budget} |`,
    );
  }
}

/** A whole pass and the package, compared with the last commit without a bundle. */
async function weight(): Promise<void> {
  const { measureWeight } = await import('./weight.ts');
  rows.push(...(await measureWeight()));
}

/** Starting, verifying, and stopping in Docker, compared with Compose. */
async function stack(): Promise<void> {
  if (!engine.found || spawnSync('docker', ['compose', 'version']).status !== 0) return;
  const { measureStack } = await import('./stack.ts');
  rows.push(...(await measureStack()));
}

/** How soon the loop responds to a save. */
async function watch(): Promise<void> {
  const { measureWatch } = await import('./watch.ts');
  rows = await measureWatch();
}

/** How long learners wait for the verdict of `dsc verify`. */
async function verify(): Promise<void> {
  const { measureVerify } = await import('./verify.ts');
  rows = await measureVerify(engine.found);
}

/** How long learners wait to see what their bug breaks. */
async function story(): Promise<void> {
  const { measureStory } = await import('./story.ts');
  rows = await measureStory();
}

/** Grading a class, compared with verifying each submission. */
async function grade(): Promise<void> {
  const { measureGrade } = await import('./grade.ts');
  if (engine.found) rows.push(...(await measureGrade()));
}

/** From the save of a scenario to its verdict. */
async function onCall(): Promise<void> {
  const { measureOnCall } = await import('./on-call.ts');
  rows = await measureOnCall();
}

/** How fast virtual time passes. */
async function simulation(): Promise<void> {
  const { measureSimulation } = await import('./simulation.ts');
  rows = await measureSimulation();
}

/** A chat server under load, compared with Socket.IO's. */
async function chat(): Promise<void> {
  const { measureChat } = await import('./chat.ts');
  rows.push(...(await measureChat()));
}

/** Raft's writes, reads, and failover, compared with etcd's. */
async function raft(): Promise<void> {
  const { measureRaft } = await import('./raft.ts');
  rows.push(...(await measureRaft()));
}

/** Every system under steady load from many clients. */
async function load(): Promise<void> {
  const { measureLoad } = await import('./load.ts');
  rows = await measureLoad();
}

/** What every system costs with few items, and with many. */
async function growth(): Promise<void> {
  const { measureGrowth } = await import('./load.ts');
  rows = await measureGrowth();
}

/** Clusters that run in the book's pages. */
async function clusters(): Promise<void> {
  const { measureClusters } = await import('./clusters.ts');
  rows.push(...(await measureClusters()));
}

/** Verifying in the course's site, compared with the CLI. */
async function page(): Promise<void> {
  const { measurePage } = await import('./page.ts');
  rows.push(...(await measurePage()));
}

/** The cost of watching a cluster in the panel. */
async function live(): Promise<void> {
  const { measureLive } = await import('./live.ts');
  rows.push(...(await measureLive()));
}

/** Building the book, compared with mdBook alone on pages that are already preprocessed. */
async function book(): Promise<void> {
  const { bookSource, findMdbook } = await import('../src/book/mdbook/mdbook.ts');
  const { listPages } = await import('../src/book/pages/list-pages.ts');
  const { BUILD_CACHE, prepareBook } = await import('../src/book/mdbook/prepare-book.ts');
  const mdbook = await findMdbook(console.error);
  const folder = await mkdtemp(join(tmpdir(), 'dsc-bench-book-'));
  const build = (source: string) => timed(mdbook, ['build', source, '--dest-dir', join(folder, 'out')]);
  const ms = (value: number) => `${value.toFixed(0)} ms`;
  try {
    const [ours, plain] = [join(folder, 'ours'), join(folder, 'plain')];
    for (const copy of [ours, plain]) await cp(bookSource(), copy, { recursive: true });
    const toml = await readFile(join(ours, 'book.toml'), 'utf8');
    const withoutWatching = toml.replace(/extra-watch-dirs.*/, '');
    await writeFile(join(ours, 'book.toml'), withoutWatching.replace('../bin/dsc.js', DSC));
    await writeFile(
      join(plain, 'book.toml'),
      withoutWatching.replace(/\[preprocessor\.dsc\][\s\S]*?(?=\n\[)/, ''),
    );
    const items = await Promise.all(
      (await listPages()).map(async ({ title, path }) => {
        const content = await readFile(join(ours, 'src', path), 'utf8');
        return { Chapter: { name: title, path, content, sub_items: [] } };
      }),
    );
    const edited = items.find(({ Chapter }) => Chapter.path.includes('03-queue-system'))!.Chapter;
    const source = edited.content;
    const context = { root: bookSource(), config: {}, renderer: 'html', mdbook_version: '' };
    await prepareBook(context, { items });
    for (const { Chapter } of items) await writeFile(join(plain, 'src', Chapter.path), Chapter.content);
    const pairs: [number, number][] = [];
    build(ours);
    for (let round = 0; round < 15; round++) {
      await writeFile(join(ours, 'src', edited.path), `${source}\nRound ${round}.\n`);
      pairs.push([build(ours), build(plain)]);
    }
    const first: number[] = [];
    process.env.NODE_COMPILE_CACHE = join(folder, 'compiled');
    for (let round = 0; round < 3; round++) {
      for (const kept of [packagePath(BUILD_CACHE), process.env.NODE_COMPILE_CACHE]) {
        await rm(kept, { recursive: true, force: true });
      }
      first.push(build(ours));
    }
    const [mine, theirs] = [0, 1].map((index) => median(pairs.map((pair) => pair[index as 0 | 1])));
    rows.push(
      `| the book after one page was edited / mdBook alone on the same pages | ${median(pairs.map(([a, b]) => a / b)).toFixed(2)} (${ms(mine!)} / ${ms(theirs!)}) | <= 1.5 |`,
      `| the first build of the book on a machine, with every diagram parsed by Mermaid | ${ms(median(first))} | |`,
    );
  } finally {
    delete process.env.NODE_COMPILE_CACHE;
    await rm(folder, { recursive: true, force: true });
  }
}
