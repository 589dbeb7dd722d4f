/** Whatever starts or stops nodes takes one lock, so two commands leave no node that neither knows about. */
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { injectFault } from '../../../src/session/faults/inject-fault.ts';
import { openStack } from '../../../src/session/session-target.ts';
import { replaceIn } from '../../support/checkout.ts';
import { processesBelow } from '../../support/processes-below.ts';
import { courseWithProgram, verifyWith } from '../../support/small-program.ts';

test('dsc stop waits for a restart, and then stops that node, too', async () => {
  const { workspace, start, run } = await courseWithProgram(3);
  const stack = await start();
  let stopping: Promise<string> | undefined;
  await stack.undisturbed('chaos restart', async () => {
    stopping = run('stop');
    for (const node of stack.services) await stack.restart(node);
  });
  expect(await stopping).toContain('Stopped your nodes');
  expect(processesBelow(workspace)).toEqual([]);
});

test.each(['stop', 'start --wipe --runtime process'])(
  'a kill that ends after dsc %s starts no node',
  async (command) => {
    const { workspace, lesson, start, run } = await courseWithProgram(3);
    const { revert } = await injectFault(await start(), lesson, 'kill', ['node1']);
    await run(command);
    const before = processesBelow(workspace);
    await expect(revert!()).rejects.toMatchObject({ code: 'nodes-replaced' });
    expect(processesBelow(workspace)).toEqual(before);
  },
);

test('a verify that refuses the Compose file leaves the nodes as they were, with their faults', async () => {
  const { workspace, home, composeFile, start, run } = await courseWithProgram(3);
  await replaceIn(composeFile, 'node2=http://node2:8080,node3=http://node3:8080', 'node2=http://node2:8080');
  await start();
  await run('chaos kill node2');
  const before = processesBelow(workspace);
  await expect(verifyWith(workspace, 'pass')).rejects.toMatchObject({ code: 'compose-incomplete' });
  expect(processesBelow(workspace)).toEqual(before);
  expect(await (await openStack(home))!.faults.inForce()).toMatchObject([{ kind: 'kill', node: 'node2' }]);
});

test.each([
  ['never runs', '', ''],
  ['runs once it was released', 'release();', 'with.dot'],
])('if dsc is killed, a background program %s', async (_, step, printed) => {
  const code = `
    import { startInBackground } from ${JSON.stringify(packagePath('src/machine/processes/processes.ts'))};
    const command = [process.execPath, '-p', 'process.env["a.b"]'];
    const { release } = startInBackground(command, 1, { env: { 'a.b': 'with.dot' } });
    ${step}
    process.kill(process.pid, 'SIGKILL');`;
  // This ends only once the child has closed its output, too.
  const { stdout } = await execa(process.execPath, ['--input-type=module', '-e', code], { reject: false });
  expect(stdout).toBe(printed);
});
