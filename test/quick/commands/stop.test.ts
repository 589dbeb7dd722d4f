import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordedServer } from '../../../src/book/server/served-book.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { BOOK, serveEmptyBook, twoCourses } from '../../support/two-courses.ts';

test("in a subfolder, dsc stop --wipe removes this course's nodes, data, and book, and leaves another's alone", async () => {
  const { here, elsewhere, engine } = await twoCourses();
  const { project } = await elsewhere.status();
  const code = await readTree(join(here.course, 'typescript'));

  const { stdout } = await dsc(['stop', '--wipe'], join(here.course, 'typescript'));
  expect(stdout).toContain('Deleted the data and settings of all sessions, in this folder.');
  expect((await here.run('status')).exitCode).not.toBe(0);
  expect(await recordedServer(here.course)).toBeUndefined();
  expect(await readTree(join(here.course, 'typescript'))).toEqual(code);

  const containers = [...engine.containers.values()].map(({ definition }) => definition.Labels!);
  const owners = (all: Record<string, string>[]) => new Set(all.map((labels) => labels['dsc.project']));
  expect(owners(containers)).toEqual(new Set([project]));
  expect(owners([...engine.volumes.values()])).toEqual(new Set([project]));
  expect(await recordedServer(elsewhere.course)).toMatchObject(BOOK);
  expect((await here.run('stop')).stdout).toBe('Nothing was running here.');
});

test("dsc stop says that it has ended the book, and deleted our solution's data", async () => {
  const { course, run, withData } = await madeUpNodes('3 --solution');
  await serveEmptyBook(course);
  expect(withData()).toHaveLength(3);
  const { stdout } = await run('stop');
  expect(withData()).toEqual([]);
  expect(stdout).toMatch(/^Stopped your nodes\. They ran our solution, so their data is gone\./);
  expect(stdout).toMatch(/Stopped the book\. To read on: dsc book$/);
});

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
