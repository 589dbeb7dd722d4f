import { existsSync } from 'node:fs';
import { cp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { completeWorkspace, scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { commit, git } from '../../support/learner.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const create = (...path: string[]) => createWorkspace(join(...path), ['typescript']);
const isRepository = (folder: string) => existsSync(join(folder, '.git'));

async function repositoryWith(files: Record<string, string>): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, files);
  await commit(folder);
  return folder;
}

async function cloneOfDsc(): Promise<string> {
  return repositoryWith({
    '.gitignore': await readFile(packagePath('.gitignore'), 'utf8'),
    'bin/dsc.js': '',
  });
}

async function survivesCleaning(repository: string, workspace: string): Promise<boolean> {
  await git(repository, 'clean', '-xdf');
  return existsSync(join(workspace, 'dsc.json'));
}

test.each(['dsc-course', 'mine', 'dsc-course/from-scratch', 'on-call/session-4'])(
  "git clean in dsc's clone leaves %s alone",
  async (path) => {
    const clone = await cloneOfDsc();
    expect(await survivesCleaning(clone, await create(clone, path))).toBe(true);
  },
);

test("git clean leaves a folder alone that the learner's repository ignores", async () => {
  const notes = await repositoryWith({ '.gitignore': 'scratch/' });
  expect(await survivesCleaning(notes, await create(notes, 'scratch/course'))).toBe(true);
});

test('an older folder in the clone becomes a repository when its code is checked, and one elsewhere stays as it is', async () => {
  const lesson = await loadLesson(1);
  const older = await create(await temporaryFolder());
  await scaffold(older, lesson, ['typescript']);
  await rm(join(older, '.git'), { recursive: true });
  const [clone, elsewhere] = [await cloneOfDsc(), await temporaryFolder()];
  for (const copy of [join(clone, 'dsc-course'), elsewhere]) {
    await cp(older, copy, { recursive: true });
    await completeWorkspace(copy, lesson);
  }
  expect(await survivesCleaning(clone, join(clone, 'dsc-course'))).toBe(true);
  expect(isRepository(elsewhere)).toBe(false);
});

test('incidents and programs from scratch are committed with the course, whichever came first', async () => {
  const course = join(await temporaryFolder(), 'dsc-course');
  for (const path of ['from-scratch', '.', 'on-call/session-4']) await create(course, path);
  expect(isRepository(course)).toBe(true);
  await commit(course);
  expect((await git(course, 'ls-files', '*dsc.json')).split('\n')).toHaveLength(3);
});

test("a folder in the learner's own repository stays part of it", async () => {
  const homework = await repositoryWith({ 'README.md': '' });
  expect(isRepository(await create(homework, 'course'))).toBe(false);
});

test("so does one that's committed in a fork of dsc", async () => {
  const fork = await cloneOfDsc();
  await writeTree(fork, { 'dsc-course/notes.md': '' });
  await git(fork, 'add', '--force', 'dsc-course');
  expect(isRepository(await create(fork, 'dsc-course'))).toBe(false);
});

test('without git, a course folder is an ordinary one', async () => {
  vi.stubEnv('PATH', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(isRepository(await create(await temporaryFolder()))).toBe(false);
});
