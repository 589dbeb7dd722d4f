import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { ExitCode, NOT_ON_THIS_SYSTEM, UserError } from '../../../src/machine/user-error.ts';
import { rememberRuntime } from '../../../src/session/chosen-runtime.ts';
import { notJudgedIn } from '../../../src/verify/result.ts';
import { replaceIn } from '../../support/checkout.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { SessionOutput, VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { smallStack, verifyAll } from '../../support/verify-one.ts';

const VERIFY = ['verify', '1', '--runtime', 'process', '--only', 'backoffMs,adds-up'];

async function solvedCourse(): Promise<string> {
  const course = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(course, 1);
  return course;
}

test("if a line can't be simulated, live nodes judge what they can, even a bad day", async () => {
  const course = await solvedCourse();
  const unsimulated = "$& process.getBuiltinModule('dgram').createSocket('udp4').close();";
  await replaceIn(join(course, 'typescript/messaging/node.ts'), "case 'add':", unsimulated);
  const { stdout, exitCode } = await dsc(VERIFY.with(-1, 'adds-up,bad-day'), course);
  expect(exitCode).toBe(ExitCode.ok);
  expect(stdout).toMatch(/node\d uses dgram\.createSocket \(messaging\/node\.ts:\d+/);
  expect(stdout).toContain("a bad day on live nodes, where dsc can't");
});

test("such a line at the top of a file doesn't make its functions vanish", async () => {
  const course = await solvedCourse();
  const file = join(course, 'typescript/messaging/retry.ts');
  const line = "process.getBuiltinModule('child_process').execSync('exit 0');";
  await writeFile(file, `${line}\n${await readFile(file, 'utf8')}`);
  const { verdict, results } = json<VerifyOutput>(await dsc([...VERIFY, '--json'], course));
  expect(verdict).toBe('inconclusive');
  const named = { reason: 'not-callable', why: expect.stringContaining('messaging/retry.ts:1') };
  expect(notJudgedIn({ results })).toMatchObject([{ id: 'backoffMs', ...named }]);
});

test("a renamed function isn't judged, and dsc list says so, too", async () => {
  const course = await solvedCourse();
  const file = join(course, 'typescript/messaging/retry.ts');
  await writeFile(file, (await readFile(file, 'utf8')).replaceAll('backoffMs', 'pauseMs'));
  const { stdout, exitCode } = await dsc(
    ['verify', '1', '--only', 'backoffMs,adds-up', '--simulated'],
    course,
  );
  expect(exitCode).toBe(ExitCode.inconclusive);
  expect(stdout).toMatch(/Not judged\s+backoffMs: .*doesn't export backoffMs/);
  const { checks } = json<SessionOutput>(await dsc(['list', '1', '--json'], course));
  expect(checks[0]).toMatchObject({
    verdict: null,
    why: expect.stringContaining("doesn't export backoffMs"),
  });
});

test('--simulated names the command that completes it, and only that one passes the session', async () => {
  const course = await solvedCourse();
  await mkdir(join(course, '.dsc'), { recursive: true });
  await rememberRuntime(course, 'process');
  const passedAt = async () => (await readProgress(course)).sessions[1]?.passedAt;
  const { stdout, exitCode } = await dsc(['verify', '1', '--simulated'], course);
  expect([exitCode, await passedAt()]).toEqual([0, undefined]);
  expect(stdout).toMatch(/\n\d+ checks passed in virtual time/);
  const next = /Next +dsc (.*) \(/.exec(stdout)![1]!.split(' ');
  const result = json<VerifyOutput>(await dsc([...next, '--json'], course));
  expect([result.passed, notJudgedIn(result)]).toEqual([true, []]);
  expect(await passedAt()).toBeDefined();
});

test("a starter gets its first function to write, in the chapter's order, and no failure", async () => {
  const course = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await scaffold(course, await loadLesson(6), ['typescript'], { fresh: false });
  const { stdout, exitCode } = await dsc(['verify', '6'], course);
  expect(exitCode).toBe(ExitCode.checksFailed);
  expect(stdout).toMatch(
    /To write +`onPing` .*\n +Where +\S+heartbeat\.ts:\d+\n +First +Read this: dsc book chapter-8 /s,
  );
  expect(stdout).not.toMatch(/✖|failed|Expected/);
});

test('--live says what it leaves out', async () => {
  const { stdout } = await dsc([...VERIFY, '--live'], await solvedCourse());
  expect(stdout).toMatch(/1 of 2 checks passed.*Not judged\s+backoffMs: --live/s);
});

test("a check that this system can't do doesn't pass, and the next one still runs", async () => {
  const { stack, remove } = await smallStack();
  onTestFinished(remove);
  const impossible = async () => {
    throw new UserError('There are no signals here.', { code: NOT_ON_THIS_SYSTEM });
  };
  const results = await verifyAll(stack, 'node1', [impossible, async () => {}]);
  expect(results).toMatchObject([{ outcome: { reason: 'platform' } }, { outcome: { kind: 'passed' } }]);
});
