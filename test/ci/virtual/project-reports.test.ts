import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { finishedFiles } from '../../../accuracy/finished-projects.ts';
import { RAFT } from '../../../lessons/shared/projects.ts';
import { sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ListOutput, SessionOutput } from '../../support/outputs.ts';
import { projectFolder } from '../../support/projects.ts';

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
    report: /Error +node1 printed Error: oops\n +Where +\S+protocol\.ts.*not implemented: onTerm/s,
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
