import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import type { Language } from '../../src/course/lessons/languages.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { readProgress } from '../../src/course/workspace/progress.ts';
import { reset, scaffold } from '../../src/course/workspace/scaffold.ts';
import { createWorkspace, projectName } from '../../src/course/workspace/workspace.ts';
import { readTree, SOURCE, writeTree } from '../support/course-fixture.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

async function course(languages: Language[] = ['typescript']) {
  const source = await temporaryFolder();
  await writeTree(source, SOURCE);
  const workspace = await createWorkspace(join(await temporaryFolder(), 'mine'), languages);
  return {
    source,
    workspace,
    read: (path: string) => readFile(join(workspace, path), 'utf8'),
    write: (path: string, text: string) => writeFile(join(workspace, path), text),
    start: async (session: number, options: { fresh?: boolean } = {}) =>
      scaffold(workspace, await loadLesson(session), languages, { source, ...options }),
    reset: async (session: number) => reset(workspace, await loadLesson(session), { source }),
  };
}

test('the first start writes the starter, the Compose file, and the editor settings', async () => {
  const { start, read, workspace } = await course();
  const written = await start(1);
  expect(written).toMatchObject({ updated: [], kept: [], beside: [] });
  expect(written.created).toContain('typescript/messaging/retry.ts');
  expect(await read('typescript/messaging/retry.ts')).toContain('not implemented: backoff');
  expect(await read('compose/00-messages/docker-compose.yml')).toBe(
    SOURCE['compose/00-messages/docker-compose.yml'],
  );
  expect(JSON.parse(await read('package.json'))).toMatchObject({ private: true, type: 'module' });
  expect((await readProgress(workspace)).session).toBe(1);
  expect(await readdir(workspace)).not.toContain('python');
});

test("the Compose file's .env says where each service's code is", async () => {
  const { start, read, workspace } = await course(['typescript', 'python']);
  await start(1);
  const name = projectName(workspace, 'messaging');
  expect(name).toMatch(/^dsc-[0-9a-f]{8}-messaging$/);
  expect((await read('compose/00-messages/.env')).split('\n')).toEqual([
    expect.stringMatching(/^#/),
    `COMPOSE_PROJECT_NAME=${name}`,
    'NODE1_CODE=../../typescript',
    'NODE2_CODE=../../python',
    'NODE3_CODE=../../python',
    '',
  ]);
});

test("a learner's own lines in .env survive", async () => {
  const { start, read, write } = await course();
  await start(2);
  await write('compose/01-queue/.env', 'BROKER_CODE=old\nLEASE_MS=100\n');
  await start(2);
  const text = await read('compose/01-queue/.env');
  expect(text).toContain('BROKER_CODE=../../typescript\n');
  expect(text).toContain('LEASE_MS=100\n');
  expect(text).not.toContain('BANK_CODE');
});

test("the learner's code is kept when the session is started again", async () => {
  const { start, read, write } = await course();
  await start(1);
  await write('typescript/messaging/retry.ts', '// mine\n');
  const written = await start(1);
  expect(written).toMatchObject({ created: [], updated: [], beside: [] });
  expect(await read('typescript/messaging/retry.ts')).toBe('// mine\n');
});

test("the learner's code stays in the next session, without a solution next to it", async () => {
  const { start, read, write, workspace } = await course();
  await start(4);
  await write('typescript/store/replicated/write.ts', '// mine\n');
  const written = await start(5);
  expect(written.created).toContain('typescript/store/replicated/acknowledge.ts');
  expect(written.updated).toEqual(['typescript/store/main.ts', 'typescript/store/replicated/vote.ts']);
  expect(written.beside).toEqual([]);
  expect(await read('typescript/store/replicated/write.ts')).toBe('// mine\n');
  const files = ['acknowledge.ts', 'vote.ts', 'write.ts'];
  expect(await readdir(join(workspace, 'typescript/store/replicated'))).toEqual(files);
});

test('if the learner and the course both changed a file, the new version is put next to it, once', async () => {
  const { start, read, write } = await course();
  await start(1);
  await write('typescript/main.ts', '// main, with my logging\n');
  expect((await start(2)).beside).toEqual([
    { file: 'typescript/main.ts', newFile: 'typescript/main.new.ts' },
  ]);
  expect(await read('typescript/main.ts')).toBe('// main, with my logging\n');
  expect(await read('typescript/main.new.ts')).toBe('// main, second version\n');
  expect((await start(2)).beside).toEqual([]);
});

test('a file that was there before dsc is never overwritten', async () => {
  const { start, read, workspace } = await course();
  await writeTree(workspace, { 'typescript/shared/trace.ts': '// mine\n', 'README.md': 'mine' });
  const written = await start(1);
  expect(written.beside.map(({ newFile }) => newFile)).toEqual([
    'typescript/shared/trace.new.ts',
    'README.new.md',
  ]);
  expect(await read('typescript/shared/trace.ts')).toBe('// mine\n');
  expect(await read('README.md')).toBe('mine');
});

test("a new version next to a file isn't overwritten, either", async () => {
  const { start, read, workspace } = await course();
  await writeTree(workspace, { 'README.md': 'mine', 'README.new.md': 'mine too' });
  const written = await start(1);
  expect(written.beside).toEqual([{ file: 'README.md', newFile: 'README.new-2.md' }]);
  expect(await read('README.new.md')).toBe('mine too');
});

test("reset moves the system's files to a dated backup and writes the starter again", async () => {
  const { start, reset, read, write, workspace } = await course();
  await start(1);
  await write('typescript/messaging/retry.ts', '// mine, of session 1\n');
  await start(2);
  await write('typescript/workqueue/broker.ts', '// mine\n');
  await write('typescript/workqueue/notes.ts', '// my own file\n');
  await write('typescript/main.ts', '// broken\n');
  const { backup } = await reset(2);
  expect(backup).toMatch(/^backups\/\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d/);
  expect(await readTree(join(workspace, backup!))).toEqual({
    'typescript/main.ts': '// broken\n',
    'typescript/workqueue/broker.ts': '// mine\n',
    'typescript/workqueue/main.ts': SOURCE['solutions/workqueue/main.ts'],
    'typescript/workqueue/notes.ts': '// my own file\n',
  });
  expect(await readdir(join(workspace, 'typescript/workqueue'))).toEqual(['broker.ts', 'main.ts']);
  expect(await read('typescript/workqueue/broker.ts')).toContain('not implemented: lease');
  expect(await read('typescript/main.ts')).toBe('// main, second version\n');
  expect(await read('typescript/messaging/retry.ts')).toBe('// mine, of session 1\n');
});

test('a fresh start does the same, and two within a second get separate backups', async () => {
  const { start, write } = await course();
  await start(1);
  const backups = new Set<string | undefined>();
  for (const round of [1, 2, 3]) {
    await write('typescript/messaging/retry.ts', `// mine ${round}\n`);
    backups.add((await start(1, { fresh: true })).backup);
  }
  expect(backups.size).toBe(3);
  expect(backups).not.toContain(undefined);
});

test("node_modules has Node's types, and the dsc command works anywhere in the workspace", async () => {
  const { start, workspace } = await course();
  await start(1);
  for (const name of ['@types/node', 'undici-types']) {
    await expect(stat(join(workspace, 'node_modules', name, 'package.json'))).resolves.toBeTruthy();
  }
  const { stdout } = await execa(process.execPath, [join(workspace, 'run-dsc.js'), 'progress', '--json'], {
    cwd: join(workspace, 'typescript/messaging'),
  });
  expect(JSON.parse(stdout)).toMatchObject({ workspace, session: 1 });
});
