/** Whole commands of dsc on Docker, compared with Compose on the same course folder. Images are cached for both. */
import { appendFile, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { type Comparison, comparisons, type Pair } from './table.ts';
import { DSC, inWorkspace, timed } from './workspace.ts';

const ROUNDS = Number(process.env.DSC_BENCH_PAIRS ?? 1);

const LANGUAGES = [
  { lang: 'ts', folder: 'typescript', comment: '//' },
  { lang: 'py', folder: 'python', comment: '#' },
];

/** @returns the lines of the report */
export async function measureStack(): Promise<string[]> {
  const rows: Comparison[] = [];
  for (const language of LANGUAGES) {
    const measure = (workspace: string) => measureIn(workspace, language);
    rows.push(...(await inWorkspace({ lang: language.lang, runtime: 'docker' }, measure)));
  }
  return comparisons(rows);
}

async function measureIn(
  workspace: string,
  { lang, folder, comment }: (typeof LANGUAGES)[number],
): Promise<Comparison[]> {
  const dsc = (command: string) => timed(process.execPath, [DSC, ...command.split(' ')], workspace);
  const compose = (command: string) =>
    timed('docker', ['compose', ...command.split(' ')], join(workspace, 'compose', '00-messages'));
  const edit = () =>
    appendFile(join(workspace, folder, 'messaging', `retry.${lang}`), `${comment} ${Date.now()}\n`);
  dsc('solution --out solved');
  await cp(join(workspace, 'solved', folder), join(workspace, folder), { recursive: true });
  dsc('stop');
  compose('build');

  const rounds: Record<string, number>[] = [];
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
  const compared = [
    ['`dsc start`', 'start', '`docker compose up --build --wait`', 'up', 1],
    ['`dsc start`', 'start', "`up --build --detach`, which doesn't wait for the nodes", 'detached'],
    ['after an edit, `dsc verify` of one live check', 'oneCheck', '`up --build --wait`', 'upAfterEdit', 1],
    ['after an edit, `dsc verify` of session 1', 'wholeSession', '`up --build --wait`', 'upAfterEdit', 1],
    ['`dsc stop`', 'stop', '`down --volumes`', 'down'],
  ] as const;
  return compared.map(([what, ours, peer, theirs, limit]) => ({
    what: `${lang}: ${what}`,
    peer,
    pairs: rounds.map((times): Pair => [times[ours]!, times[theirs]!]),
    limit,
  }));
}
