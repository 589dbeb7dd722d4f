import { readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { recordOrigin } from '../../../src/course/workspace/dsc-origin.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { chosenRuntime } from '../../../src/session/chosen-runtime.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseMidway } from '../../support/course-midway.ts';
import { dsc } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** What files can contain after a crash, a full disk, or a merge. */
const DAMAGES: Record<string, (text: string) => string> = {
  empty: () => '',
  truncated: (text) => text.slice(0, text.length / 2),
  foreign: () => '[{"format":2,"url":7}]',
};

test.for(Object.entries(DAMAGES))("commands work if dsc's files are %s", async ([, damage]) => {
  const course = await courseIn(await temporaryFolder(), '1');
  await dsc(['verify', 'says-it-is-there', '--simulated'], course);
  const files = await filesBelow(join(course, '.dsc'));
  expect(
    files
      .map((file) => relative(course, file))
      .sort()
      .join(),
  ).toMatch(/originals.*results.*runs.*runtime/);
  for (const file of files) await writeFile(file, damage(await readFile(file, 'utf8')));

  for (const command of ['status', 'replay', 'list', 'hint']) {
    const { exitCode, stderr } = await dsc([command], course);
    expect(exitCode, stderr).not.toBe(ExitCode.internal);
  }
  expect((await dsc(['stop'], course)).exitCode).toBe(ExitCode.ok);
  expect(await chosenRuntime(course)).toBeUndefined();
  expect(await scaffold(course, await loadLesson(1), ['typescript'])).toMatchObject({ replaced: [] });
});

/** Each copy of an object in which one field, at any depth, has another type. */
function withOneWrongField(value: unknown): { field: string; edited: unknown }[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const withValue = (other: unknown) => Object.assign(structuredClone(value), { [key]: other });
    const own = { field: key, edited: withValue(typeof inner === 'number' ? null : 7) };
    const deeper = withOneWrongField(inner);
    return [
      own,
      ...deeper.map(({ field, edited }) => ({ field: `${key}.${field}`, edited: withValue(edited) })),
    ];
  });
}

test.for(['dsc.json', 'dsc-progress.jsonl'])('any wrong field in %s is named, and stays', async (name) => {
  const { course } = await courseMidway();
  await recordOrigin(course);
  const file = join(course, name);
  const values = (await readFile(file, 'utf8')).split(/^(?=\{)/m).map((text) => JSON.parse(text));
  const edits = values.flatMap(withOneWrongField);
  expect(edits.length).toBeGreaterThan(3);
  for (const { field, edited } of edits) {
    await writeFile(file, JSON.stringify(edited));
    const { exitCode, stderr } = await dsc(['hint'], course);
    expect(exitCode, stderr).toBe(ExitCode.environment);
    expect(stderr).toContain(name);
    expect(stderr).toContain(`"${field}"`);
    expect(await readFile(file, 'utf8')).toBe(JSON.stringify(edited));
  }
});
