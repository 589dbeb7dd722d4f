import { expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { courseWithoutDeduplication } from '../../support/no-deduplication.ts';
import type { ReplayOutput } from '../../support/outputs.ts';

test("simulate finds the learner's bug, says how to repeat the run, and records it for dsc replay", async () => {
  const course = await courseWithoutDeduplication();
  const run = (command: string) => dsc(command.split(' '), course);
  const { stdout, exitCode } = await run('simulate --seed 7');
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/✖ .*no message is handled twice.*Again +dsc simulate 1 --seed 7\n/s);
  expect(json<ReplayOutput>(await run('replay --json')).check.id).toBe('bad-day');
});
