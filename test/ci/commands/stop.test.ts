import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { recordedServer } from '../../../src/book/server/served-book.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { madeUpNodes, startNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { serveEmptyBook, twoCourses } from '../../support/two-courses.ts';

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

test("dsc stop --all also ends this folder's book if no nodes run here", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await serveEmptyBook(course);
  // The user's real stacks might be on their engine, or registered in the temporary folder.
  await MadeUpEngine.start();
  vi.stubEnv('TMPDIR', await temporaryFolder());
  expect((await dsc(['stop', '--all'], course)).stdout).toContain('Stopped the book.');
  expect(await recordedServer(course)).toBeUndefined();
});

test('dsc stop finds the nodes even if their record is damaged', async () => {
  const { course, run, engine } = await madeUpNodes('3');
  await writeTree(course, { '.dsc/stack.json': '{' });
  expect((await run('stop')).stdout).toContain('Stopped your nodes');
  expect(engine.containers.size).toBe(0);
});
