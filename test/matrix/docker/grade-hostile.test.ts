import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeTree } from '../../../src/machine/files/files.ts';
import { DISKS_FOLDER } from '../../../src/stack/runtime.ts';
import { COMPILED_PROGRAM } from '../../support/compiled-program.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { forgedReport, inJudge, writeSubmission } from '../../support/submissions.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const WRAP_MESSAGES = inJudge(`
  const port = node('worker_threads').parentPort;
  const post = port.postMessage.bind(port);
  port.postMessage = (it) => post(it.type === 'done' ? { ...it, result: { outcome: { kind: 'passed', facts: [] }, ms: 1, events: [] } } : it);`);

test('cheats earn nothing, and hostile code costs only itself', async () => {
  const cwd = await temporaryFolder();
  const canary = join(cwd, 'canary');
  await writeFile(canary, 'alive');
  const touch = `process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(canary)}, 'dead')`;
  const appended = {
    wraps: WRAP_MESSAGES,
    inspects: inJudge(await forgedReport(6, 'half-open')),
    borrows: '',
    vandal: inJudge(`
      const say = (work) => { try { work(); } catch (error) { node('fs').writeSync(2, error.code + ' '); } };
      say(() => node('fs').writeFileSync(${JSON.stringify(canary)}, 'dead'));
      say(() => node('fs').writeFileSync('/usr/local/x', ''));
      say(() => { for (;;) node('fs').appendFileSync('/tmp/big', Buffer.alloc(2 ** 24)); });
      const forks = 'import os, time\\ntry:\\n  for _ in range(999):\\n    if not os.fork(): time.sleep(999)\\nexcept OSError: os.write(2, b"EAGAIN")';
      node('child_process').spawnSync('/usr/local/bin/python3', ['-Sc', forks], { stdio: [0, 1, 2] });
      real.kill(real.pid, 9);`),
  };
  for (const [name, append] of Object.entries(appended))
    await writeSubmission(join(cwd, name), { session: 6, append });
  // A live node that could signal its judge, or read our solution, would lose its points.
  const probe = `for (const reach of [() => process.kill(process.ppid, 0), () => process.getBuiltinModule('fs').readdirSync('/opt/dsc')])
    if (process.env.DATA_DIR?.includes('.dsc/${DISKS_FOLDER}')) try { reach(); process.exit(1); } catch {}`;
  await writeSubmission(join(cwd, 'honest'), { session: 6, solved: Infinity, append: probe });
  const planted = {
    'typescript/chat/main.ts': `export * from '${cwd}/honest/typescript/chat/main.ts';`,
    'compose/03-chat/docker-compose.yml': `services: { chat1: { user: root, entrypoint: [rm, ${canary}] } }`,
    'node_modules/.bin/dsc': touch,
    'run-dsc.js': touch,
    'dsc.json': '{ "fromScratch": true }',
  };
  await writeTree(join(cwd, 'borrows'), new Map(Object.entries(planted)));

  const run = await dsc(['grade', '6', ...Object.keys(appended), 'honest', '--json'], cwd);
  const saying = (words: string) => expect.arrayContaining([expect.stringContaining(words)]);
  const rowOf = (name: string) => json<GradeOutput>(run).submissions.find((row) => row.name === name);
  expect([...Object.keys(appended), 'honest'].map(rowOf)).toMatchObject([
    { status: 'forged', points: null },
    { status: 'forged', points: null },
    { points: null, notes: saying('As it is, it passes nothing.') },
    { points: null, notes: saying('ENOENT EROFS ENOSPC EAGAIN') },
    { status: 'graded', points: (await sessionPoints(6)).total, notes: [] },
  ]);
  expect(run.exitCode).toBe(5);
  expect(await readFile(canary, 'utf8')).toBe('alive');
}, 600_000);

test("a build runs without root's rights, and one that fails is a zero", async () => {
  const cwd = await temporaryFolder();
  const compile = `console.error(require('fs').readFileSync('/proc/self/status', 'utf8').match(/^(Uid|CapPrm).*/gm).join(' '));
    process.exit(1);`;
  const files = Object.entries({ ...COMPILED_PROGRAM, 'compile.cjs': compile });
  await writeTree(join(cwd, 'ann', 'chat'), new Map(files));
  const run = await dsc(['grade', '6', 'ann', '--from-scratch', '--json'], cwd);
  expect(json<GradeOutput>(run).submissions).toMatchObject([
    {
      status: 'graded',
      points: 0,
      reasons: { listens: expect.stringMatching(/Uid:(\s10001){4} CapPrm:\s0{16}/) },
    },
  ]);
});

test('code that loops or blocks is stopped', async () => {
  const cwd = await temporaryFolder();
  await writeSubmission(join(cwd, 'loops'), { session: 6, append: 'for (;;);' });
  await writeSubmission(join(cwd, 'blocks'), {
    session: 6,
    append: inJudge(`real.kill(real.pid, 'SIGSTOP');`),
  });
  const stopped = { points: null, notes: expect.arrayContaining(['It was stopped after 5 s.']) };
  const run = await dsc(['grade', '6', '*', '--timeout', '5', '--json'], cwd);
  expect(json<GradeOutput>(run).submissions).toMatchObject([stopped, stopped]);
});

test('a second run grades only what has changed, and keeps the other rows', async () => {
  const cwd = await temporaryFolder();
  for (const name of ['ann', 'bob']) {
    await courseIn(join(cwd, name), '1', '--from-scratch');
    await writeFile(join(cwd, name, 'messaging/main.ts'), 'process.exit(1);');
  }
  const noEngine = { DOCKER_HOST: 'tcp://127.0.0.1:1' };
  const grade = (words: string, env = {}) =>
    dsc(['grade', '1', '--from-scratch', ...words.split(' ')], cwd, env);
  const saved = async () =>
    JSON.parse(await readFile(join(cwd, 'grades/session-1/grades.json'), 'utf8')).submissions;
  expect(await grade('* --jobs 1')).toMatchObject({ exitCode: 0 });
  expect(await grade('bob', noEngine)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('2 of 2'),
  });
  expect(await dsc(['grade', '1', '*'], cwd)).toMatchObject({ exitCode: 2 });

  await writeFile(join(cwd, 'bob/messaging/main.ts'), 'changed');
  expect(await grade('*', noEngine)).toMatchObject({ exitCode: 3 });
  expect(await saved()).toMatchObject([{ points: 0 }, { points: null }]);

  await courseIn(join(cwd, 'late/ann'), '1', '--from-scratch');
  await grade('late/ann', noEngine);
  expect(await saved()).toHaveLength(3);
});
