import { existsSync } from 'node:fs';
import { cp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../../src/course/derive/derive-tree.ts';
import type { AnyLanguage, Language } from '../../../../../src/course/lessons/languages.ts';
import { loadLesson, loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { readProgress, updateProgress } from '../../../../../src/course/workspace/progress.ts';
import { completeWorkspace, reset, scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { createWorkspace, projectName } from '../../../../../src/course/workspace/workspace.ts';
import { readTree, SOURCE, writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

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
  expect(written).toMatchObject({ updated: [], kept: [], backup: undefined });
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
  expect(written).toMatchObject({ created: [], updated: [], backup: undefined });
  expect(await read('typescript/messaging/retry.ts')).toBe('// mine\n');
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

test("a provided file that can't be merged is replaced, and the learner's goes to a backup", async () => {
  const { start, read, write } = await course();
  await start(1);
  await write('typescript/main.ts', '// main, with my logging\n');
  expect((await start(1)).kept).toContain('typescript/main.ts');
  const { replaced, backup } = await start(2);
  expect(replaced).toEqual(['typescript/main.ts']);
  expect(await read('typescript/main.ts')).toBe('// main, second version\n');
  expect(await read(`${backup}/typescript/main.ts`)).toBe('// main, with my logging\n');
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

test("a repository's own README stays, and its .gitignore gets our lines", async () => {
  const { start, read, workspace } = await course();
  await writeTree(workspace, { '.gitignore': 'secrets', 'README.md': 'mine' });
  await start(1);
  expect(await read('README.md')).toBe('mine');
  expect(await read('.gitignore')).toMatch(/^secrets\n.*\n\.dsc\/\n/s);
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

test.each<[AnyLanguage, 'guided' | 'from scratch', string[]]>([
  ['typescript', 'guided', ['node_modules/ws', 'tsconfig.json']],
  ['python', 'guided', ['pyproject.toml']],
  ['python', 'from scratch', ['pyproject.toml']],
  ['go', 'from scratch', []],
])(
  'a folder in %s, %s, has only what that needs, and its README says what that is',
  async (language, track, needed) => {
    const workspace = await createWorkspace(await temporaryFolder(), ['typescript'], {
      fromScratch: track !== 'guided',
    });
    const lesson = await loadLesson(1);
    await scaffold(workspace, lesson, [language]);
    await completeWorkspace(workspace, lesson);
    const present = (await readdir(workspace)).filter((name) => !['.git', 'README.md'].includes(name)).sort();
    const possible = ['node_modules/ws', 'tsconfig.json', 'pyproject.toml'];
    expect(possible.filter((path) => existsSync(join(workspace, path)))).toEqual(needed);
    const readme = await readFile(join(workspace, 'README.md'), 'utf8');
    const listed = readme.match(/(?<=^\| (`\S+`, )*`)[\w.-]+(?=\/?`)/gm)!;
    // `dsc start` creates the .venv next.
    expect(listed.filter((name) => name !== '.venv').sort()).toEqual(present);
  },
);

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

test("an upgrade reaches every system and language, and merges into the learner's files", async () => {
  const { start, read, write, workspace, source } = await course();
  const release = (name: string) =>
    writeTree(source, {
      'python/solutions/Dockerfile': `FROM ${name}\nCOPY . .\n`,
      'solutions/messaging/retry.ts': `${name}();\n\n${SOURCE['solutions/messaging/retry.ts']}`,
    });
  await release('older');
  await start(1);
  await scaffold(workspace, await loadLesson(2), ['python'], { source });
  await writeTree(workspace, { 'python/workqueue/broker.py': '' });
  await write('python/Dockerfile', 'FROM older\nCOPY . .\nENV MINE=1\n');
  await write('typescript/messaging/retry.ts', 'older();\n\nmine();\n');
  await updateProgress(workspace, (progress) => {
    progress.dsc = { version: '0.0.1', from: 'unknown' };
  });
  await release('newer');
  await start(4);
  expect(await read('python/Dockerfile')).toBe('FROM newer\nCOPY . .\nENV MINE=1\n');
  expect(await read('typescript/messaging/retry.ts')).toBe('newer();\n\nmine();\n');
});

test("no session provides a file that's an exercise in a later one", async () => {
  const provided = new Set<string>();
  for (const { number, exercises } of await loadLessons()) {
    expect(exercises.filter(({ file }) => provided.has(`${file}.ts`))).toEqual([]);
    for (const path of (await solutionOf('typescript', number)).keys()) provided.add(path);
  }
});

test("reset moves only the session's exercises to a dated backup, and writes their starters again", async () => {
  const { start, reset, read, workspace } = await course();
  await start(5);
  const own = 'typescript/store/replicated/acknowledge.ts';
  const others = {
    'typescript/store/replicated/vote.ts': 'mine();\n',
    'typescript/store/notes.ts': '// mine\n',
  };
  await writeTree(workspace, { ...others, [own]: 'mine();\n' });
  const { backup } = await reset(5);
  expect(backup).toMatch(/^backups\/\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d/);
  expect(await readTree(join(workspace, backup!))).toEqual({ [own]: 'mine();\n' });
  expect(await read(own)).toContain('not implemented: acknowledge');
  expect(await readTree(workspace)).toMatchObject(others);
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
