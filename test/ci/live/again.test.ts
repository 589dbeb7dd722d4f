import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { dsc, json } from '../../support/dsc.ts';
import { BROKEN } from '../../support/outcomes.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each([
  ['--live', 'process'],
  ['--simulated', 'simulated'],
])('the commands that follow a failure with %s repeat it in the same phase', async (flag, runtime) => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 1);
  const inbox = join(workspace, 'typescript', 'messaging', 'inbox.ts');
  await writeFile(inbox, (await readFile(inbox, 'utf8')).replace('return known;', 'void known;'));

  const where = flag === '--live' ? [flag, '--runtime', runtime] : [flag];
  const words = ['verify', '1', 'handled-once', ...where, '--repeat', '2'];
  const { stdout, stderr } = await dsc(words, workspace);
  for (const printed of [/Again +dsc (.*)/.exec(stdout), /fail: dsc (.*)/.exec(stderr)]) {
    const again = json<VerifyOutput>(await dsc([...printed![1]!.split(' '), '--json'], workspace));
    expect(again).toMatchObject({ runtime, results: [{ id: 'handled-once', verdict: 'fail' }] });
    expect(again.phases).toHaveLength(1);
  }
});

test('after several failures, each command repeats the phase, the language, and the seed', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 1);
  const inbox = join(workspace, 'typescript', 'messaging', 'inbox.ts');
  await writeFile(inbox, (await readFile(inbox, 'utf8')).replace('return known;', 'void known;'));
  const how = ['--lang', 'ts', '--simulated'];
  const { stdout } = await dsc(
    ['verify', '1', 'receive,handled-once', '--all', '--seed', '5', ...how],
    workspace,
  );
  expect(stdout).toContain(`(dsc verify 1 ${how.join(' ')} --only handled-once --seed 5 says why)`);
  expect(stdout).toContain('dsc verify 1 receive --lang ts --seed 5 --debug');
});

test('a hint is about the session that was verified, even if a later one has a check of that name', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await updateProgress(workspace, (progress) => {
    progress.session = 2;
  });
  const check = (await loadChecks(1)).find(({ id }) => id === 'bad-day')!;
  await keepResults(workspace, 1, [{ ...check, outcome: BROKEN }], true);
  expect((await dsc(['hint', 'bad-day'], workspace)).stdout).toContain(check.property.slice(0, 60));
});
