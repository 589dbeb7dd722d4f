/** When `dsc start`, `dsc next`, and `dsc reset` offer our code for an unfinished session, and what they say. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import inquirer from 'inquirer';
import { expect, onTestFinished, test, vi } from 'vitest';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { readTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ELECTION = 'typescript/consensus/election.ts';
const MINE = 'export const mine = 1;\n';
const OFFER = /session 8, which hasn't passed\..*start session-9/s;

async function begunSession8() {
  const course = await courseIn(await temporaryFolder(), '8');
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await appendFile(join(course, ELECTION), MINE);
  const usesMine = async () => (await readFile(join(course, ELECTION), 'utf8')).endsWith(MINE);
  return { course, usesMine };
}

test('next asks one question, and going back brings the code back without one', async () => {
  const { course, usesMine } = await begunSession8();
  const asked = answerWith(KEYS.enter);
  const next = atKeyboard(['next'], course);
  expect(await next.ended).toBe(0);
  expect(asked).toEqual(['Use our code for now, and keep yours for later?']);
  expect(next.output()).toContain(`${ELECTION}.unfinished`);
  expect(await usesMine()).toBe(false);
  expect((await dsc(['solution', '8', '--diff'], course)).stdout).toContain(`-${MINE}`);

  const back = atKeyboard(['start', '8'], course);
  expect(await back.ended).toBe(0);
  expect(back.output()).toContain(`Your own code is back in ${ELECTION}.`);
  expect(await usesMine()).toBe(true);
});

test('after a no, resuming only mentions the offer, and naming the session makes it again', async () => {
  const { course, usesMine } = await begunSession8();
  answerWith(false);
  expect(await atKeyboard(['start', '9'], course).ended).toBe(0);
  expect((await dsc(['start', '--yes'], course)).stdout).toMatch(OFFER);
  expect(await usesMine()).toBe(true);

  const { files } = json<{ files: object }>(await dsc(['start', '9', '--json'], course));
  expect(files).toMatchObject({ setAside: [ELECTION], broughtBack: [] });
  expect(await usesMine()).toBe(false);
});

test('looking at our solution asks nothing, and moves nothing', async () => {
  const { course, usesMine } = await begunSession8();
  answerWith();
  const { ended, output } = atKeyboard(['start', '9', '--solution'], course);
  expect(await ended).toBe(0);
  expect(output()).toMatch(OFFER);
  expect(await usesMine()).toBe(true);
});

test('a verdict that sends the learner back to that session mentions the offer, too', async () => {
  const { course } = await begunSession8();
  await dsc(['start', '9', '--solution'], course);
  const verify = async (name: string) => (await dsc(['verify', name, '--simulated'], course)).stderr;
  expect(await verify('onRequestVoteResponse')).toMatch(OFFER);
  expect(await verify('onAppendEntries')).not.toMatch(OFFER);
});

test('Ctrl-C at the question changes nothing', async () => {
  const { course } = await begunSession8();
  const before = await readTree(course);
  const interruption = Object.assign(new Error(), { name: 'ExitPromptError' });
  const prompt = vi.spyOn(inquirer, 'prompt').mockRejectedValue(interruption);
  onTestFinished(() => prompt.mockRestore());
  expect(await atKeyboard(['start', '9'], course).ended).toBe(130);
  expect(await readTree(course)).toEqual(before);
});

test('reset makes the same offer, and with --yes, accepts it and says so', async () => {
  const { course, usesMine } = await begunSession8();
  const { stdout } = await dsc(['reset', '9', '--yes'], course);
  expect(stdout).toMatch(/session 8, which hasn't passed\.\s+Your nodes run our code instead/);
  expect(await usesMine()).toBe(false);
});
