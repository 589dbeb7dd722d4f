import { existsSync } from 'node:fs';
import { readdir, readFile, symlink, utimes, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { Stack } from '../../../src/stack/stack.ts';
import { COMPILED_PROGRAM, COMPILER_ERROR } from '../../support/compiled-program.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { writeSmallCluster } from '../../support/small-cluster.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function compiled(files: Record<string, string> = {}) {
  const folder = await temporaryFolder();
  const { composeFile } = await writeSmallCluster(folder);
  const [code, home, log] = [join(folder, 'code'), join(folder, 'home'), join(folder, 'builds')];
  await writeTree(code, { ...COMPILED_PROGRAM, ...files });
  vi.stubEnv('BUILDS', log);
  onTestFinished(() => void vi.unstubAllEnvs());
  const create = async (signal?: AbortSignal) => {
    const runtime = () => new ProcessRuntime(home);
    const variables = { COMPOSE_PROJECT_NAME: 'compiled' };
    const stack = await Stack.create({ home, composeFile, variables, runtime, report() {}, signal });
    onTestFinished(() => stack.remove());
    return stack;
  };
  const builds = async () => (await readFile(log, 'utf8').catch(() => '')).split('\n').length - 1;
  return { code, home, create, builds };
}

test('code is built once for each change, in a copy, and old builds are removed', async () => {
  const { code, home, create, builds } = await compiled();
  vi.stubEnv('GOCACHE', '/somewhere');
  await (await create()).remove();
  const stack = await create();
  await stack.run(stack.services);
  expect(await stack.health('node2', 20_000)).toMatchObject({ source: 'one', cache: '/somewhere' });
  await writeFile(join(code, 'source.txt~'), 'a backup');
  await stack.prepare(() => {});
  expect(await builds()).toBe(1);
  for (const source of ['two', 'three']) {
    await writeFile(join(code, 'source.txt'), source);
    await stack.prepare(() => {});
  }
  await stack.restart('node2');
  expect(await stack.health('node2', 20_000)).toMatchObject({ source: 'three' });
  expect([await builds(), existsSync(join(code, 'server.cjs'))]).toEqual([3, false]);
  const kept = await readdir(join(home, 'build'), { recursive: true });
  // Two builds, and the folder in which they were made.
  expect(kept.filter((path) => path.endsWith('server.cjs'))).toHaveLength(3);
});

test('as in Docker, a build can count on not finding its earlier output', async () => {
  const compile = `for (const folder of ['obj', 'src/obj']) require('fs').mkdirSync(folder);${COMPILED_PROGRAM['compile.cjs']}`;
  const { code, create, builds } = await compiled({ 'compile.cjs': compile, 'src/a.c': '' });
  const stack = await create();
  await writeFile(join(code, 'source.txt'), 'two');
  await stack.prepare(() => {});
  expect(await builds()).toBe(2);
});

test("a compiler's error is the learner's, and is shown as it is", async () => {
  await expect((await compiled({ 'source.txt': 'wrong' })).create()).rejects.toMatchObject(COMPILER_ERROR);
});

test("a missing compiler is the machine's fault", async () => {
  const files = { 'program.json': '{ "build": ["no-such-compiler"], "start": ["./server"] }' };
  const error = {
    code: 'program-missing',
    exitCode: 3,
    message: expect.stringContaining('no-such-compiler'),
  };
  await expect((await compiled(files)).create()).rejects.toMatchObject(error);
});

test("so is a compiler that the user isn't allowed to run", async () => {
  const tools = await temporaryFolder();
  await writeFile(join(tools, 'private-compiler'), '', { mode: 0o600 });
  const { create } = await compiled({
    'program.json': '{ "build": ["private-compiler"], "start": ["./server"] }',
  });
  vi.stubEnv('PATH', process.env.PATH + delimiter + tools);
  await expect(create()).rejects.toMatchObject({ code: 'program-missing' });
});

test("a program that was compiled by hand doesn't stand in for one that the build fails to make", async () => {
  const commands = '{ "build": ["node", "compile.cjs"], "start": ["./server"] }';
  const { create } = await compiled({ 'program.json': commands, server: '\x7fELF', 'server.exe': '' });
  await expect(create()).rejects.toThrow("node1 runs ./server, but there's no such file.");
});

test('make can tell that what was built by hand is out of date', async () => {
  const { code, create } = await compiled({
    'program.json': '{ "build": ["make"], "start": ["node", "was-built.cjs"] }',
    Makefile: 'was-built.cjs: source.txt\n\tnode compile.cjs && mv server.cjs $@',
    'was-built.cjs': 'stale',
  });
  await utimes(join(code, 'was-built.cjs'), 1, 1);
  const stack = await create();
  for (const source of ['one', 'two']) {
    await writeFile(join(code, 'source.txt'), source);
    await stack.prepare(() => {});
    await stack.restart('node1');
    expect(await stack.health('node1', 20_000)).toMatchObject({ source });
  }
});

test("an error in a built program points to the learner's own file", async () => {
  const commands = '{ "build": ["node", "compile.cjs"], "start": ["node", "main.ts"] }';
  const { create } = await compiled({ 'program.json': commands, 'main.ts': "import './other.ts';" });
  await expect((await create()).run(['node1'])).rejects.toMatchObject({
    failures: [{ error: { place: { name: 'code/main.ts', line: 1 } } }],
  });
});

test('hidden files, numbered ones, and those in linked folders are part of a build', async () => {
  const { code, create, builds } = await compiled();
  await symlink(await temporaryFolder(), join(code, 'shared'), 'junction');
  const stack = await create();
  for (const name of ['.flags', '001', 'shared/more.txt']) {
    await writeFile(join(code, name), '');
    await stack.prepare(() => {});
  }
  expect(await builds()).toBe(4);
});

test("an interrupted build ends, and doesn't count as done", async () => {
  const { create, builds } = await compiled({ 'source.txt': 'endless' });
  for (const count of [1, 2]) {
    const interruption = new AbortController();
    const creating = create(interruption.signal).catch((error: unknown) => error);
    await expect.poll(builds).toBe(count);
    interruption.abort();
    expect(await creating).toBe(interruption.signal.reason);
  }
});
