/** Ordinary damage to a machine, or to an installation from the tarball, is never called a bug in dsc. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { madeOnce } from '../../support/made-once.ts';
import { packedTarball } from '../../support/tarball.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function install(folder: string): Promise<void> {
  await writeFile(join(folder, 'package.json'), '{}');
  await execa({ cwd: folder })`npm install --ignore-scripts dsc@file:${await packedTarball()}`;
}

/** @param damage a line for bash, which runs in a copy of `node_modules` before each command */
async function brokenBy(damage: string) {
  const folder = await temporaryFolder();
  await execa`cp -R ${join(await madeOnce('installed', install), 'node_modules')} ${folder}`;
  const course = await courseIn(await temporaryFolder(), '1');
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const program = join(folder, 'node_modules/dsc/bin/dsc.js');
  const options = {
    cwd: join(folder, 'node_modules'),
    env: TEST_ENVIRONMENT,
    all: true,
    reject: false,
  } as const;
  return async (words: string) => {
    const script = `${damage}; cd '${course}'; exec '${process.execPath}' '${program}' ${words}`;
    const { exitCode, all } = await execa('bash', ['--norc', '-c', script], { ...options, stdin: 'ignore' });
    return { exitCode, text: all.replace(/\s+/g, ' ') };
  };
}

test('doctor finds nothing wrong with a new installation', async () => {
  const run = await brokenBy('true');
  expect((await run('doctor')).text).not.toContain('Problem');
});

test.for([
  ['the packages are from another operating system', 'rm -rf @esbuild', "esbuild doesn't work"],
  ["a program isn't executable", 'chmod -x @esbuild/*/bin/esbuild', "esbuild doesn't work"],
  ['a file is gone', 'rm -rf dsc/compose/00-messages', "isn't completely installed"],
  ['a file is cut off', "echo '(' >dsc/dist/bundle/worker.js", "isn't completely installed"],
  ['the main file is cut off', "echo '(' >dsc/dist/bundle/dsc.script.js", 'install dsc again'],
  ['few files may be open', 'ulimit -n 30', /limits are too low|too many open files/],
  ['no file may grow', 'ulimit -f 0', 'limits the size of files'],
] as const)('if %s, doctor and verify say so, and start is no worse', async ([, damage, sentence]) => {
  const run = await brokenBy(damage);
  const explained = { exitCode: ExitCode.environment, text: expect.stringMatching(sentence) };
  expect(await run('doctor')).toEqual(explained);
  expect(await run('verify')).toEqual(explained);
  const started = await run('start --yes --runtime process --no-book');
  if (started.exitCode !== ExitCode.ok) expect(started).toEqual(explained);
});
