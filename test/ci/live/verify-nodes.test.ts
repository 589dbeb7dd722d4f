import { appendFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { until } from '../../../src/machine/wait.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const DSC = packagePath('bin', 'dsc.js');

test("verify leaves running nodes running, another session's nodes untouched, and stopped nodes stopped", async () => {
  const workspace = join(await temporaryFolder(), 'course');
  for (const session of ['session-2', 'session-1']) {
    await dsc(['start', session, '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  }
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const uptimesNow = async () => {
    const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
    expect(nodes.map((node) => node.state.status)).toEqual(['running', 'running', 'running']);
    return nodes.every(({ health }) => health) && nodes.map(({ health }) => health!.uptimeMs as number);
  };
  const uptimes = () => until(uptimesNow, { what: 'every node to respond', withinMs: 60_000 });

  const before = await uptimes();
  const other = await dsc(['verify', '2', 'accepts-a-task', '--live', '--runtime', 'process'], workspace);
  expect(other.stdout).toContain('To write');
  for (const [index, uptime] of (await uptimes()).entries()) expect(uptime).toBeGreaterThan(before[index]!);

  await dsc(['chaos', 'kill', 'node2'], workspace);
  const { stdout } = await dsc(['verify', 'says-it-is-there', '--live'], workspace);
  expect(stdout).toContain('without the faults you had injected: node2 killed');
  await uptimes();

  const killed = execa(process.execPath, [DSC, 'verify', '2', '--live', '--runtime', 'process'], {
    cwd: workspace,
    env: TEST_ENVIRONMENT,
    reject: false,
  });
  for await (const line of killed) if (line.startsWith('Session 2')) killed.kill('SIGKILL');
  expect(JSON.parse((await dsc(['stop', '--json'], workspace)).stdout)).toEqual({
    stopped: [expect.stringMatching(/-messaging$/), expect.stringMatching(/-workqueue-verify$/)],
  });
  expect(
    (await dsc(['verify', 'says-it-is-there', '--live', '--runtime', 'process'], workspace)).exitCode,
  ).toBe(0);
  expect((await dsc(['status'], workspace)).stderr).toContain('No nodes are running');
});

test('status says why a node has exited, unless dsc has killed it', async () => {
  const workspace = await temporaryFolder();
  await dsc(['start', '1', '--runtime', 'process', '--yes'], workspace);
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const exits = `setInterval(() => {
    if (process.getBuiltinModule('fs').existsSync(${JSON.stringify(join(workspace, 'exit'))}))
      console.error('The disk is gone.'), process.exit(1);
  }, 50);`;
  await appendFile(join(workspace, 'typescript', 'main.ts'), exits);
  await dsc(['chaos', 'restart', 'node1'], workspace);
  await dsc(['chaos', 'kill', 'node2'], workspace);
  await writeFile(join(workspace, 'exit'), '');
  const status = async () => (await dsc(['status'], workspace)).stdout;
  await expect
    .poll(status, { timeout: 60_000 })
    .toMatch(/node1 .*\n.*last printed: The disk is gone.\n.*node2 .*\n.*node3/);
});
