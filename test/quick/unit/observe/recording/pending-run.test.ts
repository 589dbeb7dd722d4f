import { mkdir } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { observe } from '../../../../../src/observe/live/observe.ts';
import { WorkspaceModel } from '../../../../../src/observe/model/workspace-model.ts';
import { withPendingRun } from '../../../../../src/observe/recording/pending-run.ts';
import { keepRun } from '../../../../../src/observe/recording/recorder.ts';
import { runsFolder } from '../../../../../src/observe/recording/run-file.ts';
import { madeUpResult } from '../../../../support/outcomes.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test('a run replaces the last verdict before it has a recording', async () => {
  const workspace = await temporaryFolder();
  await mkdir(runsFolder(workspace), { recursive: true });
  const model = new WorkspaceModel();
  const stop = new AbortController();
  const observing = observe(
    { workspace, find: async () => undefined },
    (event) => model.handle(event),
    stop.signal,
  );
  onTestFinished(() => {
    stop.abort();
    return observing;
  });
  const verdict = () => model.run?.verdict;

  await withPendingRun(workspace, 1, async () => {
    await expect.poll(verdict).toBe('running');
    await keepRun(workspace, [], madeUpResult([], {}));
    await expect.poll(() => model.run?.passed).toBeDefined();
  });
  await withPendingRun(workspace, 1, () => expect.poll(verdict).toBe('running'));
  await expect.poll(verdict).toBe('interrupted');
});
