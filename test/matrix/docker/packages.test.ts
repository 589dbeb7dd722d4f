import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { courseWith, FRAMEWORKS } from '../../support/frameworks.ts';

const verify = (course: string) => dsc(['verify', 'listens,health', '--live'], course);

test('in Docker, the printed fix for a missing npm package works', async () => {
  const cwd = await courseWith('express', 'docker');
  for (const _ of FRAMEWORKS.express.packages) {
    const { stdout } = await verify(cwd);
    const [fix = ''] = /npm install .*/.exec(stdout) ?? [];
    expect(fix, stdout).not.toBe('');
    await execa(fix, { cwd, shell: true });
  }
  expect(await verify(cwd)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('runtime docker') });
});

test('so does the one for a Python package', async () => {
  const cwd = await courseWith('fastapi', 'docker');
  const [, list = ''] = /add its package to (\S+),/.exec((await verify(cwd)).stdout) ?? [];
  await appendFile(join(cwd, list), FRAMEWORKS.fastapi.packages.join('\n'));
  expect(await verify(cwd)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('runtime docker') });
});
