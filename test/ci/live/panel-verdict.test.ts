import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { WorkspaceModel } from '../../../src/observe/model/workspace-model.ts';
import { listRuns, readRun } from '../../../src/observe/recording/runs.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each([
  // Only the last of them goes to live nodes.
  ['backoffMs handled-once killed-peer', 'all 3 checks passed'],
  ['backoffMs handled-once --live', '1 of 2 checks passed, and 1 not judged'],
])('after dsc verify %s, the panel counts the checks as the terminal does', async (words, expected) => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 1);
  const { stdout } = await dsc(['verify', '1', ...words.split(' '), '--runtime', 'process'], workspace);
  expect(stdout.replace(/ in [\d.]+ s/, '').toLowerCase()).toContain(expected);

  const [run] = await listRuns(workspace);
  const events = (await readRun(workspace, run!.id))!;
  expect(events[0]).toMatchObject({ cluster: { runtime: 'process' } });
  const model = new WorkspaceModel();
  for (const event of events) model.handle(event);
  expect(model.run!.passed).toBe(expected);
});
