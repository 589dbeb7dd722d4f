/** `dsc grade` in a folder that already has reports. The uploads have no code, so nothing has to be judged. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceIn } from '../../support/checkout.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function classWith(files: Record<string, string> = {}) {
  const cwd = await temporaryFolder();
  await writeTree(cwd, { 'ann/a.txt': '', 'bo/a.txt': '', 'late/a.txt': '', ...files });
  const grade = (...words: string[]) => dsc(['grade', '1', '--output=out', ...words], cwd);
  return { out: join(cwd, 'out'), grade };
}

test("an instructor's edits stay until there's something new to report, and are then in a copy", async () => {
  const { out, grade } = await classWith();
  await grade('ann', 'bo');
  for (const file of ['grades.csv', 'feedback/ann.txt']) await appendFile(join(out, file), 'See me.');
  await replaceIn(join(out, 'grades.json'), /^\{/, '\ufeff{ "note": "See me.",');
  const edited = await readTree(out);
  await grade('ann', 'bo');
  expect(await readTree(out)).toEqual(edited);

  const { submissions, copies } = json<GradeOutput>(await grade('late', '--json'));
  expect(submissions).toMatchObject([{ name: 'ann' }, { name: 'bo' }, { name: 'late' }]);
  const kept = await Promise.all(copies.map((copy: string) => readFile(copy, 'utf8')));
  expect(kept).toEqual([edited['grades.json'], edited['grades.csv']]);
  expect(await readFile(join(out, 'feedback/ann.txt'), 'utf8')).toContain('See me.');
});

test("files that dsc didn't write aren't lost, and it says where they are", async () => {
  const { out, grade } = await classWith({ 'out/grades.csv': 'last year', 'out/results.json': 'an exam' });
  expect((await grade('ann', 'bo')).stderr).toMatch(/backups.*grades\.csv/);
  expect(Object.values(await readTree(join(out, 'backups')))).toEqual(['last year']);
  expect(await readFile(join(out, 'results.json'), 'utf8')).toBe('an exam');
});

test.for([
  ['"name": "ann",,', "isn't valid JSON"],
  ['"name": 7,', '"submissions.0.name"'],
] as const)('dsc stops at a grades.json with %s and changes nothing', async ([damage, why]) => {
  const { out, grade } = await classWith();
  await grade('ann', 'bo');
  await replaceIn(join(out, 'grades.json'), '"name": "ann",', damage);
  const before = await readTree(out);
  expect(await grade('late')).toMatchObject({ exitCode: 3, stderr: expect.stringContaining(why) });
  expect(await readTree(out)).toEqual(before);
});

test("a late file whose name only looks like Canvas's doesn't take over someone else's row", async () => {
  const { grade } = await classWith({ 'lab_1_20261001_a.txt': '', 'lab_1_20261002_b.txt': '' });
  await grade('lab_1_20261001_a.txt');
  expect((await grade('lab_1_20261002_b.txt')).stderr).toContain('several people');
});
