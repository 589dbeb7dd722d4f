/** The options of `dsc grade`. Its containers are made up, and pass all code that isn't marked as wrong. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { PhaseRequest } from '../../../src/grade/sandboxes/protocol.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const WRONG = '// wrong';

const workOf = (folder: string, code: string) => ({
  [`${folder}/typescript/messaging/retry.ts`]: code,
  [`${folder}/typescript/messaging/inbox.ts`]: code,
});

const contains = ({ files }: PhaseRequest, text: string) =>
  files.some(([, content]) => atob(content).includes(text));

function reportOn(request: PhaseRequest): string {
  // dsc also plants a bug of its own, to see that the judge notices.
  const credit = contains(request, WRONG) || contains(request, "new Error('planted')") ? 'failed' : 'passed';
  const outcomes = Object.fromEntries(request.ids.map((id) => [id, credit]));
  return `\n${JSON.stringify({ outcomes, feedback: '' })}\n`;
}

/** Ann's code is right, and Bo's is wrong. */
async function smallClass(files: Record<string, string> = {}) {
  const engine = await MadeUpEngine.start();
  engine.onInput = (line, container) => {
    container.print(reportOn(JSON.parse(line)));
    container.exit();
  };
  const cwd = await temporaryFolder();
  await writeTree(cwd, { ...workOf('class/ann', '// Ann'), ...workOf('class/bo', WRONG), ...files });
  const grade = (words: string) => dsc(['grade', ...words.split(' ')], cwd);
  return { engine, cwd, grade };
}

test("grade shows everyone's points, and a second run grades only what has changed", async () => {
  const { cwd, grade } = await smallClass();
  const { stdout, exitCode } = await grade('1 class/*');
  expect(stdout).toMatch(/dsc found 2 learners.*ann +12\/12 +graded\s+bo +0\/12 +graded/s);
  expect(exitCode).toBe(0);
  expect(existsSync(join(cwd, 'grades/session-1/grades.csv'))).toBe(true);

  await writeTree(cwd, workOf('class/bo', '// Bo'));
  expect((await grade('1 class/*')).stdout).toMatch(/bo +12\/12.*Kept from an earlier run: 1 of 2/s);
});

test('--weights changes the points, and --output the folder', async () => {
  const { cwd, grade } = await smallClass({ 'weights.yaml': 'whole-system: 10\nreceive: 0' });
  const { submissions } = json<GradeOutput>(
    await grade('1 class/ann --weights weights.yaml --output marks --json'),
  );
  expect(submissions).toMatchObject([{ name: 'ann', points: 16 }]);
  expect(existsSync(join(cwd, 'marks/grades.csv'))).toBe(true);
  expect(existsSync(join(cwd, 'grades'))).toBe(false);
});

test("--extend grades again, in an image that has the file's lines", async () => {
  const { engine, grade } = await smallClass({ 'more.txt': 'RUN pip install flask' });
  // An image's name is a hash that covers its Dockerfile.
  const images = () => new Set(engine.created.map(({ Image }) => Image));
  await grade('1 class/ann');
  expect(images().size).toBe(1);
  await grade('1 class/ann --extend more.txt');
  expect(images().size).toBe(2);
  expect((await grade('1 class/ann --extend less.txt')).stderr).toContain("less.txt doesn't exist");
});

test("a folder with several people's work is graded only with --one-person, and then the best copy counts", async () => {
  const { grade } = await smallClass();
  expect(await grade('1 class')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('several people'),
  });
  expect((await grade('1 class --one-person class')).stdout).toMatch(/class +12\/12/);
});

test('--jobs grades several learners at once, even on one CPU', async () => {
  const { engine, grade } = await smallClass();
  const { promise: boHasBegun, resolve } = Promise.withResolvers<void>();
  engine.onInput = async (line, container) => {
    const request = JSON.parse(line);
    if (contains(request, WRONG)) resolve();
    if (contains(request, '// Ann')) await boHasBegun;
    container.print(reportOn(request));
    container.exit();
  };
  expect((await grade('1 class/* --jobs 2')).stdout).toMatch(/ann +12\/12/);
});

test("another session's and an incident's reports have their own folders, and missing points mean exit code 5", async () => {
  const { cwd, grade } = await smallClass({ 'cy/notes.txt': '' });
  expect((await grade('1 class/ann cy')).exitCode).toBe(5);
  await grade('2 cy');
  await grade('2 cy --oncall');
  for (const folder of ['session-2', 'on-call-session-2'])
    expect(existsSync(join(cwd, 'grades', folder, 'grades.csv')), folder).toBe(true);
});
