import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { buildProgram } from '../../../src/cli/program/program.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { BROKEN } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const workspaceOfSession1 = async () => courseIn(await temporaryFolder(), '1');

test('list shows all sessions, and the first thing to type', async () => {
  const { stdout, exitCode } = await dsc(['list'], await temporaryFolder());
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/ 1 {2}Timeouts, retries, and idempotency +ch\. 1-2\n/);
  expect(stdout).toMatch(/10 {2}A linearizable store on Raft +ch\. 15\n/);
  expect(stdout).toMatch(/Next: dsc start session-1$/);
});

test('list --json prints JSON', async () => {
  const { stdout } = await dsc(['list', '--json'], await workspaceOfSession1());
  const { sessions } = JSON.parse(stdout);
  expect(sessions).toHaveLength(10);
  expect(sessions[0]).toMatchObject({ number: 1, state: 'started', current: true });
  expect(sessions[9]).toMatchObject({ number: 10, state: 'open' });
});

test("colors are used only if they're requested", async () => {
  const workspace = await workspaceOfSession1();
  const color = String.fromCharCode(27);
  const listWith = async (FORCE_COLOR?: string, NO_COLOR?: string) =>
    (await dsc(['list'], workspace, { FORCE_COLOR, NO_COLOR })).stdout;
  expect(await listWith()).not.toContain(color);
  expect(await listWith('1')).toContain(color);
  expect(await listWith('1', '1')).not.toContain(color);
});

test('an unknown command exits with 2 and suggests a similar one', async () => {
  const { stdout, stderr, exitCode } = await dsc(['verfy'], await temporaryFolder());
  expect({ stdout, stderr, exitCode }).toEqual({
    stdout: '',
    stderr: "✖ Unknown command 'verfy'.\n  Fix: Did you mean: dsc verify",
    exitCode: 2,
  });
});

test.each([
  ['--runtime process', 'dsc --help'],
  ['call node1 PUT /a --only version value:=1', 'Put --only last.'],
])('dsc %s has an option in the wrong place', async (words, fix) => {
  const { stderr, exitCode } = await dsc(words.split(' '), await temporaryFolder());
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining(`Fix: ${fix}`)]);
});

test('someone who looks for exercises is sent to the book', async () => {
  const { stderr, exitCode } = await dsc(['exercise', '6.6'], await temporaryFolder());
  expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/exercises.*: dsc book$/)]);
});

test('with --json an error is JSON on stderr', async () => {
  const { stdout, stderr, exitCode } = await dsc(['status', '--json'], await temporaryFolder());
  expect({ stdout, exitCode }).toEqual({ stdout: '', exitCode: 2 });
  expect(JSON.parse(stderr).error).toMatchObject({
    code: 'no-workspace',
    fix: expect.stringContaining('dsc start'),
  });
});

test('an unknown session is one clear error', async () => {
  const folder = await temporaryFolder();
  const { stderr, exitCode } = await dsc(['start', 'session-11'], folder);
  expect(stderr).toMatch(/^✖ There's no session 11\.\n {2}Why: [^\n]*10\.\n {2}Fix: [^\n]*$/);
  expect(exitCode).toBe(2);
});

test('help fits on a screen and names every command, and each has its own help', async () => {
  const folder = await temporaryFolder();
  const help = (await dsc(['--help'], folder)).stdout;
  expect(help.split('\n').length).toBeLessThan(24);
  // `stdout` comes without its final newline.
  expect(buildProgram(async () => {}).helpInformation()).toMatch(/\.\n$/);
  expect(help).not.toMatch(/.{81}/);
  for (const command of buildProgram(async () => {}).commands) expect(help).toContain(` ${command.name()} `);
  expect((await dsc(['verify', '--help'], folder)).stdout).toMatch(/Exit codes:\n {2}0 +success/);
  expect((await dsc(['help', 'watch'], folder)).stderr).toMatch(/Unknown command 'watch'.\n.*"dsc".*dsc top/);
  const { stdout, exitCode } = await dsc(['start', '--help'], folder);
  expect(stdout).toContain('Example:\n  dsc start session-1 --lang py');
  expect(exitCode).toBe(0);
});

test('hint says where to look after a failure, and gives a nudge first otherwise', async () => {
  const workspace = await workspaceOfSession1();
  const [first, second] = await loadChecks(1);
  expect(await dsc(['hint'], workspace)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('dsc verify'),
  });
  const hints = ['Does your code count to two?', 'Begin with one.'] as const;
  await keepResults(workspace, 1, [{ id: second!.id, outcome: BROKEN, hints }], true);
  const { stdout } = await dsc(['hint'], workspace);
  for (const hint of hints) expect(stdout).toContain(hint);
  const [nudge, place] = first!.hints;
  const once = await dsc(['hint', first!.id], workspace);
  expect(once.stdout).toContain(nudge);
  expect(once.stdout).not.toContain(place);
  expect((await dsc(['hint', first!.id], workspace)).stdout).toContain(place);
  expect(JSON.parse((await dsc(['list', '--json'], workspace)).stdout).sessions[0].hints).toEqual({
    [second!.id]: 2,
    [first!.id]: 2,
  });
  expect((await dsc(['hint', `${second!.id}s`], workspace)).stderr).toContain(`Did you mean ${second!.id}?`);
});

