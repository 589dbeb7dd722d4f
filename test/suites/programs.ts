import { expect, test } from 'vitest';
import { requireStack } from '../../src/session/session-target.ts';
import { writeTree } from '../support/course-fixture.ts';
import { json } from '../support/dsc.ts';
import { COMPILED_WITH_TSC, NODE_SERVER, programWith } from '../support/programs.ts';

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
  await import('./server.ts');
  process.removeAllListeners('SIGTERM');
  process.on('SIGTERM', () => worker.once('message', process.exit).send('stop'));
}`;

/** Tests what both runtimes have to do with a program from scratch. */
export function programs(runtime: 'docker' | 'process'): void {
  test("TypeScript is compiled with tsc after each change, and an old dist doesn't count", async () => {
    const { run, code } = await programWith(COMPILED_WITH_TSC, runtime);
    expect(json(await run('verify', 'listens', '--json'))).toMatchObject({ verdict: 'pass', runtime });
    await writeTree(code, { 'main.ts': 'const port: number = "80";' });
    expect(await run('verify', 'listens')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('main.ts(1,7): error TS2322'),
    });
  });

  test('only the main process gets SIGTERM', async () => {
    const { run, course } = await programWith({ 'main.ts': SUPERVISOR, 'server.ts': NODE_SERVER }, runtime);
    expect(json(await run('start', '--json'))).toMatchObject({ runtime, warnings: [] });
    const { stack } = await requireStack(course);
    // Only the process that started a node learns its exit code.
    await stack.restart('node1');
    expect(await stack.terminate('node1', 60_000)).toMatchObject({ exitCode: 0 });
  });
}
