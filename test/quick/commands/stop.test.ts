import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { recordedServer, recordServer } from '../../../src/book/server/served-book.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { madeUpNodes, startNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A book's server exits once its record is gone. */
const BOOK = { url: 'http://127.0.0.1:1/secret', pid: 1 };

/** Two course folders on one machine, each with nodes, their data, and a book. */
async function twoCourses() {
  const here = await madeUpNodes('3');
  const { engine } = here;
  const elsewhere = await madeUpNodes('3', engine);
  for (const { course } of [here, elsewhere]) await recordServer(course, BOOK);
  return { here, elsewhere, engine };
}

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

test('in a subfolder, it also ends nodes that run as processes', async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const { status } = await startNodes(course, '1 --runtime process');
  const { nodes, project } = await status();
  expect(json(await dsc(['stop', '--json'], join(course, 'typescript')))).toEqual({ stopped: [project] });
  for (const { url } of nodes) await expect(fetch(`${url}/health`)).rejects.toThrow();
});

test('dsc stop --all stops the nodes and books of every course folder, from anywhere', async () => {
  const { here, elsewhere, engine } = await twoCourses();
  const projects = [(await here.status()).project, (await elsewhere.status()).project];
  // dsc also looks for stacks in the temporary folder, where the user's real ones might be registered.
  vi.stubEnv('TMPDIR', await temporaryFolder());

  const { stopped } = json<{ stopped: string[] }>(
    await dsc(['stop', '--all', '--json'], await temporaryFolder()),
  );
  expect(stopped.sort()).toEqual(projects.sort());
  expect(engine.containers.size).toBe(0);
  expect(here.withData()).toHaveLength(6);
  for (const { course } of [here, elsewhere]) expect(await recordedServer(course)).toBeUndefined();
});

test('dsc stop finds the nodes even if their record is damaged', async () => {
  const { course, run, engine } = await madeUpNodes('3');
  await writeTree(course, { '.dsc/stack.json': '{' });
  expect((await run('stop')).stdout).toContain('Stopped your nodes');
  expect(engine.containers.size).toBe(0);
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
