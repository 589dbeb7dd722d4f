import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { firstToExplain } from '../../../src/verify/result.ts';
import { replaceIn } from '../../support/checkout.ts';
import { checksPassed, checksPassedHere, SESSION, VERIFY } from '../../support/checks-passed.ts';
import { COMPILED_PROGRAM } from '../../support/compiled-program.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { COMPILED_WITH_TSC } from '../../support/programs.ts';
import { installWine, startCourse, type WindowsCourse, type Wine } from '../../support/wine.ts';

let wine: Wine;

beforeAll(async () => {
  wine = await installWine();
  return wine.remove;
}, 600_000);

/** @param contents a module that imports dsc's sources */
async function runOnWindows(contents: string) {
  // It finds koffi, and the package's root, from inside the installed dsc.
  const outfile = join(wine.drive, 'node_modules/dsc/src/machine/start.mjs');
  await build({
    stdin: { contents, resolveDir: packagePath() },
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
  });
  return wine.node(['start.mjs'], dirname(outfile));
}

test('on Windows, a background program outlives a killed dsc only once it was released', async () => {
  const contents = `
    import { startInBackground } from './src/machine/processes/processes.ts';
    const command = ['C:/python/python.exe', '-c', 'import time; time.sleep(600)'];
    const [kept, lost] = [1, 2].map(() => startInBackground(command, 2, { env: process.env }));
    kept.release();
    console.log(kept.child.pid, lost.child.pid);
    process.kill(process.pid, 'SIGKILL');`;
  const { stdout, stderr } = await runOnWindows(contents);
  const [kept, lost] = stdout.trim().split(' ');
  expect(lost, stderr).toBeDefined();
  const signal = async (pid: string | undefined, number: number) =>
    (await wine.node(['-e', `process.kill(${pid}, ${number})`], wine.drive)).stderr;
  await expect.poll(() => signal(lost, 0)).toContain('ESRCH');
  expect(await signal(kept, 9)).toBe('');
});

test("on Windows, the loop's watcher reports a save, but not what programs write", async () => {
  const contents = `
    import { mkdirSync, writeFileSync } from 'node:fs';
    import { join, relative, resolve } from 'node:path';
    import { watchFolders } from './src/cli/loop/watch-folders.ts';
    const folder = resolve('watched');
    const names = ['__pycache__/retry.pyc', '.mypy_cache/a.json', 'target/out.rs', 'messaging/retry.py'];
    const writeAll = (text) => names.forEach((name) => writeFileSync(join(folder, name), text));
    for (const name of names) mkdirSync(join(folder, name, '..'), { recursive: true });
    writeAll('before');
    const changed = (files) => {
      console.log(JSON.stringify(files.map((file) => relative(folder, file))));
      void watching.close();
    };
    const watching = await watchFolders([folder], { changed, polls: console.error });
    writeAll('afterward');`;
  const { stdout, stderr } = await runOnWindows(contents);
  expect(stdout.trim(), stderr).toBe(JSON.stringify(['messaging\\retry.py']));
});

