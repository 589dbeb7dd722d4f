import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const DSC = packagePath('bin', 'dsc.js');

test("verify leaves running nodes running, another session's nodes untouched, and stopped nodes stopped", async () => {
  const workspace = join(await temporaryFolder(), 'course');
  for (const session of ['session-2', 'session-1']) {
    await dsc(['start', session, '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  }
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const uptimes = async (): Promise<number[]> => {
    const { nodes } = json(await dsc(['status', '--json'], workspace));
    expect(nodes.map((node: any) => node.state.status)).toEqual(['running', 'running', 'running']);
    return nodes.map((node: any) => node.health.uptimeMs);
  };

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
