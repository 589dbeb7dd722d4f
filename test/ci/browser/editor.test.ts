import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { seriousViolations } from '../../support/accessibility.ts';
import { launchChromium } from '../../support/chromium.ts';
import { dsc, json } from '../../support/dsc.ts';
import { type ServedSite, serveSite } from '../../support/site.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const MESSAGES = 'fundamentals/02-message-passing.html';

let site: ServedSite;
let browser: Browser;

beforeAll(async () => {
  site = await serveSite();
  browser = await launchChromium();
});

afterAll(async () => {
  site?.close();
  await browser?.close();
});

async function newReader(): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  context.setDefaultTimeout(120_000);
  onTestFinished(() => context.close());
  return context.newPage();
}

const press = (task: Locator, name: string) => task.getByRole('button', { name }).click();
const codeIn = (task: Locator) => task.getByRole('textbox', { name: 'Your code' });

/** Opens a page's first editor, and replaces its stub. */
async function begin(page: Page, path: string, body: string): Promise<Locator> {
  await page.goto(site.url + path);
  const task = page.locator('.task').first();
  await press(task, 'Write it here');
  await task.locator('.cm-focused').waitFor();
  await page.keyboard.insertText(body);
  await task.getByText(body).waitFor();
  return task;
}

async function replaceAll(task: Locator, text: string): Promise<void> {
  await codeIn(task).press('ControlOrMeta+a');
  await task.page().keyboard.insertText(text);
}

async function verify(task: Locator): Promise<string> {
  await codeIn(task).press('ControlOrMeta+Enter');
  await task.getByRole('button', { name: 'Verify' }).waitFor();
  return (await task.locator('.work-verdict').textContent())!;
}

test('a reader gets a function wrong, keeps the promises, and continues on their computer', async () => {
  const page = await newReader();
  const task = await begin(page, MESSAGES, 'return (1;');
  // This chooses the first seed. After the reload, only the storage knows it.
  await page.evaluate('Math.random = () => 0.5');
  expect(await verify(task)).toContain('typescript/messaging/retry.ts:43');
  expect(await task.locator('.cm-lintRange').allTextContents()).toEqual(['return (1;']);

  await replaceAll(task, 'export function backoffMs() {\n  return 60_000;\n}');
  const wrong = await verify(task);
  expect(wrong).toMatch(/^backoffMs/);
  await task.getByText('See what your bug does').click();
  await task.locator('.recorded-run').waitFor();
  expect(await seriousViolations(page, '.task')).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  await page.reload();
  expect(await verify(task)).toContain(/seed \d+/.exec(wrong)![0]);

  const solution = await deriveTree('typescript', { session: 1, kind: 'snapshot' });
  const solve = async (task: Locator, path: string) => {
    await press(task, 'Whole file');
    await replaceAll(task, solution.get(path)!);
    return verify(task);
  };
  expect(await solve(task, 'messaging/retry.ts')).toMatch(/sendWithRetry work\.To write: receive/);
  expect(await page.locator('.work-done').textContent()).toContain('2 of 3');
  await task.getByRole('link', { name: 'receive' }).click();
  expect(await solve(page.locator(':target'), 'messaging/inbox.ts')).toMatch(
    /kept in virtual time.*a real signal/s,
  );

  const folder = await temporaryFolder();
  await task.getByText('Continue on your computer').click();
  const [download] = await Promise.all([page.waitForEvent('download'), press(task, 'Download')]);
  await download.saveAs(join(folder, download.suggestedFilename()));
  onTestFinished(async () => void (await dsc(['stop'], folder)));
  const { workspace } = json(
    await dsc(['start', 'dsc-work.json', '--yes', '--json', '--runtime', 'process'], folder),
  );
  expect(await readFile(join(workspace, 'typescript/messaging/inbox.ts'), 'utf8')).toBe(
    solution.get('messaging/inbox.ts'),
  );
  expect(await readFile(join(workspace, 'dsc-progress.jsonl'), 'utf8')).not.toContain('passedAt');
});

test('code survives two tabs, a reset, and a newer book, and goes on into the next session', async () => {
  const page = await newReader();
  const task = await begin(page, '', 'node.votes.add(from);');
  const tab = await page.context().newPage();
  await tab.goto(`${site.url}consensus/12-raft-algorithm.html`);
  await replaceAll(tab.locator('.task'), 'export function becomeFollower() {} // other tab');
  await press(task, 'Whole file');
  await task.getByText('// other tab').waitFor();
  await press(task, 'Whole file');

  await press(task, 'Reset');
  expect(await codeIn(task).textContent()).toContain('not implemented');
  await press(task, 'Copies');
  await press(task, 'Restore');

  await page.route('**/8-typescript.json', async (route) => {
    const json = await (await route.fetch()).json();
    json.files['consensus/election.ts'] += '// newer book\n';
    await route.fulfill({ json });
  });
  await page.reload();
  await press(task, 'Whole file');
  await expect.poll(() => codeIn(task).textContent()).toMatch(/other tab.*votes\.add\(from\).*newer book/s);

  await page.goto(`${site.url}consensus/14-log-replication.html`);
  await press(task, 'Provided code');
  await task.getByRole('combobox').selectOption('consensus/election.ts');
  await task.getByText('// other tab').waitFor();
});

