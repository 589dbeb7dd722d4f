import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { courseWithoutDeduplication } from '../../support/no-deduplication.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { letChecksPass } from '../../support/passing-checks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { courseWithBug, firstSession, verify } from '../../support/verify-command.ts';

// Only `atKeyboard` gets this, and its checks are made up, so they need no threads.
vi.mock('../../../src/verify/pool/workers.ts');

const verdictsOf = ({ results }: VerifyOutput) =>
  Object.fromEntries(results.map(({ id, verdict }) => [id, verdict]));

test("while the nodes run our solution, live checks still judge the learner's code", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await writeFile(join(course, 'typescript/main.ts'), "throw new Error('This is my code.');");
  expect(await dsc(['start', '--solution'], course)).toMatchObject({ exitCode: 0 });
  expect(await dsc(['verify', 'says-it-is-there', '--live'], course)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('This is my code.'),
  });
});

test("a pass is saved with its first date and each language, but our solution's pass isn't", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  letChecksPass();
  const pass = async (...flags: string[]) => {
    const { ended, screen } = atKeyboard(['verify', ...flags], course);
    expect(await ended, screen()).toBe(0);
    return screen();
  };

  await pass('--solution');
  expect(await firstSession(course)).toMatchObject({ state: 'started', runs: 0 });

  expect(await pass()).toMatch(/Then +(npx )?dsc start session-2/);
  const first = await firstSession(course);
  expect(first).toMatchObject({ state: 'passed', passedIn: ['ts'], runs: 1 });

  await pass('--lang', 'py');
  expect(await firstSession(course)).toMatchObject({
    passedAt: first.passedAt,
    passedIn: ['ts', 'py'],
    runs: 2,
  });
});

test("a session's number or a function's name leads to another session than the current one", async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  for (const word of ['1', 'backoffMs']) {
    expect((await dsc(['verify', word], course)).stderr).toContain("There's no code for session 1");
  }
});

test('a run ends at the first failure unless --all is given, and --only chooses the checks', async () => {
  const course = await courseWithoutDeduplication();
  const only = ['--only', 'receive,says-it-is-there', '--simulated'];
  expect(verdictsOf(await verify(course, ...only))).toEqual({
    receive: 'fail',
    'says-it-is-there': 'not-reached',
  });

  const all = await verify(course, ...only, '--all');
  expect(verdictsOf(all)).toEqual({ receive: 'fail', 'says-it-is-there': 'pass' });
  expect(all.phases.map(({ runtime }) => runtime)).toEqual(['simulated']);
});

test('--runtime docker checks containers, in a folder whose nodes have run as processes', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  const engine = await MadeUpEngine.start();
  const { phases } = await verify(course, 'says-it-is-there', '--live', '--runtime', 'docker');
  expect(phases.map(({ runtime }) => runtime)).toEqual(['docker']);
  expect(engine.created.flatMap(({ Env }) => Env)).toContain('NODE_ID=node2');
});

test("a failure's seed is used again, and list and hint know about the failure", async () => {
  const course = await courseWithBug();
  expect(await verify(course, 'backoffMs', '--seed', '77')).toMatchObject({ seed: 77, verdict: 'fail' });
  // Unlike verify, this alias gets no seed from the tests' helper.
  const again = await dsc(['check', 'backoffMs', '--json'], course);
  expect(again.exitCode).toBe(1);
  expect(json<VerifyOutput>(again).seed).toBe(77);
  expect((await dsc(['list', '1'], course)).stdout).toContain('✖ backoffMs');
  expect((await dsc(['hint'], course)).stdout).toContain('doubles the pause');
});

test('--reporter junit prints only the report, or writes it to --output', async () => {
  const course = await courseWithBug();
  const words = ['verify', 'backoffMs', '--reporter', 'junit'];
  expect((await dsc(words, course)).stdout).toMatch(/^<\?xml.*failures="1".*<\/testsuite>$/s);

  const { stdout } = await dsc([...words, '--output', 'reports/junit.xml'], course);
  expect(await readFile(join(course, 'reports/junit.xml'), 'utf8')).toContain('failures="1"');
  expect(stdout).toContain('retry.ts');
  expect(stdout).not.toContain('<testsuite');
  expect((await dsc([...words, '--output', 'reports'], course)).stderr).toContain('is a folder');
});

test('--repeat prints the pass rate, and the command for each seed that failed', async () => {
  const course = await courseWithBug();
  const { stderr, exitCode } = await dsc(
    ['verify', 'backoffMs', '--repeat', '2', '--seed', '40', '--json'],
    course,
  );
  expect(exitCode).toBe(1);
  expect(stderr).toMatch(/0 of 2 runs passed.*backoffMs --seed 40\n.*backoffMs --seed 41/s);
});

test('--debug says so if there is no failing call', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  expect((await dsc(['verify', 'backoffMs', '--debug'], course)).stdout).toContain(
    'no failing call to debug',
  );
  expect((await dsc(['verify', 'adds-up', '--debug'], course)).stderr).toContain('needs a whole cluster');
});
