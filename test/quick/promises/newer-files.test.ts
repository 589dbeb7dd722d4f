/** A file from a newer dsc is called that, and left alone. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLog, updateProgress } from '../../../src/course/workspace/progress.ts';
import { dscVersion } from '../../../src/machine/version.ts';
import { replaceIn } from '../../support/checkout.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const NEWER = '999.0.0';

async function expectRefusal(command: string, folder: string, file: string): Promise<void> {
  const before = await readTree(folder);
  const { exitCode, stderr } = await dsc(command.split(' '), folder);
  expect([exitCode, stderr.replace(/\s+/g, ' ')], command).toEqual([
    3,
    expect.stringContaining(`${file} is from a newer dsc.`),
  ]);
  expect(await readTree(folder), command).toEqual(before);
}

test("no command reads or replaces what's stored in a newer dsc's folder", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await updateProgress(course, (progress) => {
    progress.dsc = { version: NEWER, from: 'unknown' };
  });
  await writeTree(course, { '.dsc/results.json': '{ "new": 1 }', '.dsc/runs/1.jsonl': '{ "new": 1 }' });
  const commands = 'start --yes, reset --yes, next, verify --simulated, replay, list, hint, oncall 1, stop';
  for (const command of commands.split(', ')) await expectRefusal(command, course, 'dsc.json');
});

test('a line of progress says which dsc wrote it, so that a newer value is not called damage', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  expect((await readLog(course)).at(-1)?.version).toBe(dscVersion());
  const add = (change: object) =>
    appendFile(
      join(course, 'dsc-progress.jsonl'),
      `${JSON.stringify({ at: new Date(), version: NEWER, ...change })}\n`,
    );

  await add({ badges: ['gold'] });
  await updateProgress(course, (progress) => {
    progress.session = 2;
  });
  expect(await readFile(join(course, 'dsc-progress.jsonl'), 'utf8')).toContain('"badges":["gold"]');

  await add({ languages: ['rust'] });
  await expectRefusal('start --yes', course, 'dsc-progress.jsonl');
});

/** Has a submission without code, so that nothing has to be judged. */
async function gradedBy(version: string): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, { 'ann/a.txt': '', 'late/a.txt': '' });
  await dsc(['grade', '1', 'ann', '--output=out'], folder);
  await replaceIn(join(folder, 'out/grades.json'), `"${dscVersion()}"`, `"${version}"`);
  return folder;
}

test.for(['graded', 'appealed'])("a newer dsc's grades stay, with the status %s", async (status) => {
  const folder = await gradedBy(NEWER);
  await replaceIn(join(folder, 'out/grades.json'), /"status": "[\w-]+"/, `"status": "${status}"`);
  await expectRefusal('grade 1 late --output=out', folder, 'grades.json');
});

test("an older dsc's verdicts aren't mixed with this one's", async () => {
  const folder = await gradedBy('1.0.0');
  await replaceIn(join(folder, 'out/grades.json'), /"status": "[\w-]+"/, '"status": "graded"');
  const before = await readTree(folder);
  expect((await dsc(['grade', '1', 'late', '--output=out'], folder)).stderr).toContain('from dsc 1.0.0');
  expect(await readTree(folder)).toEqual(before);
});
