import { expect, test } from 'vitest';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { begunSession8, ELECTION, MINE } from '../../support/begun-session.ts';
import { dsc, json } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';

const OFFER = /session 8, which hasn't passed\..*start session-9/s;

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
