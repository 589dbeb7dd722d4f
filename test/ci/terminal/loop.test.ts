import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { replaceIn } from '../../support/checkout.ts';
import { dsc, json } from '../../support/dsc.ts';
import { commit, git } from '../../support/learner.ts';
import type { RunsOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const RIGHT = '\x1b[C';
const LEFT = '\x1b[D';

const STUB = "throw new Error('not implemented: backoff');";

async function startedCourse() {
  const workspace = join(await temporaryFolder(), 'course');
  await dsc(['start', '1', '--runtime', 'process', '--yes', '--no-book', '--dir', workspace], '/tmp');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const file = join(workspace, 'typescript', 'messaging', 'retry.ts');
  const starter = await readFile(file, 'utf8');
  /** Saves a body for backoffMs the way some editors do: writes a new file and renames it. */
  const write = async (body: string) => {
    await writeFile(`${file}.new`, starter.replace(STUB, body));
    await rename(`${file}.new`, file);
  };
  return { workspace, write };
}

test('the loop says what to write, judges every save, has help on its keys, and follows other commands', async () => {
  const { workspace, write } = await startedCourse();
  const { type, shown, ended } = dscInTerminal([], workspace, 80, { LINES: '24' });
  await shown('Session 1, function 1 of 3');
  expect(await shown('q quit')).not.toMatch(/dsc book|debug/);

  await write('return (;');
  await shown('retry.ts:43');
  await write("throw new Error('first mistake');");
  await write("throw new Error('second mistake');");
  await shown('second');
  await shown('d debug');

  type('h');
  await shown('doubles the pause');
  type('h');
  await shown('v our version');
  type('v');
  await shown('Math.random()');
  type('r');
  await shown('lines 1 to 19 of');
  await shown('exponential backoff');
  type('\x1b[B');
  await shown('lines 2 to 20 of');
  type('l');
  await shown('✖ backoffMs');
  type('b');
  await shown('d debug');
  type('d');
  await shown('first line of backoffMs');
  type('\x03');
  await shown('Press Enter to continue');
  type('\r');
  await shown('d debug');

  await write(
    'const most = Math.min(timing.backoffBaseMs * 2 ** failures, timing.backoffMaxMs); return (most * (1 + Math.random())) / 2;',
  );
  await shown('function 2 of 3');
  expect(await shown('q quit')).toMatch(/backoffMs works.*To write +`?sendWithRetry/s);

  expect((await dsc(['start', '2', '--no-book'], workspace)).exitCode).toBe(0);
  await shown('Session 2, function 1 of');
  type('q');
  await shown('Still running: your nodes.');
  expect((await ended).exitCode).toBe(0);
});

test('in 13 lines, a failure stays in view while its details scroll, and the cluster shows up by itself', async () => {
  const { workspace } = await startedCourse();
  await writeSolution(workspace, 1);
  await replaceIn(
    join(workspace, 'typescript/messaging/inbox.ts'),
    'if (known !== undefined) return known;',
    '',
  );
  const { type, shown } = dscInTerminal([], workspace, 90, { LINES: '13' });
  await shown('Press s to watch.');
  type('\x1b[B');
  await shown('lines 2 to');
  expect(await shown('q quit')).toMatch(
    /✖ receive.*Expected.*Yours.*Look at.*Hint.*In a cluster with your function, /s,
  );
  type('s');
  expect(await shown('x where it broke')).toMatch(/▸.*Expected.*Seen.*q quit/s);
});

test('Ctrl-C ends only what has the terminal, a pass is reused, and nodes that the loop started outlive it', async () => {
  const { workspace } = await startedCourse();
  await dsc(['stop'], workspace);
  await writeSolution(workspace, 1);
  const first = dscInTerminal([], workspace);
  await first.shown('passed, step 1 of 5');
  for (const step of [2, 3]) {
    first.type(RIGHT);
    await first.shown(`step ${step} of 5`);
    expect(await first.shown('q quit')).not.toContain('checks passed');
  }
  first.type('\r');
  await first.shown('❯');
  first.type('\x03');
  await first.shown('Press Enter to continue');
  first.type('\r');
  await first.shown('step 3 of 5');
  first.type('\x03');
  expect(await first.shown('To continue')).toContain('Still running: your nodes');
  expect((await first.ended).exitCode).toBe(130);
  expect((await dsc(['status'], workspace)).stdout).toMatch(/node1 +running/);

  const second = dscInTerminal([], workspace);
  await second.shown('passed, step 3 of 5');
  second.type(RIGHT);
  await second.shown('Enter take the ticket');
  second.type('\r');
  await second.shown('n last night');
  second.type('q');
  await second.shown('Press Enter to continue');
  second.type('\r');
  await second.shown('step 4 of 5');
  second.type(LEFT);
  await second.shown('[quiz]');
  second.type(RIGHT);
  await second.shown('[on call]');
  second.type('q');
  await second.ended;
  expect(json<RunsOutput>(await dsc(['replay', '--list', '--json'], workspace)).runs).toHaveLength(1);
});

test('with TERM=dumb, the loop only appends lines, and without a terminal, dsc verifies once', async () => {
  const { workspace, write } = await startedCourse();
  const { type, shown, ended } = dscInTerminal([], workspace, 80, { TERM: 'dumb' });
  await shown('Keys: h hint');
  await write('return 1;');
  await shown('retry.ts changed.');
  await shown('Expected  backoffMs(');
  type('m');
  await shown('--only backoffMs --seed');
  type('q');
  expect((await ended).stdout).not.toContain('\x1b');

  expect(await dsc([], workspace)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('Expected  backoffMs('),
  });
});

test('the loop changes no tracked file, waits while there is a conflict, and takes no paste for keys', async () => {
  const { workspace, write } = await startedCourse();
  await commit(workspace);
  const { type, shown, ended } = dscInTerminal([], workspace);
  await shown('To write');
  await write('return 1;');
  await shown('d debug');
  await git(workspace, 'stash');
  await shown('To write');
  await write('return 2;');
  await shown('d debug');
  expect(await git(workspace, 'status', '--porcelain')).toBe(' M typescript/messaging/retry.ts');

  await commit(workspace);
  await expect(git(workspace, 'stash', 'pop')).rejects.toThrow('CONFLICT');
  await shown('retry.ts:43 has a merge conflict');
  await git(workspace, 'reset', '--hard');
  await shown('d debug');
  await writeFile(join(workspace, 'dsc.json'), '<<<<<<< HEAD\n');
  await shown('dsc.json:1 has a merge conflict');
  type('l');
  await shown('b back');
  await git(workspace, 'restore', 'dsc.json');
  await shown('d debug');

  type('\x1b[200~quorum\x1b[201~l');
  await shown('o other session');
  type('c');
  await shown('d debug');
  type('q');
  expect(
    (await ended).stdout
      .split('\x1b[?2004')
      .slice(1)
      .map((rest) => rest[0]),
  ).toEqual(['h', 'l']);
  expect(await git(workspace, 'status', '--porcelain')).toBe('');
});