test("what the page can't run gets no verdict, and advice that needs a terminal says so", async () => {
  const task = await begin(await newReader(), MESSAGES, 'return 1;');
  await replaceAll(task, "import 'left-pad';");
  expect(await verify(task)).toMatch(/npm install.*continue on your computer/);
  await replaceAll(task, "import { parseEnv } from 'node:util'; parseEnv('');");
  expect(await verify(task)).toMatch(/inconclusive.*Not judged.*util\.parseEnv.*Next/);
  expect(await seriousViolations(task.page(), '.task')).toEqual([]);
});

test('keys stay inside the function and the page, and a run can be stopped', async () => {
  const page = await newReader();
  await page.context().route('**/assets/judge/**', () => {});
  const task = await begin(page, MESSAGES, 'return 1;');
  for (const key of [
    'ControlOrMeta+a',
    'Delete',
    'Delete',
    'Backspace',
    'ArrowLeft',
    's',
    'Escape',
    'Tab',
    'Enter',
  ])
    await page.keyboard.press(key);
  await press(task, 'Stop');
  await task.locator('.work-title', { hasText: 'Stopped' }).waitFor();
  const saved = await page.evaluate(() => localStorage['dsc-work file typescript/messaging/retry.ts']);
  expect(JSON.parse(saved).text).toContain('}\n\ns\n\n/**');
});

test("the page says so if it can't store code, or download the judge", async () => {
  const page = await newReader();
  await page.addInitScript(`Object.defineProperty(window, 'localStorage', { get() { throw new Error(); } })`);
  await page.context().route('**/assets/judge/**', (route) => route.abort());
  const task = await begin(page, '', 'return 1;');
  await task.getByRole('alert').getByText("can't store your code").waitFor();
  expect(await verify(task)).toContain("couldn't be loaded");
});

test('nothing big loads before a click, paper has only the task, and a page from a file explains itself', async () => {
  const page = await newReader();
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(...(/(?:editor|judge)\/[^/]*$/.exec(request.url()) ?? [])));
  await page.goto(pathToFileURL(join(site.folder, 'index.html')).href);
  expect(loaded.sort()).toEqual(['editor/page.css', 'editor/page.js']);
  await press(page.locator('.task'), 'Write it here');
  await page.getByText('opened as a file').waitFor();
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('.work').isVisible()).toBe(false);
});

test.for([
  ['editor', '@codemirror/view'],
  ['judge', 'ws'],
  ['clusters', 'sucrase'],
] as const)('assets/%s has the license of %s', async ([folder, name]) => {
  const notices = await readFile(join(site.folder, 'assets', folder, 'LICENSES.txt'), 'utf8');
  expect(notices).toMatch(new RegExp(`# ${name} [^#]*Copyright`));
});

test('a task shows its types and helpers, completes their names, and opens their file', async () => {
  const page = await newReader();
  const task = await begin(page, '', 'if (!data.voteGranted) return;');
  await page.keyboard.type('\nnode.clus');
  await page.getByRole('option', { name: 'clusterSize' }).waitFor();
  await page.keyboard.type('terSize;\nhasMajority(');
  expect(await codeIn(task).textContent()).toContain('hasMajority()');
  await codeIn(task)
    .getByText('hasMajority')
    .last()
    .hover({ position: { x: 40, y: 8 } });
  await page.locator('.work-hover', { hasText: 'boolean' }).waitFor();
  await task.getByText('Types and helpers').click();
  expect(await seriousViolations(page, '.work-api')).toEqual([]);
  await press(task, 'Provided code');
  await task.getByRole('textbox', { name: 'Code to read' }).getByText('interface RaftNode').waitFor();
});

test("the landing page's answer can move to another browser, and doesn't block session 9", async () => {
  const rule = `if (node.state === 'candidate' && term === node.currentTerm && data.voteGranted && hasMajority(node.votes.add(from).size, node.clusterSize)) becomeLeader(node, effects);`;
  const first = await begin(await newReader(), '', rule);
  await first.getByText('Continue on your computer').click();
  const [download] = await Promise.all([first.page().waitForEvent('download'), press(first, 'Download dsc')]);

  const page = await newReader();
  const task = await begin(page, '', 'return;;');
  await task.getByText('Import your work').click();
  await task.locator('[type=file]').setInputFiles(import.meta.filename);
  await task.getByText('Nothing has changed.').waitFor();
  await task.locator('[type=file]').setInputFiles(await download.path());
  await task.getByText(rule).waitFor();
  await press(task, 'Copies');
  await task.getByText('return;;').waitFor();

  await page.goto(`${site.url}consensus/14-log-replication.html`);
  await replaceAll(task, 'export function onAppendEntries() {}');
  expect(await verify(task)).toMatch(/result from onAppendEntries.*Our code stands in for becomeFollower/s);
});

test("a task with an editor doesn't give the terminal's instructions", async () => {
  const page = await newReader();
  await page.goto(`${site.url}consensus/13-raft-leader-election.html`);
  const instructions = page.getByText('save the file to check it');
  expect(await instructions.count()).toBeGreaterThan(0);
  expect(await instructions.filter({ visible: true }).count()).toBe(0);
});
