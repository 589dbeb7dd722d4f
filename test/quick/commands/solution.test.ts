import { existsSync } from 'node:fs';
import { appendFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { replaceIn } from '../../support/checkout.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("notes in the solution's folder are never lost, and --diff writes nothing", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await dsc(['solution'], course);
  const folder = join(course, '.dsc/solution/session-01');
  const ours = await readTree(folder);
  const notes = { 'notes.md': 'new', 'typescript/main.ts': 'edited' };
  await writeTree(folder, notes);
  expect((await dsc(['solution', '--diff'], course)).stdout).toContain('retry.ts (yours)');
  expect(await readTree(folder)).toEqual({ ...ours, ...notes });

  const [backup = ''] = /backups\S+/.exec((await dsc(['solution'], course)).stdout) ?? [];
  expect(await readTree(folder)).toEqual({ ...ours, 'notes.md': 'new' });
  expect(Object.values(await readTree(join(course, backup, '.dsc')))).toEqual(['edited']);
});

test("a diff for an earlier session leaves out the provided code, which isn't the learner's", async () => {
  const course = await courseIn(await temporaryFolder(), '7');
  const { stdout } = await dsc(['solution', '6', '--diff'], course);
  const names = ['heartbeat', 'on-close', 'publish', 'rooms'];
  expect(stdout.match(/[\w-]+(?=\.ts \(yours\))/g)).toEqual(names);
});

test('solution writes the session and the language that are named, and nothing else', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const { stdout } = await dsc(['solution', '2', '--lang', 'py'], course);
  expect(stdout).toContain('The solution for session 2 is in .dsc/solution/session-02');
  const folder = join(course, '.dsc/solution/session-02');
  expect(await readdir(folder)).toEqual(['python']);
  expect(existsSync(join(folder, 'python/workqueue/broker.py'))).toBe(true);
});

test("--diff ignores Windows line endings, and shows a provided file that's been edited", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  await replaceIn(join(course, 'typescript/messaging/retry.ts'), /\n/g, '\r\n');
  await appendFile(join(course, 'typescript/messaging/node.ts'), '// mine\n');
  const { stdout } = await dsc(['solution', '--diff', '--out', 'ours'], course);
  expect(stdout).not.toContain('retry.ts (yours)');
  expect(stdout).toMatch(/node\.ts \(yours\).*\n-\/\/ mine/s);
  expect(existsSync(join(course, 'ours/typescript/messaging/retry.ts'))).toBe(true);
});

test('a program from scratch has no diff', async () => {
  const course = await courseIn(await temporaryFolder(), '1', '--from-scratch', '--lang', 'ts');
  const { exitCode, stderr } = await dsc(['solution', '--diff'], course);
  expect(exitCode).toBe(2);
  expect(stderr).toContain('your own design');
});
