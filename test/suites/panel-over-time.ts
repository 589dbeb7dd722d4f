import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../src/book/server/panel-backend.ts';
import { serveBook } from '../../src/book/server/serve.ts';
import { writeSolution } from '../../src/course/derive/write-solution.ts';
import { listRuns } from '../../src/observe/recording/runs.ts';
import type { RuntimeName } from '../../src/stack/runtime.ts';
import { launchChromium } from '../support/chromium.ts';
import { dsc, json } from '../support/dsc.ts';
import { visit } from '../support/live-page.ts';
import type { StatusOutput } from '../support/outputs.ts';
import { builtBook } from '../support/rendered-book.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Starts session 8 with our solution as the learner's code, and opens the chapter that has its prediction. */
async function readBeside(runtime: RuntimeName) {
  const workspace = await temporaryFolder();
  const run = (words: string) => dsc(words.split(' '), workspace);
  const start = async (session: number) =>
    expect(await run(`start ${session} --lang ts --runtime ${runtime} --yes`)).toMatchObject({ exitCode: 0 });
  onTestFinished(async () => void (await run('stop --wipe')));
  await start(8);
  await writeSolution(workspace, 8);
  await run('chaos restart all');
  const cluster = new WorkspaceBackend(workspace);
  const server = await serveBook(await builtBook(), 0, cluster);
  const browser = await launchChromium();
  onTestFinished(async () => {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await browser.close();
    await server.close();
    await cluster.end();
  });
  const { page } = await visit(browser, `${server.url}/consensus/13-raft-leader-election.html`);
  await page.locator('#live-panel .ui-kill-leader[aria-disabled=false]').waitFor();
  return {
    page,
    panel: page.locator('#live-panel'),
    run,
    start,
    workspace,
    code: join(workspace, 'typescript'),
  };
}

const header = (page: Page) => page.locator('.live-panel > header').innerText();

/** Tests that the panel shows only what's still true, while it stays open beside real nodes. */
export function panelOverTime(runtime: RuntimeName): void {
  test(`on ${runtime}, the panel keeps nothing of other code, stopped nodes, or another session`, async () => {
    const { page, panel, run, start, code } = await readBeside(runtime);
    const pass = async () => {
      expect(await run('verify --only says-who-leads --simulated')).toMatchObject({ exitCode: 0 });
      await expect.poll(() => header(page)).toContain('✔ Last dsc verify');
    };
    await pass();
    await appendFile(join(code, 'consensus', 'election.ts'), '// An edit.\n');
    await expect.poll(() => header(page)).not.toMatch(/dsc verify|passed/);

    await panel.getByRole('button', { name: 'Kill node2' }).click();
    await expect.poll(() => header(page)).toContain('node2 is dead');
    await panel.getByRole('button', { name: 'Close the live panel' }).click();
    await run('chaos restart node2');
    await page.getByRole('button', { name: 'Live cluster', exact: true }).click();
    await panel.getByText('3 of 3 nodes running').waitFor();
    expect(await header(page)).not.toContain('dead');

    const pause = panel.getByRole('button', { name: 'Pause the diagram' });
    await pause.click();
    await panel.getByText("It's paused").waitFor();
    await run('chaos kill node3');
    await expect
      .poll(() => panel.locator('.cluster-ring').getAttribute('aria-label'))
      .toMatch(/node3\W.*dead/);

    await pass();
    await run('stop');
    await panel.getByText('No nodes are running').waitFor();
    await start(3);
    await panel.getByText('Session 3 · 3 of 3').waitFor();
    expect(await header(page)).not.toMatch(/dsc verify|passed|stopped/);
    expect(await pause.getAttribute('aria-pressed')).toBe('false');

    // The box shows a refusal only until the nodes change, as new ones still can.
    const refusal = page.waitForResponse('**/panel/predict');
    await page.getByRole('button', { name: 'Predict it here' }).click();
    expect(await (await refusal).json()).toEqual({
      error: 'This prediction needs the nodes of session 8.',
      fix: 'To start them: dsc start session-8',
    });
  });

  test(`on ${runtime}, a button of the panel does one thing, or says why it can't for as long as that's so`, async () => {
    const { page, panel, run, code, workspace } = await readBeside(runtime);
    const dead = async () =>
      json<StatusOutput>(await run('status --json')).nodes.filter(({ state }) => state.status === 'exited');
    const asked: unknown[] = [];
    page.on('request', (request) => request.url().endsWith('/act') && asked.push(request.postDataJSON()));
    await panel.getByText('More faults').click();
    await panel.getByLabel('Delay, milliseconds').fill('-5');
    await panel.getByRole('button', { name: 'Delay' }).click();
    expect(await page.evaluate(() => document.activeElement?.matches('input:invalid'))).toBe(true);
    await panel.getByRole('button', { name: 'Kill the leader' }).dblclick({ delay: 150 });
    await panel.getByText('2 of 3 nodes running').waitFor();
    expect(asked).toEqual([{ do: 'kill', args: (await dead()).map(({ name }) => name) }]);
    await run('chaos restart');

    const box = page.locator('.predict');
    const predict = async () => {
      await panel.getByText('3 of 3 nodes running').waitFor();
      await box.getByRole('button', { name: /^(Predict it here|Again)$/ }).click();
      await box.getByRole('button', { name: 'Break it' }).waitFor();
      for (const question of await box.locator('fieldset').all())
        await question.locator('input').first().check();
      await box.getByRole('button', { name: 'Break it' }).click();
    };
    await predict();
    await panel.getByText('2 of 3 nodes running').waitFor();
    await panel.getByRole('button', { name: 'Heal' }).click();
    await panel.getByRole('alert').getByText('using your nodes right now').waitFor();
    await box.getByText('You were right about').waitFor();
    await panel.getByRole('alert').waitFor({ state: 'detached' });

    // A container restarts with the image that it has.
    if (runtime !== 'process') return;
    const file = join(code, 'consensus', 'election.ts');
    await writeFile(file, (await readFile(file, 'utf8')).replace('&& isFree &&', '&&'));
    // After a function has failed, dsc goes on to search for its impact. A press in that time isn't refused.
    const verify = panel.getByRole('button', { name: 'Verify', exact: true });
    await verify.click();
    await panel.getByText('1 failed').waitFor();
    await verify.click();
    const verdicts = async () => (await listRuns(workspace)).filter(({ impactOf }) => !impactOf);
    await expect.poll(verdicts).toHaveLength(2);

    await appendFile(file, 'const = ;\n');
    await predict();
    const alert = await box.getByRole('alert').textContent();
    const [{ name } = { name: 'a node' }] = await dead();
    expect(alert).toContain(`Once your code loads: npx dsc chaos restart ${name}`);
  });
}
