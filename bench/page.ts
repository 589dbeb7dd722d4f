/** Measures verifying in the course's site: what it downloads, and how long session 8 takes compared with the CLI. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { solutionOf } from '../src/course/derive/derive-tree.ts';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { LANGUAGES, type Language } from '../src/course/lessons/languages.ts';
import { loadFunctions } from '../src/verify/functions/load-functions.ts';
import { BROWSERS, type BrowserName } from '../test/support/browsers.ts';
import { launchChromium } from '../test/support/chromium.ts';
import { openPageJudge, type PageJudge } from '../test/support/page-judge.ts';
import { serveSite } from '../test/support/site.ts';
import { type Comparison, comparisons, type Figure, figures, type Pair } from './table.ts';
import { DSC, inWorkspace, timed } from './workspace.ts';

const SESSION = 8;
const ROUNDS = 2;

/** In ms. */
type Times = Record<'the first function' | 'the whole session', number>;

/** @returns the lines of the report */
export async function measurePage(): Promise<string[]> {
  const rows: Comparison[] = [];
  for (const language of LANGUAGES) {
    await inWorkspace({ session: SESSION, lang: language, runtime: 'process' }, async (workspace) => {
      timed(process.execPath, [DSC, 'stop'], workspace);
      await writeSolution(workspace, SESSION);
      const rounds: Record<'cli' | 'cold' | 'warm', Times>[] = [];
      while (rounds.length < ROUNDS) {
        const cli = await inCli(workspace, language);
        const page = await openPageJudge();
        rounds.push({ cli, cold: await inPage(page, language), warm: await inPage(page, language) });
        await page.close();
      }
      for (const what of ['the first function', 'the whole session'] as const) {
        for (const how of ['cold', 'warm'] as const) {
          const pairs = rounds.map((round): Pair => [round[how][what], round.cli[what]]);
          rows.push({
            what: `${language}: ${what}, in a ${how} page`,
            peer: '`dsc verify --simulated`',
            pairs,
          });
        }
      }
    });
  }
  return [...figures(await measureBytes()), '', ...comparisons([...rows, ...(await measureBrowsers())])];
}

/** The whole session in each engine, in a browser that has just started. */
async function measureBrowsers(): Promise<Comparison[]> {
  const rows: Comparison[] = [];
  for (const language of LANGUAGES) {
    const times: Record<BrowserName, number[]> = { Chromium: [], Firefox: [], WebKit: [] };
    for (let round = 0; round < ROUNDS; round++) {
      for (const browser of BROWSERS) {
        const page = await openPageJudge({ browser });
        times[browser].push((await inPage(page, language).finally(page.close))['the whole session']);
      }
    }
    for (const browser of ['Firefox', 'WebKit'] as const) {
      const pairs = times[browser].map((ms, round): Pair => [ms, times.Chromium[round]!]);
      rows.push({
        what: `${language}: the whole session, cold, in ${browser}`,
        peer: 'Chromium',
        pairs,
        limit: 2,
      });
    }
  }
  return rows;
}

async function inCli(workspace: string, language: Language): Promise<Times> {
  const [first] = await loadFunctions(SESSION, language);
  const verify = (...only: string[]) =>
    timed(process.execPath, [DSC, 'verify', ...only, '--simulated', '--seed', '1'], workspace);
  return { 'the first function': verify(first!.id), 'the whole session': verify() };
}

async function inPage(page: PageJudge, language: Language): Promise<Times> {
  const files = Object.fromEntries(await solutionOf(language, SESSION));
  const began = performance.now();
  let first = 0;
  const { result } = await page.ask('verify', { session: SESSION, language, files, seed: 1 }, ({ type }) => {
    if (type === 'check-finished') first ||= performance.now() - began;
  });
  if (result.verdict !== 'pass') throw new Error(`our solution got "${result.verdict}" in the page`);
  return { 'the first function': first, 'the whole session': performance.now() - began };
}

/** What the landing page loads for its task: before the first click, and up to the first verdict. */
async function measureBytes(): Promise<Figure[]> {
  const [site, browser] = [await serveSite(), await launchChromium()];
  const kilobytes = () => {
    const paths = [...site.requested].filter((path) => /^.assets.(editor|judge)/.test(path));
    const bytes = paths.reduce(
      (sum, path) => sum + gzipSync(readFileSync(join(site.folder, path))).length,
      0,
    );
    return Math.round(bytes / 1_000).toLocaleString('en-US');
  };
  const rows: Figure[] = [];
  for (const [language, budget] of [
    ['TypeScript', '500'],
    ['Python', '9,000'],
  ] as const) {
    site.requested.clear();
    const page = await browser.newPage();
    await page.goto(site.url);
    if (rows.length === 0) rows.push(["for a reader who doesn't edit, gzip", `${kilobytes()} kB`]);
    const task = page.locator('.task');
    await task.getByText(language, { exact: true }).first().click();
    for (const name of ['Write it here', 'Verify']) await task.getByRole('button', { name }).click();
    await task.getByText('To write').first().waitFor({ timeout: 0 });
    rows.push([`the editor and the judge in ${language}, gzip`, `${kilobytes()} kB`, `about ${budget} kB`]);
    await page.close();
  }
  await browser.close();
  site.close();
  return rows;
}
