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
import { median } from './median.ts';
import { seconds } from './sessions.ts';
import { DSC, inWorkspace, timed } from './workspace.ts';

const SESSION = 8;
const ROUNDS = 2;

/** In ms. */
type Times = Record<'the first function' | 'the whole session', number>;

/** @returns rows of the report */
export async function measurePage(): Promise<string[]> {
  const rows: string[] = [];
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
        const [cold, warm] = (['cold', 'warm'] as const).map((how) =>
          median(rounds.map((round) => round[how][what] / round.cli[what])).toFixed(2),
        );
        const cli = seconds(median(rounds.map(({ cli }) => cli[what])));
        rows.push(
          `| ${language}, ${what}: in the page / \`dsc verify --simulated\` | cold ${cold}, warm ${warm} (of ${cli}) | |`,
        );
      }
    });
  }
  return [...(await measureBytes()), ...rows, ...(await measureBrowsers())];
}

/** The whole session in each engine, in a browser that has just started. */
async function measureBrowsers(): Promise<string[]> {
  const rows: string[] = [];
  for (const language of LANGUAGES) {
    const times: Record<BrowserName, number[]> = { Chromium: [], Firefox: [], WebKit: [] };
    for (let round = 0; round < ROUNDS; round++) {
      for (const browser of BROWSERS) {
        const page = await openPageJudge({ browser });
        times[browser].push((await inPage(page, language).finally(page.close))['the whole session']);
      }
    }
    const chromium = median(times.Chromium);
    const ratioOf = (browser: BrowserName) => `${browser} ${(median(times[browser]) / chromium).toFixed(2)}`;
    rows.push(
      `| ${language}, the whole session, cold: other engines / Chromium | ${ratioOf('Firefox')}, ${ratioOf('WebKit')} (of ${seconds(chromium)}) | <= 2 |`,
    );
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
async function measureBytes(): Promise<string[]> {
  const [site, browser] = [await serveSite(), await launchChromium()];
  const kilobytes = () => {
    const paths = [...site.requested].filter((path) => /^.assets.(editor|judge)/.test(path));
    const bytes = paths.reduce(
      (sum, path) => sum + gzipSync(readFileSync(join(site.folder, path))).length,
      0,
    );
    return Math.round(bytes / 1_000).toLocaleString('en-US');
  };
  const rows: string[] = [];
  for (const [language, budget] of [
    ['TypeScript', '500'],
    ['Python', '9,000'],
  ] as const) {
    site.requested.clear();
    const page = await browser.newPage();
    await page.goto(site.url);
    if (rows.length === 0) rows.push(`| for a reader who doesn't edit, gzip | ${kilobytes()} kB | |`);
    const task = page.locator('.task');
    await task.getByText(language, { exact: true }).first().click();
    for (const name of ['Write it here', 'Verify']) await task.getByRole('button', { name }).click();
    await task.getByText('To write').first().waitFor({ timeout: 0 });
    rows.push(`| the editor and the judge in ${language}, gzip | ${kilobytes()} kB | about ${budget} kB |`);
    await page.close();
  }
  await browser.close();
  site.close();
  return rows;
}
