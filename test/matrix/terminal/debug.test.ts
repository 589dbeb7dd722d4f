import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { exerciseFile, type Language } from '../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { until } from '../../../src/machine/wait.ts';
import { spawnDsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const lesson = await loadLesson(1);

/** The first pause is too long. */
const MISTAKE = ['(attempts - 1, timing)', '(attempts, timing)'] as const;

/** Our solution of session 1 in a course folder, with changes to `retry`. */
async function course(language: Language, ...edits: (readonly [string, string])[]) {
  const workspace = await temporaryFolder();
  await scaffold(workspace, lesson, [language]);
  const tree = await deriveTree(language, { session: 1, kind: 'snapshot' });
  const file = exerciseFile('messaging/retry', language);
  const text = edits.reduce((text, [old, by]) => text.replace(old, by), tree.get(file)!);
  await writeTree(join(workspace, language), new Map(tree).set(file, text));
  const lineOf = (part: string) => text.split('\n').findIndex((line) => line.includes(part)) + 1;
  return { workspace, path: join(workspace, language, file), lineOf };
}

const beforeLoop = (statement: string) => ['    while True:', `    ${statement}\n    while True:`] as const;

test("a breakpoint() stops in the failing call, and is named if no one's there to type", async () => {
  const { workspace, lineOf } = await course('python', MISTAKE, beforeLoop('breakpoint()'));
  const plain = await spawnDsc(['verify'], workspace);
  expect(plain.stdout).toContain(`leftover breakpoint() (messaging/retry.py:${lineOf('breakpoint()')})`);
  const terminal = dscInTerminal(['verify', '--debug'], workspace, 200);
  expect(await terminal.shown('(Pdb) ')).toMatch(/retry\.py\(\d+\)send_with_retry/);
  terminal.type('p attempts + 41\n');
  await terminal.shown('42');
  terminal.type('c\n');
  await terminal.shown('Expected  attempt 2 should begin');
  expect((await terminal.ended).exitCode).toBe(1);
});

test('a leftover input() is named in a simulated node, and pdb.set_trace() in a live one', async () => {
  const { workspace, lineOf } = await course('python', beforeLoop('input()'));
  const { stdout } = await spawnDsc(['verify', 'echo-comes-back', '--simulated'], workspace);
  expect(stdout).toContain(`retry.py:${lineOf('input()')}:5: RuntimeError: a leftover input()`);
  const cwd = join(workspace, 'python');
  await writeFile(join(cwd, 'messaging', 'main.py'), 'import pdb\npdb.set_trace()\n');
  const python = await pythonEnvironment(() => {});
  const live = await execa(python, ['-m', 'main', 'messaging'], { cwd, reject: false, stdin: 'ignore' });
  expect(live.stderr).toMatch(/main\.py", line 2.*a leftover pdb\.set_trace\(\)/s);
});

test("without a breakpoint, TypeScript stops at the function's first line, in virtual time", async () => {
  const { workspace, lineOf } = await course('typescript', MISTAKE);
  const terminal = dscInTerminal(['verify', '--debug', '--seed', '1'], workspace, 200);
  expect(await terminal.shown('(debug) ')).toContain(`retry.ts:${lineOf('const deadline =')}`);
  terminal.type('n\n');
  expect(await terminal.shown('(debug) ')).toContain('-> for (let attempts = 1');
  terminal.type('p Math.round(deadline - deadlineMs) + 42\n');
  expect(await terminal.shown('(debug) ')).toMatch(/^42\r$/m);
  terminal.type('q\n');
  await terminal.shown('Expected  attempt 2 should begin');
});

test('a debugger statement stops the failing call, and is harmless once everything works', async () => {
  const stop = ['    await sleep(pause);', '    debugger;\n    await sleep(pause);'] as const;
  const { workspace, path, lineOf } = await course('typescript', MISTAKE, stop);
  const words = ['verify', 'sendWithRetry', '--debug'];
  expect((await spawnDsc(words, workspace)).stdout).toContain(
    `retry.ts:${lineOf('debugger;')}\n-> debugger;`,
  );
  await writeFile(path, (await readFile(path, 'utf8')).replace(MISTAKE[1], MISTAKE[0]));
  const { exitCode, stdout } = await spawnDsc(words, workspace);
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('no failing call to debug')]);
});

test("an editor's breakpoint in the learner's file is hit through the inspector", async () => {
  const { workspace, path, lineOf } = await course('typescript', MISTAKE);
  // VS Code preloads a script like this in each process.
  const [preload, address] = [join(workspace, 'attach.cjs'), join(workspace, 'address')];
  await writeFile(
    preload,
    `if (/debugged-call/.test(process.argv[1])) {
      const inspector = require('node:inspector');
      inspector.open(0);
      require('node:fs').writeFileSync(${JSON.stringify(address)}, inspector.url());
      inspector.waitForDebugger();
    }`,
  );
  const running = spawnDsc(['verify', '--debug'], workspace, { NODE_OPTIONS: `--require ${preload}` });
  const read = () => readFile(address, 'utf8').catch(() => '');
  await until(async () => (await read()) !== '', { withinMs: 60_000, what: 'the inspector' });
  const socket = new WebSocket(await read());
  await new Promise((resolve) => socket.addEventListener('open', resolve));
  const send = (method: string, params = {}) => socket.send(JSON.stringify({ id: 1, method, params }));
  const lineNumber = lineOf('await sleep(pause)') - 1;
  const hit = new Promise((resolve) => {
    socket.addEventListener('message', ({ data }) => {
      const { method, params } = JSON.parse(data);
      if (method === 'Debugger.paused') resolve(params.callFrames[0]);
    });
  });
  send('Debugger.enable');
  send('Debugger.setBreakpointByUrl', { url: pathToFileURL(path).href, lineNumber });
  send('Runtime.runIfWaitingForDebugger');
  const frame = await hit;
  socket.close();
  expect(frame).toMatchObject({ functionName: 'sendWithRetry', location: { lineNumber } });
  expect((await running).stdout).toContain('Expected  attempt 2 should begin');
});

test("an older course folder gets the launch configuration, but a learner's own stays", async () => {
  const { workspace } = await course('typescript');
  const launch = join(workspace, '.vscode', 'launch.json');
  await rm(join(workspace, '.vscode'), { recursive: true });
  await scaffold(workspace, lesson, ['typescript']);
  expect(existsSync(launch)).toBe(true);
  await writeFile(launch, '{}');
  await scaffold(workspace, lesson, ['typescript']);
  expect(await readFile(launch, 'utf8')).toBe('{}');
});
