import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { finishedFiles } from '../../../accuracy/finished-projects.ts';
import { RAFT } from '../../../lessons/shared/projects.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { observe } from '../../../src/observe/live/observe.ts';
import { WorkspaceModel } from '../../../src/observe/model/workspace-model.ts';
import { newestOfSession } from '../../../src/observe/recording/runs.ts';
import { findTarget } from '../../../src/session/session-target.ts';
import { findTypeErrors } from '../../../src/session/type-errors.ts';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { projectFolder } from '../../support/projects.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Only the strict compiler rejects the first function, and only the lenient one rejects the second. */
const HARMLESS = `const same = (value) => value;
  const why = (result: { ok: true } | { ok: false; why: string }) => (result.ok ? '' : result.why);`;

/** @returns the line on which the new text ends */
async function edit(file: string, text: string, by: string): Promise<number> {
  const source = await readFile(file, 'utf8');
  await writeFile(file, source.replace(text, by));
  return (source.slice(0, source.indexOf(text)) + by).split('\n').length;
}

test("a real type error in the failing function is reported, and reaches a panel after the run's end", async () => {
  const course = await courseIn(await temporaryFolder(), '1', '--lang', 'ts');
  const file = join(course, 'typescript', 'messaging', 'retry.ts');
  await edit(file, 'this.attempts = attempts', 'this.elsewhere = attempts');
  const line = await edit(file, "throw new Error('not implemented: backoff');", `${HARMLESS}\n  return -1;`);
  const verify = (...flags: string[]) => dsc(['verify', 'backoffMs', '--simulated', ...flags], course);
  const result = json<VerifyResult>(await verify('--json'));
  expect([result.verdict, result.typeErrors]).toEqual(['fail', undefined]);

  const panel = new WorkspaceModel();
  const stop = new AbortController();
  const options = { workspace: course, find: async () => undefined, lastRun: true };
  const observing = observe(options, (event) => panel.handle(event), stop.signal);
  try {
    await expect.poll(() => panel.run?.verdict).toBe('fail');
    await edit(file, 'return -1', 'return timing.maxMs');
    await findTypeErrors({ result, run: panel.run!.id }, await findTarget(course), stop.signal);
    await expect.poll(() => panel.run?.typeErrors?.first).toMatchObject([{ file, line }]);
  } finally {
    stop.abort();
    await observing;
  }

  expect((await verify()).stdout).toMatch(
    new RegExp(`Compiler .*may be unrelated.*retry.ts:${line}: Property 'maxMs'.*Hint`, 's'),
  );
});

test("the function's errors come first, then its helpers', and each message counts once", async () => {
  const course = await courseIn(await temporaryFolder(), '1', '--lang', 'ts');
  const file = join(course, 'typescript', 'messaging', 'retry.ts');
  const helpers = join(course, 'typescript', 'messaging', 'helpers.ts');
  await writeFile(
    helpers,
    'export const cap = () => Math.inNewFile;\nexport const other = () => Math.unused;\n',
  );
  const body = 'const pause = {};\n  pause.ms = 0;\n  pause.ms = -1;\n  limit();\n  return -1;';
  await edit(file, "throw new Error('not implemented: backoff');", body);
  await appendFile(
    file,
    "import { cap } from './helpers.ts';\nconst limit = () => Math.inSameFile ?? cap() ?? Math.last;\n",
  );
  const { typeErrors } = json<VerifyResult>(
    await dsc(['verify', 'backoffMs', '--simulated', '--json'], course),
  );
  expect(typeErrors?.first.map(({ message }) => message.split("'")[1])).toEqual(['ms', 'inSameFile', 'last']);
  expect(typeErrors?.count).toBe(4);
});

test("it's also in the recording of the bug's impact, which the panel shows last", async () => {
  const course = await courseIn(await temporaryFolder(), '8', '--lang', 'ts');
  await writeSolution(course, 8);
  const file = join(course, 'typescript', 'consensus', 'election.ts');
  const line = await edit(file, 'lastIndex(node.log)', 'lastIndex(node)');
  await dsc(['verify', '--simulated', '--seed', '1'], course);
  const recorded = new WorkspaceModel();
  for (const event of await newestOfSession(course, 8)) recorded.handle(event);
  const { run } = recorded;
  expect(run?.checks.at(-1)?.result?.impactOf).toBe('onElectionTimeout');
  expect(run?.typeErrors?.first).toMatchObject([{ file, line }]);
});

test("in a project, only the learner's files that the stage runs count", async () => {
  const { course, program } = await projectFolder(8, 'typescript');
  await writeTree(program, await finishedFiles('typescript', RAFT));
  const file = join(program, 'consensus', 'core.ts');
  const line = await edit(file, '!isUpToDate(node, data)', "isUpToDate(node, data) === 'no'");
  for (const unrelated of ['attempt.ts', 'state-machine.ts'])
    await appendFile(join(program, 'consensus', unrelated), "export const unrelated: number = '';\n");
  const check = 'votes-for-newer-logs';
  const { typeErrors } = json<VerifyResult>(
    await dsc(['verify', '8', check, '--simulated', '--json'], course),
  );
  expect(typeErrors).toEqual({
    check,
    first: [{ file, line, message: expect.stringContaining('no overlap') }],
    count: 1,
  });
});
