import { expect, test } from 'vitest';
import { readProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { hintCommandOf } from '../../../src/verify/result.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { BROKEN, PASSED } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a stage without hints has its task, and a report suggests the command only if it has more', async () => {
  const course = await courseIn(await temporaryFolder(), '3', '--from-scratch');
  const { stdout } = await dsc(['hint', 'put-and-get'], course);
  expect(stdout).toContain('PUT /');
  expect(stdout).not.toContain('no hint');
  const commandFor = (where: string) => hintCommandOf({ id: 'ties', outcome: BROKEN, hints: ['', where] });
  expect([commandFor(''), commandFor('A place.')]).toEqual([undefined, 'dsc hint ties']);
});

test("--solution shows our version in the learner's language, and counts for the function's session", async () => {
  const course = await createWorkspace(await temporaryFolder(), ['python']);
  await updateProgress(course, (progress) => {
    progress.session = 2;
  });
  const { stdout } = await dsc(['hint', 'backoff_ms', '--solution'], course);
  expect(stdout).toMatch(/Our version of backoff_ms, from python\/messaging\/retry\.py.*def backoff_ms/s);
  expect(stdout).not.toContain('def send_with_retry');
  expect(Object.values((await readProgress(course)).sessions[1]!.hints)).toEqual([1]);
});

test('--solution has nothing to show for a check of whole nodes', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const { exitCode, stderr } = await dsc(['hint', 'adds-up', '--solution'], course);
  expect(exitCode).toBe(2);
  expect(stderr).toContain('dsc solution 1 --diff');
});

test("a check that several sessions have means the current one's, unless it has just failed in another", async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  const hintsIn = async (session: number) => (await readProgress(course)).sessions[session]?.hints;
  const hints = ['A nudge.', 'A place.'] as const;
  await keepResults(course, 1, [{ id: 'bad-day', outcome: PASSED, hints }], true);
  expect((await dsc(['hint'], course)).stdout).toContain('No check failed in your last run.');
  await dsc(['hint', 'bad-day'], course);
  expect(await hintsIn(3)).toHaveProperty('bad-day');
  expect(await hintsIn(1)).toBeUndefined();

  await keepResults(course, 1, [{ id: 'bad-day', outcome: BROKEN, hints }], true);
  expect((await dsc(['hint', 'bad-day'], course)).stdout).toContain('A place.');
  expect(await hintsIn(1)).toHaveProperty('bad-day');
});
