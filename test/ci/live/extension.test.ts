import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { readResults } from '../../../src/session/saved-results.ts';
import { replaceIn } from '../../support/checkout.ts';
import { dsc } from '../../support/dsc.ts';
import { EXTENSIONS, readyToExtend } from '../../support/extensions.ts';
import { repeats } from '../../support/repeats.ts';
import { verify } from '../../support/verify-command.ts';

test.for(repeats(EXTENSIONS))(
  'without its feature, $id is not begun, and nothing is blamed',
  async ({ session, id }) => {
    const { course } = await readyToExtend(session);
    const { stdout, exitCode } = await dsc(['verify', `${id}-1`], course);
    expect(stdout).toMatch(/▸ Stage 1 of 5.*0 passed, 1 waiting for your code/s);
    expect(stdout).not.toMatch(/✖|Hint/);
    expect(exitCode).toBe(1);
    expect((await dsc(['list', String(session)], course)).stdout).toMatch(/Extend it: .* \(not begun\)/);
  },
);

test("an extension passes only together with its session's checks, and a failure costs nothing", async () => {
  const { course, extend } = await readyToExtend(2);
  const progress = async () => (await readProgress(course)).sessions[2]!;
  expect((await dsc(['verify', 'ordered-group'], course)).stderr).toContain('Did you mean ordered-groups?');
  await extend();
  const groups = join(course, 'typescript/workqueue/groups.ts');
  const [right, wrong] = [
    'if (group !== undefined) seen',
    "if (group && entry.task.status !== 'failed') seen",
  ];
  await replaceIn(groups, right, wrong);
  const failed = await dsc(['verify', 'ordered-groups'], course);
  expect(failed.stdout).toMatch(
    /✖ Stage 4 of 5.*Hint.*dsc verify ordered-groups --only ordered-groups-4 --seed/s,
  );
  const seed = Number(/--seed (\d+)/.exec(failed.stdout)![1]);

  expect(await verify(course)).toMatchObject({ passed: true });
  expect(await progress()).not.toHaveProperty('extendedAt');
  expect(await verify(course, 'ordered-groups'), 'the same failure').toMatchObject({ passed: false, seed });
  expect((await readResults(course))!.sessions[2]).toMatchObject({
    'dead-letters': 'pass',
    'ordered-groups-4': 'fail',
  });

  await replaceIn(groups, wrong, right);
  const passed = await verify(course, 'ordered-groups');
  expect(passed.phases.map(({ runtime }) => runtime)).toEqual(['simulated', 'process']);
  expect(await progress()).toHaveProperty('extendedAt');
  expect((await dsc(['list'], course)).stdout).toMatch(/ordered-groups.\(passed\) · if-version.\(after.5\)/);
  expect((await dsc(['hint', 'ordered-groups', '--solution'], course)).stdout).toContain(
    '+++ workqueue/groups.ts',
  );
});
