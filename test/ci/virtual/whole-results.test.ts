/** What a learner's code returns, raises, or prints reaches the report as it was. */
import { appendFile, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { replaceIn } from '../../support/checkout.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { write } from '../../support/half-written.ts';
import { projectFolder } from '../../support/projects.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PAUSE =
  'min(timing.backoff_base_ms * 2 ** min(failures, 60), timing.backoff_max_ms) * random.uniform(0.5, 1)';

async function verifyBackoff(...lines: string[]) {
  const course = await courseIn(await temporaryFolder(), '1', '--lang', 'py');
  await write(join(course, 'python/messaging/retry.py'), 'backoff', ...lines);
  return dsc(['verify', 'backoff_ms'], course);
}

test('a subclass of float counts as a float', async () => {
  const { exitCode, stdout } = await verifyBackoff('class Ms(float): pass', `return Ms(${PAUSE})`);
  expect(exitCode, stdout).toBe(0);
});

test('any other value is named by its type', async () => {
  const { stdout } = await verifyBackoff('import decimal', `return decimal.Decimal(${PAUSE})`);
  expect(stdout).toContain('a value of type Decimal');
});

test("the error of a dead task that's kept in a field is reported, with its line", async () => {
  const { course, program } = await projectFolder(6, 'python');
  const chat = join(program, 'chat/chat.py');
  await cp(packagePath('accuracy/projects/chat-py/chat/chat.py'), chat);
  await replaceIn(
    chat,
    'every(self._settings.heartbeat_ms, self._close_silent_clients)',
    'self._sweeper = asyncio.create_task(sweep())',
  );
  await appendFile(chat, '\n\nasync def sweep() -> None:\n    raise RuntimeError("The sweeper has died.")\n');
  const { stdout } = await dsc(['verify', '--simulated'], course);
  expect(stdout).toMatch(/RuntimeError: The sweeper has died.*chat\.py:\d+/s);
});

test("a provided file that doesn't load is reported before a function that's begun", async () => {
  const course = await courseIn(await temporaryFolder(), '1', '--lang', 'py');
  await write(join(course, 'python/messaging/retry.py'), 'backoff', 'print(failures)', 'STUB');
  await appendFile(join(course, 'python/messaging/main.py'), 'mistyped\n');
  const { stdout } = await dsc(['verify', '--simulated'], course);
  expect(stdout).toContain("name 'mistyped' is not defined");
  expect(stdout).not.toContain('To finish');
});
