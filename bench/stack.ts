/** Whole commands of dsc on Docker, compared with Compose on the same course folder. Images are cached for both. */
import { appendFile, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { median } from './median.ts';
import { DSC, inWorkspace, timed } from './workspace.ts';

const ROUNDS = Number(process.env.DSC_BENCH_PAIRS ?? 1);

const LANGUAGES = [
  { lang: 'ts', folder: 'typescript', comment: '//' },
  { lang: 'py', folder: 'python', comment: '#' },
];

/** The times of dsc and of Compose in one round, ms. */
type Pair = [ours: number, theirs: number];

/** @returns rows of the usual table */
export async function measureStack(): Promise<string[]> {
  const rows: string[] = [];
  for (const language of LANGUAGES) {
    const measure = (workspace: string) => measureIn(workspace, language);
    rows.push(...(await inWorkspace({ lang: language.lang, runtime: 'docker' }, measure)));
  }
  return rows;
}

async function measureIn(
  workspace: string,
  { lang, folder, comment }: (typeof LANGUAGES)[number],
): Promise<string[]> {
  const dsc = (command: string) => timed(process.execPath, [DSC, ...command.split(' ')], workspace);
  const compose = (command: string) =>
    timed('docker', ['compose', ...command.split(' ')], join(workspace, 'compose', '00-messages'));
  const edit = () =>
    appendFile(join(workspace, folder, 'messaging', `retry.${lang}`), `${comment} ${Date.now()}\n`);
  dsc('solution --out solved');
  await cp(join(workspace, 'solved', folder), join(workspace, folder), { recursive: true });
  dsc('stop');
  compose('build');

  const rounds = [];
  for (let round = 0; round < ROUNDS; round++) {
    const start = dsc('start --runtime docker --no-book');
    await edit();
    const oneCheck = dsc('verify --live --only one-id --seed 1');
    await edit();
    const wholeSession = dsc('verify --seed 1');
    const stop = dsc('stop');
    const up = compose('up --build --wait');
    await edit();
    const upAfterEdit = compose('up --build --wait');
    const down = compose('down --volumes');
    const detached = compose('up --build --detach');
    compose('down --volumes');
    rounds.push({ start, oneCheck, wholeSession, stop, up, upAfterEdit, down, detached });
  }
  const comparisons = [
    ['`dsc start` / `docker compose up --build --wait`', 'start', 'up', 1],
    [
      "`dsc start` / the same with `--detach`, which doesn't wait for the nodes",
      'start',
      'detached',
      Infinity,
    ],
    ['after an edit: `dsc verify` of one live check / `up --build --wait`', 'oneCheck', 'upAfterEdit', 1],
    [
      'after an edit: `dsc verify` of all of session 1 / `up --build --wait`',
      'wholeSession',
      'upAfterEdit',
      1,
    ],
    ['`dsc stop` / `docker compose down --volumes`', 'stop', 'down', Infinity],
  ] as const;
  const rows: string[] = [];
  for (const [what, ours, theirs, limit] of comparisons) {
    const pairs = rounds.map((times): Pair => [times[ours], times[theirs]]);
    rows.push(
      `| ${lang}, ${what} | ${formatRatio(pairs, limit)} | ${limit === Infinity ? '' : `< ${limit}`} |`,
    );
  }
  return rows;
}

/** The ratio is bold if it isn't below the limit. */
function formatRatio(pairs: readonly Pair[], limit: number): string {
  const ratio = median(pairs.map(([ours, theirs]) => ours / theirs));
  const ms = (side: 0 | 1) => median(pairs.map((pair) => pair[side])).toFixed(0);
  const bold = ratio < limit ? '' : '**';
  return `${bold}${ratio.toFixed(2)}${bold} (${ms(0)} ms / ${ms(1)} ms)`;
}
