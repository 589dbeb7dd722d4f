/** What a start writes and keeps. quick/unit/course/workspace has the main cases. */
import { existsSync } from 'node:fs';
import { cp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { loadLesson, loadLessons } from '../../../src/course/lessons/sessions.ts';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace, projectName } from '../../../src/course/workspace/workspace.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { course } from '../../support/small-course.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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

test("the learner's code stays in the next session, without a solution next to it", async () => {
  const { start, read, write, workspace } = await course();
  await start(4);
  await write('typescript/store/replicated/write.ts', 'mine();\n');
  const written = await start(5);
  expect(written.created).toContain('typescript/store/replicated/acknowledge.ts');
  expect(written.updated).toEqual(['typescript/store/main.ts', 'typescript/store/replicated/vote.ts']);
  expect(written.backup).toBeUndefined();
  expect(await read('typescript/store/replicated/write.ts')).toBe('mine();\n');
  const files = ['acknowledge.ts', 'vote.ts', 'write.ts'];
  expect(await readdir(join(workspace, 'typescript/store/replicated'))).toEqual(files);
});

test("going back keeps the shared code of later systems, and a solution that's the same as ours", async () => {
  const { start, read, write } = await course();
  await start(4);
  await write('typescript/store/replicated/vote.ts', '// vote: solved\n');
  for (const session of [5, 4, 1]) await start(session);
  expect(await read('typescript/main.ts')).toBe('// main, second version\n');
  expect(await read('typescript/store/replicated/vote.ts')).toBe('// vote: solved\n');
  expect(await read('typescript/store/replicated/write.ts')).toContain('not implemented');
});

test('a Python folder can add TypeScript, and keeps what that needs when it goes back', async () => {
  const { start, read, workspace, source } = await course(['python']);
  await start(1);
  expect(await read('package.json')).not.toContain('ependencies');
  await scaffold(workspace, await loadLesson(1), ['typescript'], { source });
  await rm(join(workspace, 'node_modules'), { recursive: true });
  expect(await start(2)).toMatchObject({ backup: undefined });
  expect(await readdir(workspace)).toEqual(expect.arrayContaining(['node_modules', 'tsconfig.json']));
  expect(JSON.parse(await read('package.json')).dependencies).toHaveProperty('ws');
  expect(await read('.vscode/launch.json')).toMatch(/TypeScript.*Python/s);
  expect(await read('README.md')).toContain('`typescript/`, `python/`');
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
  const { stdout } = await execa(process.execPath, [join(workspace, 'run-dsc.js'), 'list', '--json'], {
    cwd: join(workspace, 'typescript/messaging'),
  });
  expect(JSON.parse(stdout)).toMatchObject({ workspace, session: 1 });
});

test('going back removes files only if they give away a later session, and the system is untouched', async () => {
  const workspace = await createWorkspace(await temporaryFolder(), ['typescript']);
  const start = async (session: number) => scaffold(workspace, await loadLesson(session), ['typescript']);
  const ofSession9 = join(workspace, 'typescript/consensus/replication.ts');
  await start(9);
  await start(8);
  expect(existsSync(ofSession9)).toBe(true);

  await start(10);
  await start(8);
  expect(existsSync(ofSession9)).toBe(false);

  await start(10);
  await writeFile(join(workspace, 'typescript/consensus/reads.ts'), '// mine', { flag: 'a' });
  await start(8);
  expect(existsSync(ofSession9)).toBe(true);
});

test("no session provides a file that's an exercise in a later one", async () => {
  const provided = new Set<string>();
  for (const { number, exercises } of await loadLessons()) {
    expect(exercises.filter(({ file }) => provided.has(`${file}.ts`))).toEqual([]);
    for (const path of (await solutionOf('typescript', number)).keys()) provided.add(path);
  }
});

const FOR_ASSISTANTS = ['.vscode/settings.json', 'AGENTS.md'];

async function assistantFilesIn(folder: string) {
  const files = Object.entries(await readTree(folder));
  return Object.fromEntries(files.filter(([path]) => FOR_ASSISTANTS.includes(path)));
}

test('a new folder turns off AI completions and asks for a tutor, unless the learner has such a file', async () => {
  const { workspace } = await course();
  const ours = await assistantFilesIn(workspace);
  expect(ours['.vscode/settings.json']).toContain('"editor.wordWrap": "on"');
  expect(ours['.vscode/settings.json']).toContain('"editor.inlineSuggest.enabled": false');
  expect(ours['AGENTS.md']).toContain('npx dsc hint');
  const own = await temporaryFolder();
  await writeTree(own, { 'AGENTS.md': 'mine' });
  await createWorkspace(own, ['python'], { fromScratch: true });
  expect(await assistantFilesIn(own)).toEqual({ ...ours, 'AGENTS.md': 'mine' });
});

test('once deleted, those files stay away: in another session, after an upgrade, and in a clone', async () => {
  const { start, workspace, source } = await course();
  await start(1);
  for (const path of [...FOR_ASSISTANTS, '.dsc', 'node_modules'])
    await rm(join(workspace, path), { recursive: true });
  const clone = join(await temporaryFolder(), 'clone');
  await cp(workspace, clone, { recursive: true });
  for (const folder of [workspace, clone]) {
    await updateProgress(folder, (progress) => {
      progress.dsc = { version: '0.0.1', from: 'unknown' };
    });
    await createWorkspace(folder, ['typescript']);
    await scaffold(folder, await loadLesson(2), ['typescript'], { source });
    expect(await assistantFilesIn(folder)).toEqual({});
  }
});

test.each([
  ['on-call/session-1', { incident: 'session-1' }],
  ['from-scratch', { fromScratch: true }],
])('%s gets those files as the learner has left them in the course folder', async (path, track) => {
  const { workspace, write } = await course();
  await rm(join(workspace, 'AGENTS.md'));
  await write('.vscode/settings.json', '{}');
  const inner = await createWorkspace(join(workspace, path), ['typescript'], track);
  expect(await assistantFilesIn(inner)).toEqual({ '.vscode/settings.json': '{}' });
});
