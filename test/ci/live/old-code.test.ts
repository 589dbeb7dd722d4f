import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('status and call name the nodes that run old code, until the command that they print restarts them', async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await dsc(['start', '1', '--runtime', 'process', '--yes', '--set', 'BACKOFF_MAX_MS=1234'], course);
  const oldCode = async () => json<StatusOutput>(await dsc(['status', '--json'], course)).oldCode;
  const call = async (node: string) => (await dsc(['call', node, 'GET', '/health'], course)).stderr;
  expect(await oldCode()).toEqual([]);

  await appendFile(join(course, 'typescript/messaging/retry.ts'), '// An edit.\n');
  await dsc(['chaos', 'restart', 'node2'], course);
  expect(await call('node1')).toMatch(/node1 is still running the code from before.*dsc start session-1/s);
  expect(await call('node2')).not.toContain('still running');
  const { stdout } = await dsc(['status'], course);
  expect(stdout).toContain('node1, node3 are still running');
  expect(stdout, 'a restart keeps the settings').toContain('--set BACKOFF_MAX_MS=1234');

  await dsc([.../dsc (start .*)/.exec(stdout)![1]!.split(' '), '--no-book'], course);
  expect(await oldCode()).toEqual([]);
});
