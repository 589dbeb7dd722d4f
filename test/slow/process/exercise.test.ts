import { mkdir, mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';

const ADD = [
  'call',
  'node1',
  'POST',
  '/send',
  '-d',
  '{"to":"node2","type":"add","data":{"n":1},"deadlineMs":800}',
];

let workspace: string;

beforeAll(async () => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-exercise-')));
  workspace = join(folder, 'course');
  const start = ['start', '1', '--solution', '--runtime', 'process', '--yes', '--dir', workspace];
  expect(await dsc(start, folder)).toMatchObject({ exitCode: 0 });
  return async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  };
});

test('an exercise says what is missing, step by step, and then what happened', async () => {
  const look = () => dsc(['exercise', '1.1'], workspace);
  expect(await look()).toMatchObject({
    exitCode: 5,
    stdout: expect.stringContaining('Next: dsc chaos pause node2'),
  });
  await dsc(['chaos', 'pause', 'node2'], workspace);
  expect((await look()).stdout).toContain('Next: dsc call node1 POST /send');
  const watching = dsc(['exercise', '1.1', '--watch', '--json'], workspace);
  await dsc(ADD, workspace);
  expect(await look()).toMatchObject({
    exitCode: 5,
    stdout: expect.stringContaining('Next: dsc chaos resume node2'),
  });
  await dsc(['chaos', 'resume', 'node2'], workspace);
  const watched = await watching;
  expect(watched.exitCode).toBe(0);
  expect(json(watched)).toMatchObject({
    exercise: '1.1',
    holds: true,
    seen: [expect.stringContaining('node1 gave up')],
  });
  expect(await look()).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^✔ 1\.1 {2}The sender gave up/),
  });

  const { exercises } = json(await dsc(['exercise', '--json'], workspace));
  expect(exercises).toContainEqual(expect.objectContaining({ exercise: '1.1', seenAt: expect.any(String) }));
  expect(exercises).toContainEqual(expect.objectContaining({ exercise: '2.4', seenAt: null }));
  expect((await dsc(['exercise'], workspace)).stdout).toMatch(/✔ 1\.1 .*\n {2}· 1\.2 /);
});

test('what happened before the end of the last dsc verify does not count for any exercise', async () => {
  await breakNode2();
  expect(await dsc(['exercise', '1.1'], workspace)).toMatchObject({ exitCode: 0 });
  const runs = join(workspace, '.dsc', 'runs');
  await mkdir(runs, { recursive: true });
  await writeFile(join(runs, '2026-01-01.jsonl'), '');
  expect(await dsc(['exercise', '1.1'], workspace)).toMatchObject({ exitCode: 5 });
  await breakNode2();
  expect(await dsc(['exercise', '1.1'], workspace)).toMatchObject({ exitCode: 0 });
});

async function breakNode2(): Promise<void> {
  await dsc(['chaos', 'pause', 'node2'], workspace);
  await dsc(ADD, workspace);
  await dsc(['chaos', 'resume', 'node2'], workspace);
}

test.each([
  ['6.6', 'other-session', 'dsc start session-4'],
  ['1.99', 'no-such-exercise', 'dsc exercise'],
  ['6.1', 'no-such-exercise', 'dsc exercise'],
])('exercise %s is refused as %s', async (number, code, fix) => {
  const refused = await dsc(['exercise', number, '--json'], workspace);
  expect(refused.exitCode).toBe(2);
  expect(JSON.parse(refused.stderr || refused.stdout)).toMatchObject({ error: { code, fix } });
});