test('reset asks first, or needs --yes without a terminal, and then says where the old files are', async () => {
  const workspace = await workspaceOfSession1();
  const file = join(workspace, 'typescript/messaging/retry.ts');
  const starter = await readFile(file, 'utf8');
  await writeFile(file, '// mine\n');
  expect(await dsc(['reset'], workspace)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('--yes'),
  });
  expect(await readFile(file, 'utf8')).toBe('// mine\n');
  const { stdout, exitCode } = await dsc(['reset', '--yes'], join(workspace, 'typescript'));
  expect(exitCode).toBe(0);
  const backup = /Your earlier files are in (.*)/.exec(stdout)?.[1];
  expect(await readFile(join(backup!, 'typescript/messaging/retry.ts'), 'utf8')).toBe('// mine\n');
  expect(await readFile(file, 'utf8')).toBe(starter);
});

test("solution --diff compares the learner's files with the solution, and changes nothing", async () => {
  const workspace = await workspaceOfSession1();
  const file = join(workspace, 'typescript/messaging/retry.ts');
  const starter = await readFile(file, 'utf8');
  const { stdout, exitCode } = await dsc(['solution', '--diff'], workspace);
  expect(exitCode).toBe(0);
  expect(stdout).toContain('--- typescript/messaging/retry.ts (yours)');
  expect(stdout).toMatch(/^-.*not implemented: backoff/m);

  expect((await dsc(['solution'], workspace)).stdout).toContain('is in .dsc/solution/session-01');
  const solution = await readFile(
    join(workspace, '.dsc/solution/session-01', 'typescript/messaging/retry.ts'),
    'utf8',
  );
  expect(solution).not.toContain('not implemented');
  expect(await readFile(file, 'utf8')).toBe(starter);
  await writeFile(file, solution);
  expect((await dsc(['solution', '--diff'], workspace)).stdout).not.toContain('messaging/retry.ts');
});

test("solution --out doesn't overwrite files", async () => {
  const workspace = await workspaceOfSession1();
  const refused = await dsc(['solution', '--out', '.'], workspace);
  expect(refused).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('empty') });
  await dsc(['solution', '--out', 'answers', '--lang', 'mixed'], workspace);
  await expect(readFile(join(workspace, 'answers/typescript/messaging/retry.ts'))).resolves.toBeTruthy();
  await expect(readFile(join(workspace, 'answers/python/messaging/retry.py'))).resolves.toBeTruthy();
});

test.each(['bash', 'zsh', 'fish'])('completion %s has commands, sessions, and options', async (shell) => {
  const { stdout } = await dsc(['completion', shell], await temporaryFolder());
  for (const word of ['verify', 'session-2', '--watch', 'partition']) expect(stdout).toContain(word);
});

test('the script for bash completes', async () => {
  const { stdout: script } = await dsc(['completion', 'bash'], await temporaryFolder());
  const complete = (words: string, index: number) =>
    `COMP_WORDS=(${words}); COMP_CWORD=${index}; _dsc; echo "\${COMPREPLY[*]}"`;
  const probe = `${script}\n${complete('dsc ver', 1)}\n${complete('dsc start session-', 2)}`;
  const { stdout } = await execa('bash', ['-c', probe]);
  const sessions = (await availableSessions()).map((session) => `session-${session}`);
  expect(stdout.split('\n')).toEqual(['verify', sessions.join(' ')]);
});

test("verify doesn't blame the learner for another session's provided code, or for a conflict in it", async () => {
  const workspace = await temporaryFolder();
  for (const session of [3, 4]) await scaffold(workspace, await loadLesson(session), ['typescript']);
  expect((await dsc(['verify', '3'], workspace)).stderr).toMatch(/set up for session 4.*start session-3/s);
  await writeFile(join(workspace, 'typescript/store/main.ts'), '<<<<<<< HEAD\n');
  for (const command of ['verify', 'start']) {
    expect((await dsc([command], workspace)).stderr).toMatch(
      /main.ts:1 has a merge conflict.*provided file/s,
    );
  }
});

test('a word that every object has, such as constructor, is an ordinary mistake', async () => {
  for (const words of [['constructor'], ['completion', 'constructor']]) {
    const { exitCode, stderr } = await dsc(words, await temporaryFolder());
    expect({ exitCode, stderr }).toEqual({ exitCode: 2, stderr: expect.not.stringContaining('function') });
  }
});
