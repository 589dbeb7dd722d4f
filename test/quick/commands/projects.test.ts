import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { finishedFiles } from '../../../accuracy/finished-projects.ts';
import { RAFT } from '../../../lessons/shared/projects.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ListOutput, SessionOutput, StartOutput } from '../../support/outputs.ts';
import { projectFolder } from '../../support/projects.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a project names its files, runs, and is replaced only on request', async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const start = (...words: string[]) => dsc(['start', ...words, '--yes', '--runtime', 'process'], course);
  const core = join(course, 'consensus', 'consensus', 'core.ts');

  expect((await start('8', '--from-scratch')).stdout).toMatch(
    /node3 .*You write.*core.ts.*state-machine.ts/s,
  );
  expect(existsSync(join(core, '..', 'election.ts'))).toBe(false);
  const { stdout } = await dsc(['verify'], course);
  expect(stdout).toMatch(/▸ Stage 4 of.*Write +step\n +Where .*core.ts:\d+/s);
  expect(stdout).not.toMatch(/✖|Error|live nodes/);
  expect((await dsc(['list'], course)).stdout).toMatch(/session-6 --from-scratch\n.*Raft +3 of \d+ stages/);

  await writeFile(core, 'mine');
  expect((await start('--empty')).exitCode).toBe(2);
  await dsc(['reset', '--yes'], course);
  expect(await readFile(core, 'utf8')).toContain('not implemented: step');
  expect(json<StartOutput>(await start('--empty', '--fresh', '--json')).projectFiles).toEqual([]);
  await dsc(['reset', '--yes'], course);
  expect(existsSync(core)).toBe(false);
});

test('missing plumbing comes back, changed plumbing stays, and an upgrade names what is newer', async () => {
  const { course, program } = await projectFolder(8, 'typescript');
  const start = async () => (await scaffold(course, await loadLesson(8), ['typescript'])).plumbing;
  const shell = join(program, 'consensus', 'shell.ts');
  await writeFile(shell, 'mine');
  await rm(join(program, 'shared'), { recursive: true });
  expect(await start()).toEqual({
    restored: expect.arrayContaining(['consensus/shared/http-server.ts']),
    outdated: [],
  });

  await updateProgress(course, ({ shipped }) => {
    shipped['consensus/consensus/shell.ts'] = 'the hash of an earlier version';
  });
  expect(await start()).toEqual({ restored: [], outdated: ['consensus/consensus/shell.ts'] });
  expect(await readFile(shell, 'utf8')).toBe('mine');
  await rm(shell);
  expect(await start()).toEqual({ restored: ['consensus/consensus/shell.ts'], outdated: [] });
});

test.each([
  {
    what: 'an exit',
    step: "void Promise.reject(new Error('oops')); return new Effects();",
    stage: 'waits-a-random-time',
    report:
      /✖ Stage \d+ of \d+: A node never crashes\n +Error +node1 printed Error: oops\n +Where .*core.ts:\d+/,
  },
  {
    what: 'an exception in a request',
    step: 'return node.missing.size;',
    stage: 'one-vote-a-term',
    report: /without crashing\n +Error +node1 printed TypeError.*\n +Where .*core.ts:\d+/,
  },
  {
    what: 'an exception after a timeout',
    step: 'return node.missing.size;',
    stage: 'runs-for-leader',
    report: /✖.*Error +node1 printed TypeError.*core.ts:\d+\n +Expected/s,
  },
  {
    what: 'a broken invariant',
    step: "Object.assign(node, { state: 'leader', leader: node.id, currentTerm: 1 }); return new Effects();",
    stage: 'hears-no-majority',
    report: /✖ Stage \d+ of \d+: No term has two leaders\n.*Hint +Two majorities/s,
  },
])('$what is reported as that, whichever stage was running', async ({ step, stage, report }) => {
  const { course, program } = await projectFolder(8, 'typescript');
  const core = join(program, 'consensus', 'core.ts');
  await writeFile(core, (await readFile(core, 'utf8')).replace(/throw .*not implemented.*/, step));
  expect((await dsc(['verify', stage, '--simulated', '--seed', '1'], course)).stdout).toMatch(report);
});

test.each([
  {
    other: 'an empty method',
    stage: 'wins-an-election',
    report: /✖ .*\n.*Error +node\d printed Error: oops/s,
  },
  {
    other: 'a stub',
    stage: 'follows-a-heartbeat',
    report: /Error +node1 printed Error: oops.*Write +onTerm/s,
  },
])("an exception isn't hidden behind $other", async ({ stage, report }) => {
  const { course, program } = await projectFolder(4, 'typescript');
  const protocol = join(program, 'store', 'replicated', 'protocol.ts');
  const prints = "console.error(new Error('oops'));";
  const source = await readFile(protocol, 'utf8');
  await writeFile(
    protocol,
    source
      .replace('this.trace = trace;', `$& setTimeout(() => { ${prints} }, 100);`)
      .replace('onTerm(term: number): void {', `$& ${prints}`),
  );
  expect((await dsc(['verify', stage, '--simulated'], course)).stdout).toMatch(report);
});

test("a stage says what its task means in a project, and its hints don't repeat it", async () => {
  const { course, program } = await projectFolder(8, 'python');
  await writeTree(program, await finishedFiles('python', RAFT));
  const core = join(program, 'consensus', 'core.py');
  await writeFile(core, (await readFile(core, 'utf8')).replaceAll('persist = True', 'persist = False'));
  const { stdout } = await dsc(['verify', 'one-vote-a-term', '--simulated'], course);
  expect(stdout).toMatch(/Project +Set .?effects.persist/);
  const hints = (await dsc(['hint'], course)).stdout;
  expect(hints).toContain('no more hints');
  expect(hints).not.toContain('DATA_DIR');
});

test("a project's last session repeats the earlier stages, and isn't finished while one of them fails", async () => {
  const { course, program } = await projectFolder(10, 'typescript');
  await writeTree(program, await finishedFiles('typescript', RAFT));
  const core = join(program, 'consensus', 'core.ts');
  await writeFile(
    core,
    (await readFile(core, 'utf8')).replace('if (!isUpToDate(node, data)) return false;', ''),
  );
  await updateProgress(course, (progress) => {
    for (const session of [8, 9]) sessionProgress(progress, session).passedAt = new Date().toISOString();
  });
  const raft = async () => json<ListOutput>(await dsc(['list', '--json'], course)).projects.at(-1);
  const before = await raft();

  const { checks } = json<SessionOutput>(await dsc(['list', '10', '--json'], course));
  expect(checks.at(-1)).toMatchObject({ id: 'session-9-bad-day', fromSession: 9 });
  const { stdout } = await dsc(['verify', '10', 'session-8-votes-for-newer-logs', '--simulated'], course);
  expect(stdout).toMatch(/✖ Stage 6 of \d+ from session 8: /);
  expect(await raft()).toMatchObject({ state: 'started', stages: { passed: before!.stages!.passed - 1 } });
  expect((await dsc(['list', '10'], course)).stdout).toContain('session-8-votes-for-newer-logs fails');
});
