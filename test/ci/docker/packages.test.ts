import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { FRAMEWORKS, type Framework, writeProgram } from '../../support/frameworks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function courseWith(name: Framework): Promise<string> {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await writeProgram(name, course, 'docker');
  return course;
}

const verify = (course: string) => dsc(['verify', 'listens,health', '--live'], course);

test('in Docker, the printed fix for a missing npm package works', async () => {
  const cwd = await courseWith('express');
  for (const _ of FRAMEWORKS.express.packages) {
    const { stdout } = await verify(cwd);
    const [fix = ''] = /npm install .*/.exec(stdout) ?? [];
    expect(fix, stdout).not.toBe('');
    await execa(fix, { cwd, shell: true });
  }
  expect(await verify(cwd)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('runtime docker') });
});

test('so does the one for a Python package', async () => {
  const cwd = await courseWith('fastapi');
  const [, list = ''] = /add its package to (\S+),/.exec((await verify(cwd)).stdout) ?? [];
  await appendFile(join(cwd, list), FRAMEWORKS.fastapi.packages.join('\n'));
  expect(await verify(cwd)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('runtime docker') });
});
