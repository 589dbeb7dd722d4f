import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('commands say if the nodes run old code or our solution, and how to change that', async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await dsc(['start', '1', '--runtime', 'process', '--yes', '--set', 'BACKOFF_MAX_MS=1234'], course);
  const oldCode = async () => json<StatusOutput>(await dsc(['status', '--json'], course)).oldCode;
  const call = async (node: string) => (await dsc(['call', node, 'GET', '/health'], course)).stderr;
  expect(await oldCode()).toEqual([]);

  await appendFile(join(course, 'typescript/messaging/retry.ts'), '// An edit.\n');
  await dsc(['chaos', 'restart', 'node2'], course);
  expect(await call('node1')).toMatch(/node1 and node3 don't have your last edit.*forgets its inbox/s);
  expect(await call('node2')).not.toContain('last edit');
  const { stdout } = await dsc(['status'], course);
  expect(stdout, 'a restart keeps the settings').toContain('Settings of all nodes: BACKOFF_MAX_MS=1234');

  await dsc(/dsc (chaos restart .*)/.exec(stdout)![1]!.split(' '), course);
  expect(await oldCode()).toEqual([]);

  await dsc(['start', '1', '--solution'], course);
  for (const command of ['status', 'call node1 GET /health', 'chaos heal']) {
    const { stdout, stderr } = await dsc(command.split(' '), course);
    expect(stdout + stderr).toContain('The nodes run our solution. To run your code: dsc start session-1');
    expect(stdout).not.toContain('Settings');
  }
});
