import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { buildProgram } from '../../../src/cli/program/program.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { SOURCE, writeTree } from '../../support/course-fixture.ts';
import { BROKEN } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const bin = packagePath('bin', 'dsc.js');
const HEAVY = ['dockerode', 'undici', 'execa', 'inquirer', 'ora', 'ws', 'diff'];

interface Run {
  stdout: string;
  stderr: string;
  exitCode?: number | undefined;
}

/** The environment without the color settings of the person who runs the tests. */
const { NO_COLOR: _no, FORCE_COLOR: _force, ...UNCOLORED } = process.env;

/** Runs the real program without a terminal. */
function dsc(words: readonly string[], cwd: string, env: Record<string, string> = {}): Promise<Run> {
  return execa(process.execPath, [bin, ...words], {
    cwd,
    env: { ...UNCOLORED, ...env },
    extendEnv: false,
    reject: false,
    stdin: 'ignore',
  });
}

/** A workspace where session 1 was started, but without nodes. It has the course's starter or a small fixture. */
async function workspaceOfSession1(starter: 'course' | 'fixture' = 'fixture'): Promise<string> {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  const fixture = await temporaryFolder();
  await writeTree(fixture, SOURCE);
  const options = starter === 'fixture' ? { source: fixture } : {};
  await scaffold(workspace, await loadLesson(1), ['typescript'], options);
  return workspace;
}

/** Runs dsc from its sources, where every package is a file of its own. The bundle runs the same modules. */
function packagesLoadedBy(words: readonly string[], cwd: string): Promise<string[]> {
  const main = pathToFileURL(packagePath('src/cli/main.ts'));
  return packagesLoadedByNode(
    ['-e', `import('${main}').then(({ main }) => main(${JSON.stringify(words)}))`],
    cwd,
  );
}

async function packagesLoadedByNode(args: readonly string[], cwd: string): Promise<string[]> {
  const file = join(await temporaryFolder(), 'loaded.json');
  await execa(process.execPath, ['--import', packagePath('test/support/loaded-packages.mjs'), ...args], {
    cwd,
    env: { LOADED_PACKAGES: file },
    reject: false,
  });
  return JSON.parse(await readFile(file, 'utf8'));
}

test.each(['--version', '-V'])("%s doesn't load any packages", async (word) => {
  const folder = await temporaryFolder();
  const { version } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  expect(await dsc([word], folder)).toMatchObject({ stdout: version, exitCode: 0 });
  expect(await packagesLoadedByNode([bin, word], folder)).toEqual([]);
});

test('list shows all sessions, and the first thing to type', async () => {
  const { stdout, exitCode } = await dsc(['list'], await temporaryFolder());
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/ 1 {2}Nobody answers +ch\. 1-2\n/);
  expect(stdout).toMatch(/10 {2}A store you can trust +ch\. 15\n/);
  expect(stdout).toMatch(/Next: dsc start session-1$/);
});

test('list --json prints JSON', async () => {
  const { stdout } = await dsc(['list', '--json'], await workspaceOfSession1());
  const { sessions } = JSON.parse(stdout);
  expect(sessions).toHaveLength(10);
  expect(sessions[0]).toMatchObject({ number: 1, state: 'open', current: true });
  expect(sessions[9]).toMatchObject({ number: 10, state: 'open' });
});

test("an output that can't be written, or a missing folder, is the machine's fault", async () => {
  const dsc = `${process.execPath} ${bin}`;
  const shell = async (script: string) =>
    execa('bash', ['-c', script], { cwd: await temporaryFolder(), reject: false });
  const full = await shell(`${dsc} list >/dev/full`);
  expect(full).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('disk is full') });
  const gone = await shell(`mkdir gone; cd gone; rmdir ../gone; ${dsc} list`);
  expect(gone).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('no longer exists') });
});

test("in CI, dsc doesn't ask questions, even in a terminal", async () => {
  const folder = await temporaryFolder();
  const command = `stty columns 100; CI=true ${process.execPath} ${bin} start session-1`;
  const { stdout, exitCode } = await execa('script', ['-qec', command, '/dev/null'], {
    cwd: folder,
    reject: false,
  });
  expect([exitCode, stdout]).toEqual([2, expect.stringContaining('--yes')]);
});

