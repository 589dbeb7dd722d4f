/** Whole commands of dsc on Docker, compared with Compose on the same course folder. Images are cached for both. */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { until } from '../src/machine/wait.ts';
import { type Comparison, comparisons, type Pair } from './table.ts';
import { DSC, inWorkspace, timed } from './workspace.ts';

const ROUNDS = Number(process.env.DSC_BENCH_PAIRS ?? 1);

/** Where the Compose file publishes its nodes. */
const PORTS = [8081, 8082, 8083];

const LANGUAGES = [
  { name: 'TypeScript', lang: 'ts', folder: 'typescript', comment: '//' },
  { name: 'Python', lang: 'py', folder: 'python', comment: '#' },
];

/** @returns the lines of the report */
export async function measureStack(): Promise<string[]> {
  const rows: Comparison[] = [];
  for (const language of LANGUAGES) {
    const measure = (workspace: string) => measureIn(workspace, language);
    rows.push(...(await inWorkspace({ lang: language.lang, runtime: 'docker' }, measure)));
  }
  return [
    'On both sides, starting follows an edit, and includes the wait until every node responds to `/health`.',
    'Before the nodes, dsc also starts a container for the proxy that injects network faults.',
    'Both sides build on `node:26-bookworm-slim` and `python:3.15-slim-bookworm`. In `test/rig`, those are look-alikes of the official images.',
    '',
    ...comparisons(rows),
  ];
}

/** @returns how long it took until every node responded to `/health`, ms */
async function timeUntilHealthy(): Promise<number> {
  const began = performance.now();
  for (const port of PORTS) {
    const url = `http://127.0.0.1:${port}/health`;
    const responds = async () => (await fetch(url).catch(() => undefined))?.ok;
    await until(responds, { what: `a response from ${url}`, withinMs: 60_000, everyMs: 20 });
  }
  return performance.now() - began;
}

async function measureIn(
  workspace: string,
  { name, lang, folder, comment }: (typeof LANGUAGES)[number],
): Promise<Comparison[]> {
  const dsc = (command: string) => timed(process.execPath, [DSC, ...command.split(' ')], workspace);
  const compose = (command: string) =>
    timed('docker', ['compose', ...command.split(' ')], join(workspace, 'compose', '00-messages'));
  // `up --wait` would mostly wait for the first probe of our own HEALTHCHECK.
  const composeUp = async () => compose('up --build --detach') + (await timeUntilHealthy());
  const edit = () =>
    appendFile(join(workspace, folder, 'messaging', `retry.${lang}`), `${comment} ${Date.now()}\n`);
  dsc('stop');
  compose('build');

  const rounds: Record<string, number>[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    await edit();
    const start = dsc('start --runtime docker --no-book');
    const stop = dsc('stop');
    await edit();
    const up = await composeUp();
    const down = compose('down');
    rounds.push({ start, stop, up, down });
  }
  const compared = [
    ['`dsc start`', 'start', '`docker compose up --build --detach`', 'up', 1],
    ['`dsc stop`', 'stop', '`docker compose down`', 'down'],
  ] as const;
  return compared.map(([what, ours, peer, theirs, limit]) => ({
    what: `${what}, ${name}`,
    peer,
    pairs: rounds.map((times): Pair => [times[ours]!, times[theirs]!]),
    limit,
  }));
}
