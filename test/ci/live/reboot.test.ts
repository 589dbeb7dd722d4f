import { expect, onTestFinished, test } from 'vitest';
import { stateFolder } from '../../../src/course/workspace/workspace.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('once the nodes and their proxy are gone, as after a reboot, dsc says that nothing is running', async () => {
  const course = await temporaryFolder();
  const run = (command: string) => dsc(command.split(' '), course);
  onTestFinished(async () => void (await run('stop')));
  await run('start 1 --runtime process --yes');
  for (const node of ['node1', 'node2', 'node3']) await run(`chaos kill ${node}`);
  expect((await run('status')).stdout).toContain('node3 killed');

  await new ProcessRuntime(stateFolder(course)).kill('dsc-proxy');
  for (const command of ['status', 'chaos heal'])
    expect((await run(command)).stderr).toMatch(/No nodes are running.*dsc start session-1/s);
  expect(await run('logs')).toMatchObject({ exitCode: 0 });
  expect(await run('start session-1')).toMatchObject({ exitCode: 0 });
});
