import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('dsc stop removes the files of temporary nodes that a killed dsc verify left behind, and no others', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const before = await readTree(course);
  await writeTree(join(course, '.dsc'), {
    'verify/logs/node1.log': '',
    'verify-solution/logs/node1.log': '',
  });
  expect((await dsc(['stop'], course)).exitCode).toBe(0);
  expect(await readTree(course)).toEqual(before);
});
