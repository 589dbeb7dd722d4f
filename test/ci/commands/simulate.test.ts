import { expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { courseWithoutDeduplication } from '../../support/no-deduplication.ts';
import type { SimulateOutput } from '../../support/outputs.ts';

async function withDuplicates() {
  const course = await courseWithoutDeduplication();
  return (command: string) => dsc(command.split(' '), course);
}

test('--solution runs our code, of any session, for as many seeds as --seeds says', async () => {
  const run = await withDuplicates();
  const { stdout, exitCode } = await run('simulate --solution --seed 7 --seeds 2');
  expect(stdout).toMatch(/^Your nodes survived 2 bad days/);
  expect(exitCode).toBe(0);
  expect(json(await run('simulate 2 --solution --seed 9 --json'))).toMatchObject({
    session: 2,
    seed: 9,
    runs: 1,
  });
  expect(json(await run('replay --list --json'))).toEqual({ runs: [] });
});

test('--lang runs the code in the other language', async () => {
  const run = await withDuplicates();
  expect(json<SimulateOutput>(await run('simulate --lang py --seed 7 --json'))).toMatchObject({
    languages: ['python'],
    verdict: 'pass',
  });
});

test("with a function's name, it shows what that function's bug does to a cluster", async () => {
  const run = await withDuplicates();
  const { stdout, exitCode } = await run('simulate receive --seed 3');
  expect(stdout).toContain('dsc simulate 1 receive --seed 3');
  expect(stdout).toMatch(/Here's what your receive does: .*same message.*$/);
  expect(exitCode).toBe(1);
});

test('a correct function has no bug to show, and a function takes neither --seeds nor --solution', async () => {
  const run = await withDuplicates();
  expect(await run('simulate 1 backoffMs')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('backoffMs passes when dsc calls it'),
  });
  for (const option of ['--seeds 5', '--solution'])
    expect((await run(`simulate receive ${option}`)).exitCode).toBe(2);
});
