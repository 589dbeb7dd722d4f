import { rm } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { buildMissingBook } from '../../../src/book/mdbook/mdbook.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import type { DoctorOutput } from '../../support/outputs.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// Only `atKeyboard` gets this. The real one could download mdBook.
vi.mock('../../../src/book/mdbook/mdbook.ts', async (original) => ({
  ...(await original()),
  renderedBook: () => 'no-such-folder',
  buildMissingBook: vi.fn(),
}));

async function findingsIn(folder: string) {
  const { findings } = json<DoctorOutput>(await dsc(['doctor', '--json'], folder));
  return Object.fromEntries(findings.map((finding) => [finding.subject, finding]));
}

test("doctor undoes the faults that were left behind, and keeps the nodes' data", async () => {
  const { course, run, faults, withData } = await madeUpNodes('3');
  await run('chaos isolate node3');
  await run('chaos kill node2');
  const { Faults, Docker } = await findingsIn(course);
  expect(Faults).toMatchObject({
    text: 'undone: node3 isolated. still in force: node2 killed',
    fix: 'dsc chaos restart',
  });
  expect(Docker!.text).toContain('it builds and runs images');
  expect(await faults()).toEqual(['node2 killed']);
  expect(withData()).toEqual(['node1', 'node2', 'node3']);
});

test('it stops nodes whose record is damaged, but keeps their data', async () => {
  const { course, engine, withData } = await madeUpNodes('3');
  await writeTree(course, { '.dsc/stack.json': '{' });
  expect((await findingsIn(course)).Course!.text).toMatch(/^stopped .*damaged/);
  expect(engine.containers.size).toBe(0);
  expect(withData()).toEqual(['node1', 'node2', 'node3']);
});

test('it points out the containers of a course folder that was deleted', async () => {
  const { course, status } = await madeUpNodes('3');
  const { project } = await status();
  await rm(course, { recursive: true });
  expect((await findingsIn(await temporaryFolder())).Leftovers).toMatchObject({
    text: expect.stringContaining(project),
    fix: expect.stringContaining('dsc stop --all'),
  });
});

test("without Docker or a course, it says what to do, with a command that works outside a course's folder", async () => {
  const folder = await temporaryFolder();
  const { stdout } = await dsc(['doctor'], folder, { DOCKER_HOST: `unix://${folder}/none` });
  expect(stdout).toMatch(/• Docker +no engine is responding.*local processes instead/);
  expect(stdout).toMatch(/• Course +no course folder here\n +node .*dsc\.js'? start session-1/);
});

test('a problem in the course folder fails the command', async () => {
  const { course, run } = await madeUpNodes('3');
  await writeTree(course, { 'dsc.json': '{' });
  expect(await run('doctor')).toMatchObject({ exitCode: 3, stdout: expect.stringMatching(/✖ Course/) });
});

test("--prepare builds the book, runs our nodes, and says that a machine isn't ready if one part fails", async () => {
  const folder = await temporaryFolder();
  const engine = await MadeUpEngine.start();
  engine.buildError = 'no space left on device';
  vi.stubEnv('DSC_PYTHON', 'no-such-python');
  const { ended, screen } = atKeyboard(['doctor', '--prepare'], folder);
  expect(await ended).toBe(3);
  expect(buildMissingBook).toHaveBeenCalledOnce();
  expect(screen()).toMatch(/✔ Offline +TypeScript, in virtual time and as processes/);
  expect(screen()).toMatch(/✖ Offline +TypeScript, in Docker.*✖ Not ready/s);
});