describe('on Windows, a course in TypeScript', () => {
  let course: string;
  let dsc: WindowsCourse['dsc'];
  beforeAll(async () => {
    ({ course, dsc } = await startCourse(wine, SESSION, 'ts'));
  });

  test('fails before anything is written', async () => {
    const { verdict, results } = json(await dsc(...VERIFY)) as VerifyResult;
    expect([verdict, outcomeAs('to-write', results[0]).name]).toEqual(['fail', 'enqueue']);
  });

  test('passes as many checks as on Linux once it is', async () => {
    await writeSolution(course, SESSION);
    expect(checksPassed(await dsc(...VERIFY))).toEqual(await checksPassedHere());
  });

  test('has nodes that can be paused, slowed down, killed, and healed', async () => {
    const broker = async () => json<StatusOutput>(await dsc('status', '--json')).nodes[0]!;
    const health = async () => (await broker()).health;
    expect((await broker()).state, (await dsc('logs', 'broker')).stdout).toEqual({ status: 'running' });
    await dsc('chaos', 'pause', 'broker');
    expect((await broker()).state).toEqual({ status: 'paused' });
    const asked = fetch(`${(await broker()).url}/health`, { signal: AbortSignal.timeout(1_000) });
    await expect(asked).rejects.toThrow('timeout');
    await dsc('chaos', 'heal');
    await dsc('chaos', 'slow', 'broker', '50%');
    expect((await broker()).state).toEqual({ status: 'running' });
    await dsc('chaos', 'heal');
    await expect.poll(health).toBeDefined();
    await dsc('chaos', 'kill-leader');
    expect((await broker()).state.status).toBe('exited');
    await dsc('chaos', 'restart', 'broker');
    await expect.poll(health).toBeDefined();
  });

  test('is shown the line of a syntax error', async () => {
    await replaceIn(join(course, 'typescript/workqueue/broker.ts'), /^/, 'const = 1;\n');
    const { results } = json(await dsc(...VERIFY)) as VerifyResult;
    const [first] = outcomeAs('not-started', firstToExplain(results)).nodes;
    expect(first?.error?.place).toMatchObject({ name: 'typescript/workqueue/broker.ts', line: 1 });
  });

  test('stops while the book follows its logs, and leaves no process behind', async () => {
    await writeSolution(course, SESSION);
    const started = await dsc('start', String(SESSION));
    expect(started.exitCode, started.stderr).toBe(0);
    const [book] = /http:\/\/127\.0\.0\.1:\d+\/[\w-]{16}/.exec(started.stdout)!;
    const events = (await fetch(`${book}/panel/events`)).body!.pipeThrough(new TextDecoderStream());
    for await (const text of events.values({ preventCancel: true })) if (text.includes('"type":"log"')) break;
    expect(await wine.programs()).toContain('node.exe');
    expect(await dsc('stop')).toMatchObject({ exitCode: 0 });
    await expect.poll(wine.programs).not.toContain('node.exe');
  });
});

test('on Windows, a course in Python is shown the line of an endless loop, and leaves no process behind', async () => {
  const { course, dsc } = await startCourse(wine, SESSION, 'py');
  expect(existsSync(join(course, '.venv/Lib/site-packages/dsc.pth'))).toBe(true);
  await writeSolution(course, SESSION);
  await replaceIn(
    join(course, 'python/workqueue/broker.py'),
    /( +)entry = known or/,
    '$1while True: pass\n$&',
  );
  const [endless] = (json(await dsc(...VERIFY, '--only', 'enqueue')) as VerifyResult).results;
  expect(outcomeAs('wrong-function', endless).seen).toMatch(/workqueue\/broker\.py:\d+/);
  await dsc('stop');
  await expect.poll(wine.programs).not.toContain('pythonw.exe');
});

test('on Windows, a program from scratch is built and started, and built again while its nodes run', async () => {
  const { course, dsc } = await startCourse(wine, 1, 'other', '--from-scratch');
  for (const source of ['one', 'two']) {
    await writeTree(join(course, 'messaging'), { ...COMPILED_PROGRAM, 'source.txt': source });
    expect(await dsc('start', '--no-book')).toMatchObject({ exitCode: 0 });
    await expect
      .poll(async () => json<StatusOutput>(await dsc('status', '--json')).nodes[0]!.health?.source)
      .toBe(source);
  }
  await dsc('stop');
});

test("a program is compiled with tsc on a drive without links, as Wine's are", async () => {
  const { course, dsc } = await startCourse(wine, 1, 'ts', '--from-scratch');
  const code = join(course, 'messaging');
  const commands = { build: ['node', 'node_modules/typescript/bin/tsc'], start: ['node', 'dist/main.js'] };
  await writeTree(code, { ...COMPILED_WITH_TSC, 'program.json': JSON.stringify(commands) });
  await execa('npm', ['install'], { cwd: code });
  const { exitCode, stderr } = await dsc('start', '--no-book');
  expect(exitCode, stderr).toBe(0);
  await dsc('stop');
});
