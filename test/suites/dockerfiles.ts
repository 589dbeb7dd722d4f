/** What both runtimes have to make of the same Dockerfiles. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import type { RuntimeName } from '../../src/stack/runtime.ts';
import { createSessionStack } from '../../src/stack/session-stack.ts';
import { writeTree } from '../support/course-fixture.ts';
import { uniqueProject } from '../support/docker-stack.ts';
import { ACCEPTED, type Example, NODE, NODE_FILES, REFUSED } from '../support/dockerfiles.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** A parent that stops its worker itself, as Sanic and Gunicorn do. It exits with the number of signals that the worker got. */
const SUPERVISOR = `import { fork } from 'node:child_process';

if (process.send) {
  let signals = 0;
  process.on('SIGTERM', () => signals++);
  process.on('message', () => setImmediate(() => process.send(signals)));
  process.send('ready');
} else {
  const worker = fork(import.meta.filename);
  await new Promise((resolve) => worker.once('message', resolve));
  await import('./main.ts');
  process.removeAllListeners('SIGTERM');
  process.on('SIGTERM', () => worker.once('message', process.exit).send('stop'));
}`;

/** @param count how many of the accepted Dockerfiles to run, from the first */
export function dockerfiles(runtime: RuntimeName, count = Number.POSITIVE_INFINITY): void {
  async function create({ files, dockerfile }: Example) {
    const folder = await temporaryFolder();
    const code = join(folder, 'code');
    await writeTree(code, { ...files, Dockerfile: dockerfile });
    const stack = await createSessionStack({
      lesson: await loadLesson(1),
      languages: ['typescript'],
      code: { typescript: code, python: code },
      home: join(folder, 'home'),
      project: uniqueProject(),
      ownPorts: true,
      runtime,
      report() {},
    });
    onTestFinished(() => stack.remove());
    return stack;
  }

  test.for(Object.entries(ACCEPTED).slice(0, count))('runs: %s', async ([, example]) => {
    const stack = await create(example);
    await stack.run(['node1']);
    expect(await stack.health('node1', 20_000)).toMatchObject({ ...example.seen, args: ['messaging'] });
    expect(await stack.terminate('node1', 60_000)).toMatchObject({ exitCode: 0 });
  });

  test.for(REFUSED)('is refused: %s', async ([, example, advice]) => {
    await expect(create(example)).rejects.toMatchObject({
      code: expect.stringMatching(/^dockerfile-/),
      fix: expect.stringContaining(advice),
      exitCode: 2,
    });
  });

  test("a file that isn't copied is missing, and the error points to the learner's own line", async () => {
    const files = { ...NODE_FILES, 'main.ts': "import './other.ts';", 'other.ts': '' };
    const dockerfile = `${NODE}\nWORKDIR /app\nCOPY main.ts package.json ./\nENTRYPOINT ["node", "main.ts"]`;
    const stack = await create({ files, dockerfile });
    await expect(stack.run(['node1'])).rejects.toMatchObject({
      failures: [{ error: { place: { name: 'code/main.ts', line: 1 } } }],
    });
  });

  test('only the main process gets SIGTERM', async () => {
    const dockerfile = `${NODE}\nWORKDIR /app\nCOPY . .\nENTRYPOINT ["node", "parent.ts"]`;
    const stack = await create({ files: { ...NODE_FILES, 'parent.ts': SUPERVISOR }, dockerfile });
    await stack.run(['node1']);
    expect(await stack.terminate('node1', 60_000)).toMatchObject({ exitCode: 0 });
  });
}
