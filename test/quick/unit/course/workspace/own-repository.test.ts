import { existsSync } from 'node:fs';
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { protectFromGitClean } from '../../../../../src/course/workspace/own-repository.ts';
import { reset, scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { dsc } from '../../../../support/dsc.ts';
import { commit, git } from '../../../../support/learner.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

async function create(...path: string[]): Promise<string> {
  const workspace = await createWorkspace(join(...path), ['typescript']);
  await protectFromGitClean(workspace);
  return workspace;
}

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

test("dsc start says what it did, and commits only its own files, once, whatever the learner's settings are", async () => {
  const clone = await cloneOfDsc();
  const settings = '[user]\nuseConfigOnly = true\n[commit]\ngpgsign = true\n';
  await writeTree(clone, { gitconfig: settings, 'mine/diary.txt': '' });
  const start = (session: string) =>
    dsc(['start', session, '--empty', '--dir=mine'], clone, {
      GIT_CONFIG_GLOBAL: join(clone, 'gitconfig'),
    });
  expect((await start('1')).stdout).toContain('mine is now a git repository of its own');
  expect((await start('2')).stdout).not.toContain('git repository');
  const course = join(clone, 'mine');
  expect(await git(course, 'log', '--format=%s')).toBe('Start the course');
  expect(await git(course, 'ls-files', 'diary.txt', '*/main.ts')).toBe('messaging/main.ts');
  expect(await git(course, 'config', '--local', '--list')).not.toContain('user.');
  expect(await readFile(join(clone, 'gitconfig'), 'utf8')).toBe(settings);
});

test('a folder becomes a repository only once it is in a clone, and git clean in it spares code and backups', async () => {
  const lesson = await loadLesson(1);
  const elsewhere = await create(await temporaryFolder());
  await scaffold(elsewhere, lesson, ['typescript']);
  expect(isRepository(elsewhere)).toBe(false);
  const course = join(await cloneOfDsc(), 'dsc-course');
  await cp(elsewhere, course, { recursive: true });
  expect((await dsc(['verify', 'backoffMs'], course)).stderr).toContain('is now a git repository');
  expect((await reset(course, lesson)).backup).toBeDefined();
  expect(await git(course, 'clean', '-fd')).toBe('');
});

test('incidents and programs from scratch are committed with the course, whichever came first', async () => {
  const course = join(await cloneOfDsc(), 'dsc-course');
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
  const clone = await cloneOfDsc();
  vi.stubEnv('PATH', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(isRepository(await create(clone, 'dsc-course'))).toBe(false);
});

test('an empty repository becomes the course folder itself', async () => {
  const folder = await temporaryFolder();
  await git(folder, 'init');
  await dsc(['start', 'session-1', '--from-scratch', '--yes'], folder);
  expect(existsSync(join(folder, 'dsc.json'))).toBe(true);
});
