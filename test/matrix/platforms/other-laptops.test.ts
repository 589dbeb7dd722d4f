/** What's different on a Mac, in a clone on Windows, or with another Python, reproduced on this machine. */
import { globSync } from 'node:fs';
import { mkdir, rename, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { checksPassed, checksPassedHere, SESSION, VERIFY } from '../../support/checks-passed.ts';
import { launchChromium } from '../../support/chromium.ts';
import { ELECTION, figure, press } from '../../support/cluster-page.ts';
import { condaPython } from '../../support/conda.ts';
import { dscIn, json, spawnDsc } from '../../support/dsc.ts';
import { sendWithNewIds } from '../../support/new-ids.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The one that comes with Apple's developer tools. */
const APPLES_PYTHON = '3.9';

const SOLUTION = [...VERIFY, '--solution'];

let usual: Awaited<ReturnType<typeof checksPassedHere>>;
beforeAll(async () => {
  usual = await checksPassedHere();
});

/** Clones the last commit the way Git for Windows does by default. */
async function cloneWithCrlf(): Promise<string> {
  const clone = await temporaryFolder();
  await execa`git clone --quiet --config core.autocrlf=true ${packagePath()} ${clone}`;
  await symlink(packagePath('node_modules'), join(clone, 'node_modules'));
  return clone;
}

/** On a Mac, TMPDIR is in /var, which is a link to /private/var. A home folder can be behind a link, too. */
async function linkedTmpdir(): Promise<Record<string, string>> {
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'real'));
  await symlink('real', join(folder, 'link'));
  return { TMPDIR: join(folder, 'link'), XDG_CACHE_HOME: join(folder, 'link') };
}

/** Creates a course folder, and stops its nodes. */
async function courseFolder(session: number, checkout = packagePath()): Promise<string> {
  const course = await temporaryFolder();
  await dscIn(checkout, ['start', String(session), '--runtime', 'process', '--yes', '--no-book'], course);
  await dscIn(checkout, ['stop'], course);
  return course;
}

test('in a clone with core.autocrlf, the starter fails, and the solution passes all checks', async () => {
  const clone = await cloneWithCrlf();
  const course = await courseFolder(SESSION, clone);
  expect(json<VerifyOutput>(await dscIn(clone, VERIFY, course)).verdict).toBe('fail');
  expect(checksPassed(await dscIn(clone, SOLUTION, course))).toEqual(usual);
});

test('a course folder works with CRLF in all of its files', async () => {
  const course = await courseFolder(SESSION);
  await writeSolution(course, SESSION);
  await execa({
    cwd: course,
  })`find typescript compose dsc.json dsc-progress.jsonl -type f -exec sed -i ${'s/$/\\r/'} {} +`;
  expect(checksPassed(await spawnDsc(VERIFY, course))).toEqual(usual);
  expect((await spawnDsc(['solution', '--diff'], course)).stdout).toContain('your files are the same');
});

test('with TMPDIR behind a link, the solution passes all checks', async () => {
  expect(checksPassed(await spawnDsc(SOLUTION, '/', await linkedTmpdir()))).toEqual(usual);
});

test("with TMPDIR and the code behind links, a failed check is the code's fault", async () => {
  const [course, elsewhere] = [await courseFolder(1), join(await temporaryFolder(), 'code')];
  await writeSolution(course, 1);
  await sendWithNewIds(course);
  await rename(join(course, 'typescript'), elsewhere);
  await symlink(elsewhere, join(course, 'typescript'));
  const { results } = json<VerifyOutput>(
    await spawnDsc(['verify', 'one-id', '--json'], course, await linkedTmpdir()),
  );
  expect(results).toMatchObject([{ id: 'one-id', verdict: 'fail' }]);
  expect(results[0]!.outcome.kind).not.toBe('not-started');
});

test("with Apple's Python, a clone builds the whole book, and its clusters elect a leader", async () => {
  const clone = await cloneWithCrlf();
  const built = await dscIn(clone, ['book', '--build'], clone, {
    ...(await linkedTmpdir()),
    DSC_PYTHON: join(await condaPython(APPLES_PYTHON), 'bin', 'python3'),
    // Neither mdBook nor cargo is there.
    PATH: '/usr/bin:/bin',
  });
  expect(built.exitCode, built.stderr).toBe(0);
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`file://${join(clone, 'dist', 'book', ELECTION)}`);
  await figure(page).scrollIntoViewIfNeeded();
  await figure(page).locator('.ui-node').first().waitFor();
  await press(page, 'Run');
  await figure(page).locator('.ui-details', { hasText: 'leader' }).waitFor({ timeout: 120_000 });
});

test('Python passes all checks without fdatasync, and its packages install with PIP_USER', async () => {
  const env = { XDG_CACHE_HOME: await temporaryFolder(), PIP_USER: '1' };
  const installed = await spawnDsc(['verify', '1', 'send', '--solution', '--lang', 'py'], '/', env);
  expect(installed.exitCode, installed.stderr).toBe(0);
  const [packages] = globSync(`${env.XDG_CACHE_HOME}/dsc/python-*/lib/*/site-packages`);
  await writeFile(join(packages!, 'like-a-mac.pth'), "import os; vars(os).pop('fdatasync', None)\n");
  expect(checksPassed(await spawnDsc([...SOLUTION, '--lang', 'py'], '/', env))).toEqual(usual);
});
