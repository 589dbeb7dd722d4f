import { expect, onTestFinished, test } from 'vitest';
import { launchChromium } from '../../support/chromium.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("the chat's page stays true while its server's container is killed and restarted", async () => {
  const workspace = await temporaryFolder();
  const run = async (words: string) => {
    const result = await dsc(words.split(' '), workspace);
    expect(result).toMatchObject({ exitCode: 0 });
    return result;
  };
  onTestFinished(async () => void (await dsc(['stop', '--wipe'], workspace)));
  await run('start 7 --solution --lang ts --runtime docker --yes');
  const { nodes } = json<StatusOutput>(await run('status --json'));
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto(`${nodes[0]!.url}/?userId=alice&roomId=garden`);
  const say = async (content: string) => {
    await page.getByRole('textbox', { name: 'Message' }).fill(content);
    await page.getByRole('button', { name: 'Send' }).click();
  };
  const shown = () => page.locator('#messages .content').allTextContents();
  await page.getByRole('button', { name: 'Enter' }).click();
  await say('before');
  await expect.poll(shown).toEqual(['before']);

  await run('chaos kill chat1');
  await page.getByText(/^Disconnected: /).waitFor();
  expect(await page.locator('#people li').count()).toBe(0);
  await say('meanwhile');
  await page.locator('#outbox').getByText('meanwhile').waitFor();

  await run('chaos restart chat1');
  await page.getByText('In the room as alice').waitFor();
  await expect.poll(shown).toEqual(['before', 'meanwhile']);
  await expect.poll(() => page.locator('#outbox li').count()).toBe(0);
});
