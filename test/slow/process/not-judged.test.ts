import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { NOT_ON_THIS_SYSTEM, UserError } from '../../../src/machine/user-error.ts';
import { replaceIn } from '../../support/checkout.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { smallStack, verifyAll } from '../../support/verify-one.ts';

const VERIFY = ['verify', '1', '--runtime', 'process', '--only', 'backoffMs,echo-comes-back,bad-day'];

async function solvedCourse(): Promise<string> {
  const course = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(course, 1);
  return course;
}

test("if the nodes can't be simulated, the functions still count, and the bad day isn't judged", async () => {
  const course = await solvedCourse();
  const unsimulated = "$& process.getBuiltinModule('dgram').createSocket('udp4').close();";
  await replaceIn(join(course, 'typescript/messaging/node.ts'), "case 'echo':", unsimulated);
  const { stdout } = await dsc(VERIFY, course);
  expect(stdout).toMatch(/2 of 3 promises kept in .*, and 1 not judged/);
  expect(stdout).toMatch(/Not judged\s+bad-day: node\d uses dgram\.createSocket/);
});

test('--live says what it leaves out', async () => {
  const { stdout } = await dsc([...VERIFY, '--live'], await solvedCourse());
  expect(stdout).toMatch(/1 of 3 promises kept.*Not judged\s+backoffMs, bad-day: --live/s);
});

test("a check that this system can't do isn't kept, and the next one still runs", async () => {
  const { stack, remove } = await smallStack();
  onTestFinished(remove);
  const impossible = async () => {
    throw new UserError('There are no signals here.', { code: NOT_ON_THIS_SYSTEM });
  };
  const results = await verifyAll(stack, 'node1', [impossible, async () => {}]);
  expect(results).toMatchObject([{ id: 'made-up-2', verdict: 'pass' }]);
});
