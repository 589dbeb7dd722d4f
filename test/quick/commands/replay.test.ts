import { expect, test } from 'vitest';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ReplayOutput } from '../../support/outputs.ts';
import { replay, runIds } from '../../support/replay-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('--list shows the newest run first, with its verdict and its failed checks', async () => {
  expect((await replay('--list')).stdout).toMatch(
    /^\S+ +session 1 +pass\s+\S+ +session 1 +fail +one-id, lost-response$/,
  );
});

test('replay shows the first failure of the latest run that had one', async () => {
  const { stdout } = await replay();
  expect(stdout).toMatch(/^✖ A lost request is sent again/);
  expect(stdout).toContain(`run ${(await runIds()).failed} · session 1, virtual time, seed 1`);
  expect(stdout).toMatch(/Expected .*Seen .*Evidence.*Timeline.*✗/s);
});

test('--check shows another failure', async () => {
  expect(json<ReplayOutput>(await replay('--check', 'lost-response', '--json'))).toMatchObject({
    run: (await runIds()).failed,
    check: { id: 'lost-response' },
  });
});

test("a run's id chooses that run, even if nothing failed in it", async () => {
  const { passed } = await runIds();
  expect(await replay(passed)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(`No check in run ${passed} failed.`),
  });
  expect((await replay(passed, '--check', 'says-it-is-there')).stdout).toContain('This check passed.');
  expect((await replay(passed, '--check', 'one-id')).stderr).toContain('It has says-it-is-there.');
});

test('an unknown run, and a folder without runs, are explained', async () => {
  expect(await replay('yesterday')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('no run called yesterday'),
  });
  const untouched = await courseIn(await temporaryFolder(), '1');
  expect((await dsc(['replay'], untouched)).stderr).toContain("You haven't run dsc verify here yet.");
});