test("colors are used only if they're requested", async () => {
  const workspace = await workspaceOfSession1();
  const color = String.fromCharCode(27);
  expect((await dsc(['list'], workspace)).stdout).not.toContain(color);
  expect((await dsc(['list'], workspace, { FORCE_COLOR: '1' })).stdout).toContain(color);
  expect((await dsc(['list'], workspace, { FORCE_COLOR: '1', NO_COLOR: '1' })).stdout).not.toContain(color);
});

test('an unknown command exits with 2 and suggests a similar one', async () => {
  const { stdout, stderr, exitCode } = await dsc(['verfy'], await temporaryFolder());
  expect({ stdout, stderr, exitCode }).toEqual({
    stdout: '',
    stderr: "✖ Unknown command 'verfy'.\n  Fix: Did you mean: dsc verify",
    exitCode: 2,
  });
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
  const workspace = await workspaceOfSession1('course');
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
  const workspace = await workspaceOfSession1('course');
  const file = join(workspace, 'typescript/messaging/retry.ts');
  const starter = await readFile(file, 'utf8');
  const { stdout, exitCode } = await dsc(['solution', '--diff'], workspace);
  expect(exitCode).toBe(0);
  expect(stdout).toContain('--- typescript/messaging/retry.ts (yours)');
  expect(stdout).toMatch(/^-.*not implemented: backoff/m);
  expect(stdout).toContain('The solution for session 1 is in .dsc/solution/session-01');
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
  const workspace = await workspaceOfSession1('course');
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

test.each([[['list']], [['list', '1']], [['--help']], [['verify', '--help']]])(
  "dsc %j doesn't load heavy packages",
  async (words) => {
    const loaded = await packagesLoadedBy(words, await workspaceOfSession1());
    expect(loaded).toContain('chalk');
    expect(loaded.filter((name) => HEAVY.includes(name))).toEqual([]);
  },
);

test("hint doesn't load heavy packages, although it loads all checks", async () => {
  const workspace = await workspaceOfSession1();
  const [check] = await loadChecks(1);
  await keepResults(workspace, 1, [{ ...check!, outcome: BROKEN }], true);
  const loaded = await packagesLoadedBy(['hint'], workspace);
  expect(loaded.filter((name) => HEAVY.includes(name))).toEqual([]);
});

test("it isn't an error if the reader closes the pipe", async () => {
  const { stderr, exitCode } = await execa(
    'bash',
    ['-c', `"${process.execPath}" "${bin}" --help | head -1; exit \${PIPESTATUS[0]}`],
    {
      reject: false,
    },
  );
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 });
});

test("a verdict that no one could read isn't a success", async () => {
  const command = `"${process.execPath}" "${bin}" verify 1 says-it-is-there --solution --simulated`;
  const script = `${command} >/dev/null; echo $?; ${command} | true; echo \${PIPESTATUS[0]}`;
  expect((await execa('bash', ['-c', script])).stdout).toBe('0\n130');
});

const OLD = ['--import', "data:text/javascript,Object.defineProperty(process,'version',{value:'v20.1.0'})"];

test('an outdated Node is reported in one line', async () => {
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'bin'));
  await copyFile(bin, join(folder, 'bin/dsc.js'));
  await writeFile(join(folder, 'package.json'), '{"type":"module"}');
  const result = await execa(process.execPath, [...OLD, join(folder, 'bin/dsc.js'), 'list'], {
    reject: false,
  });
  expect(result).toMatchObject({ exitCode: 3, stdout: '' });
  expect(result.stderr).toMatch(/^dsc needs Node\.js 22\.19 or newer; this is v20\.1\.0\.[^\n]*$/);
});

test('in a checkout, the pinned Node replaces an outdated one', async () => {
  const result = await execa(process.execPath, [...OLD, bin, 'lst'], { reject: false });
  expect(result).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('Did you mean: dsc list') });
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
