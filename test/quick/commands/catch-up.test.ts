import inquirer from 'inquirer';
import { expect, onTestFinished, test, vi } from 'vitest';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { begunSession8 } from '../../support/begun-session.ts';
import { readTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';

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
